package dev.orrery.reports.document;

import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Thrown if a text is not a document of the expected format. The message names the place of the problem, such as {@code checks[2].name}. */
public final class InvalidDocumentException extends IllegalArgumentException {
    private static final long serialVersionUID = 1;

    private final String place;
    private final String problem;

    InvalidDocumentException(String problem, @Nullable Throwable cause) {
        this("it", problem, cause);
    }

    private InvalidDocumentException(String place, String problem, @Nullable Throwable cause) {
        super(place + " " + problem, cause);
        this.place = place;
        this.problem = problem;
    }

    /** Reads a value, and adds its place to the message if it is invalid. */
    static <V> V inside(String outer, Supplier<V> value) {
        try {
            return value.get();
        } catch (InvalidDocumentException inner) {
            String place =
                    inner.place.equals("it") ? outer : outer + (inner.place.startsWith("[") ? "" : ".") + inner.place;
            throw new InvalidDocumentException(place, inner.problem, inner.getCause());
        }
    }
}
