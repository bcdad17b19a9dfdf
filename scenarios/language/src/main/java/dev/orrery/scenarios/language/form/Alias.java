package dev.orrery.scenarios.language.form;

import dev.orrery.scenarios.language.ProblemCode;
import dev.orrery.scenarios.language.YamlNode;
import dev.orrery.scenarios.language.YamlNode.Entry;
import dev.orrery.scenarios.language.YamlNode.Mapping;
import dev.orrery.scenarios.language.YamlNode.Scalar;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Another accepted spelling of a key. The entry is moved to the standard key before the mapping is read, so rules and writers see only
 * standard keys.
 *
 * @param name the other spelling. If it is also a standard key, it is an alias only when the mapping has {@code key}
 * @param key the standard key in the same mapping
 * @param inner the key inside the value of {@code key} that receives the value; null if {@code key} receives it
 * @param isItem whether the value is the only item of the list that the standard key takes
 */
public record Alias(String name, String key, @Nullable String inner, boolean isItem) {

    /** Returns an alias of a key in the same mapping. */
    public static Alias of(String name, String key) {
        return new Alias(name, key, null, false);
    }

    /** Returns an alias of a key one level down. */
    public static Alias of(String name, String key, String inner) {
        return new Alias(name, key, inner, false);
    }

    /** Returns the standard spelling for a value, such as {@code target: {nodes: [n1]}}. */
    public String spelledOut(String value) {
        String whole = isItem ? "[" + value + "]" : value;
        return key + ": " + (inner == null ? whole : "{" + inner + ": " + whole + "}");
    }

    /** Returns a mapping in which the standard key replaces this alias. Reports an error if the mapping has both. */
    Mapping resolve(Mapping mapping, @Nullable Key<?, ?> standard, Scope scope) {
        List<Entry> entries = new ArrayList<>(mapping.entries());
        int index = indexOf(entries, name);
        if (index < 0) {
            return mapping;
        }
        Entry written = entries.remove(index);
        Scalar at = written.key();
        YamlNode value = written.value();
        if (isItem && value instanceof Scalar) {
            value = value.listHere(List.of(value));
        }
        if (inner == null) {
            add(entries, index, key, at, value, scope);
        } else {
            if (indexOf(entries, key) < 0) {
                add(entries, index, key, at, at.mappingHere(List.of()), scope);
            }
            int outer = indexOf(entries, key);
            YamlNode whole = entries.get(outer).value();
            if (standard != null) {
                whole = ShortValue.expand(standard.form().shapes().get(0), whole, scope);
            }
            // A value of another kind is reported by the form of its key.
            if (whole instanceof Mapping nested) {
                List<Entry> innerEntries = new ArrayList<>(nested.entries());
                add(innerEntries, innerEntries.size(), inner, at, value, scope);
                entries.set(outer, new Entry(entries.get(outer).key(), nested.mappingHere(innerEntries)));
            }
        }
        return mapping.mappingHere(entries);
    }

    private void add(List<Entry> entries, int index, String standard, Scalar at, YamlNode value, Scope scope) {
        if (indexOf(entries, standard) < 0) {
            entries.add(index, new Entry(at.scalarHere(standard), value));
        } else {
            scope.problem(
                    ProblemCode.DUPLICATE_KEY,
                    at,
                    "'" + name + "' means '" + standard + "' here, which is also given: remove one of them");
        }
    }

    private static int indexOf(List<Entry> entries, String key) {
        for (int i = 0; i < entries.size(); i++) {
            if (entries.get(i).key().text().equals(key)) {
                return i;
            }
        }
        return -1;
    }
}
