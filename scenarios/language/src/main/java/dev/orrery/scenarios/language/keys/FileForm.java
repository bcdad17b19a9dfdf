package dev.orrery.scenarios.language.keys;

import dev.orrery.reports.document.JsonText;
import dev.orrery.scenarios.language.Problem;
import dev.orrery.scenarios.language.ProblemCode;
import dev.orrery.scenarios.language.YamlNode;
import dev.orrery.scenarios.language.form.Definitions;
import dev.orrery.scenarios.language.form.Form;
import dev.orrery.scenarios.language.form.Key;
import dev.orrery.scenarios.language.form.Scope;
import dev.orrery.scenarios.language.form.Shape;
import dev.orrery.scenarios.language.form.TextForm;
import dev.orrery.scenarios.language.form.Values;
import dev.orrery.scenarios.samples.MeasurementException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A value that is either written in the scenario or read from a data file, as in {@code {file: pings.csv}}. It is always written back as a value,
 * so a stored scenario does not depend on the file.
 *
 * @param expected a description of valid values
 * @param inline the form of the value in the scenario
 * @param reference the mapping with the key {@code file}
 * @param loader reads the file
 */
public record FileForm<T>(String expected, Form<T> inline, Shape<Values> reference, Loader<T> loader)
        implements Form<T> {
    private static final String FILE = "file";

    /** A name in a data file, or the path of a data file. */
    public static final Form<String> STRING = new TextForm<>(
            "a string",
            ProblemCode.WRONG_KIND,
            text -> text,
            text -> text,
            JsonText.object("type", List.of("string", "number")));

    /** A function that reads a data file. */
    @FunctionalInterface
    interface Loader<T> {
        Loaded<T> load(InputFiles files, Values reference, Scope scope) throws IOException, MeasurementException;
    }

    /**
     * The access to data files. Loaders are called only through this interface. The browser build creates no implementation, so it does not
     * contain the file readers.
     */
    public interface Source {
        /** Loads the value that a reference stands for, and records it for the stored scenario. */
        <T> T load(FileForm<T> form, YamlNode node, Values reference, Scope scope)
                throws IOException, MeasurementException;

        /** Returns the absolute path of an existing file or directory, given relative to a directory that is relative to the scenario. */
        String locate(String base, String path) throws MeasurementException;
    }

    /**
     * A value from a data file.
     *
     * @param note what was read, and how; it contains "from" and the file's name
     */
    record Loaded<T>(T value, String note) {}

    /** Creates a key of a reference to a file. References are never written, so the key needs no getter. */
    static <V> Key<Values, V> key(String name, Form<V> form, String description) {
        return Key.<Values, V>of(name, form, values -> null, description);
    }

    /** Creates the key {@code file}. */
    static Key<Values, String> file(String what) {
        return key(FILE, STRING, "The path of " + what + ", relative to the scenario file.")
                .required();
    }

    @Override
    public @Nullable T read(YamlNode node, Scope scope) {
        if (!(node instanceof YamlNode.Mapping mapping) || mapping.find(FILE) == null) {
            if (node instanceof YamlNode.Scalar text
                    && text.text().matches(".+\\.(csv|tsv|txt|log|hlog|hgrm|hdr|gz)")) {
                scope.problem(ProblemCode.WRONG_KIND, node, "to read a file, write {file: " + text.text() + "}");
                return null;
            }
            return inline.read(node, scope);
        }
        Values values = reference.read(node, scope);
        if (values == null || !(mapping.find(FILE) instanceof YamlNode.Scalar file)) {
            return null;
        }
        Source files = scope.known(Facts.FILES).orElse(null);
        String cause = "data files are not available here: use a run's scenario.yaml, which contains the data";
        try {
            if (files != null) {
                return files.load(this, node, values, scope);
            }
        } catch (IOException | MeasurementException failed) {
            cause = String.valueOf(failed.getMessage());
        }
        scope.problem(ProblemCode.UNUSABLE_FILE, file, "cannot use " + Problem.quoted(file.text()) + ": " + cause);
        return null;
    }

    @Override
    public String write(T value) {
        return inline.write(value);
    }

    @Override
    public Map<String, Object> schema(Definitions definitions) {
        return JsonText.object(
                "anyOf", new ArrayList<>(List.of(inline.schema(definitions), reference.schema(definitions))));
    }

    @Override
    public List<Shape<?>> shapes() {
        List<Shape<?>> shapes = new ArrayList<>(inline.shapes());
        shapes.add(reference);
        return shapes;
    }
}
