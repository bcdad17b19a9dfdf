package dev.orrery.sim.check.explain;

import dev.orrery.sim.history.Interval;
import dev.orrery.sim.history.Operation;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Converts operations on a text to operations on a list of the pieces that were appended. A diagnosis can then name the piece
 * that is lost or out of order.
 */
public final class TextPieces {
    private final TreeSet<String> known = new TreeSet<>();

    private TextPieces() {}

    /**
     * Converts the operations; each keeps its index. Returns null if one piece is a prefix of another, since a text could
     * then be split in several ways.
     *
     * @param object {@code append}, {@code put} and {@code get} operations on one text
     */
    public static @Nullable List<Interval> of(List<Interval> object) {
        TextPieces pieces = new TextPieces();
        for (Interval interval : object) {
            Operation operation = interval.operation();
            if (!operation.f().equals("get")) {
                pieces.known.add(String.valueOf(operation.input()));
            }
        }
        if (pieces.areAmbiguous()) {
            return null;
        }
        return object.stream()
                .map(interval ->
                        new Interval(pieces.convert(interval.operation()), interval.invoked(), interval.returned()))
                .toList();
    }

    /** Whether a piece is empty or a prefix of another one. In alphabetical order it stands directly before one of those. */
    private boolean areAmbiguous() {
        String before = null;
        for (String piece : known) {
            if (piece.isEmpty() || (before != null && piece.startsWith(before))) {
                return true;
            }
            before = piece;
        }
        return false;
    }

    private Operation convert(Operation operation) {
        Object input = operation.f().equals("put") ? List.of(String.valueOf(operation.input())) : operation.input();
        Object output = operation.f().equals("get") ? split(operation.output()) : operation.output();
        return new Operation(
                operation.index(),
                operation.process(),
                operation.client(),
                operation.f(),
                operation.key(),
                input,
                output,
                operation.intendedAt(),
                operation.invokedAt(),
                operation.completedAt(),
                operation.outcome(),
                operation.error());
    }

    /** The pieces of a text. A rest that begins with none of the known pieces is the last one. */
    private List<String> split(@Nullable Object text) {
        List<String> pieces = new ArrayList<>();
        String rest = text == null ? "" : text.toString();
        while (!rest.isEmpty()) {
            String piece = known.floor(rest);
            String next = piece != null && rest.startsWith(piece) ? piece : rest;
            pieces.add(next);
            rest = rest.substring(next.length());
        }
        return pieces;
    }
}
