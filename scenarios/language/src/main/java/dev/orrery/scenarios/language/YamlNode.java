package dev.orrery.scenarios.language;

import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A piece of a YAML file with its place. */
public sealed interface YamlNode {

    /** Returns the line on which the node begins, from 1. */
    int line();

    /** Returns the column at which the node begins, from 1, in code points. */
    int column();

    /** Returns the number of code points that the node covers in its first line, at least 1. */
    int length();

    /** Returns a plain string at this node's position. */
    default Scalar scalarHere(String text) {
        return new Scalar(text, true, line(), column(), length());
    }

    /** Returns a list at this node's position. */
    default Sequence listHere(List<YamlNode> items) {
        return new Sequence(items, line(), column(), length());
    }

    /** Returns a mapping at this node's position. */
    default Mapping mappingHere(List<Entry> entries) {
        return new Mapping(entries, line(), column(), length());
    }

    /** Returns the node under a path of keys; null if there is none. */
    default @Nullable YamlNode at(String... path) {
        YamlNode node = this;
        for (String key : path) {
            node = node instanceof Mapping mapping ? mapping.find(key) : null;
        }
        return node;
    }

    /** Returns the string or the list of strings under a path of keys. It omits other values, which the key's form reports. */
    default List<String> texts(String... path) {
        YamlNode node = at(path);
        Stream<YamlNode> items = node instanceof Sequence list ? list.items().stream() : Stream.ofNullable(node);
        return items.filter(Scalar.class::isInstance)
                .map(item -> ((Scalar) item).text())
                .toList();
    }

    /**
     * A text. Numbers, {@code true}, {@code no} and {@code null} are texts, too: their meaning depends on the key.
     *
     * @param text the text, without quotes and with escapes resolved; empty if there is no value
     * @param plain whether the text has no quotes and is not a block
     * @param cut whether a word with a number sign follows, such as {@code #123}, which YAML takes as a comment
     */
    record Scalar(String text, boolean plain, int line, int column, int length, boolean cut) implements YamlNode {
        /** Creates a text that no number sign cuts off. */
        public Scalar(String text, boolean plain, int line, int column, int length) {
            this(text, plain, line, column, length, false);
        }
    }

    /** Nodes in their order. */
    record Sequence(List<YamlNode> items, int line, int column, int length) implements YamlNode {
        public Sequence {
            items = List.copyOf(items);
        }
    }

    /** Keys and values in the order of the file; no two keys have the same text. */
    record Mapping(List<Entry> entries, int line, int column, int length) implements YamlNode {
        public Mapping {
            entries = List.copyOf(entries);
        }

        /** Returns the value of a key; null if the mapping does not have it. */
        public @Nullable YamlNode find(String key) {
            for (Entry entry : entries) {
                if (entry.key().text().equals(key)) {
                    return entry.value();
                }
            }
            return null;
        }
    }

    /** A key, with its own place, and its value. */
    record Entry(Scalar key, YamlNode value) {}
}
