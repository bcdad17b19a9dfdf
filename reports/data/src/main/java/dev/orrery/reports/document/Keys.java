package dev.orrery.reports.document;

import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonGenerator;

/**
 * The keys of a JSON object, named in their order by the constructor call of a record:
 *
 * <pre>{@code
 * Codec<Goal> GOAL = Codec.object(keys -> new Goal(
 *         keys.key("name", Goal::name, TEXT),
 *         keys.key("seen", Goal::seen, NUMBER)));
 * }</pre>
 *
 * <p>To write an object, each call writes the part of it and returns the part. To read one, each call returns what the file has.
 *
 * @param <T> the type of the object
 */
public abstract sealed class Keys<T> {

    private Keys() {}

    /** Writes all keys of an object, which the names make again on the way. */
    static <T> void write(Function<Keys<T>, T> keys, T whole, JsonGenerator json) {
        T unused = keys.apply(new Writer<>(whole, json));
    }

    /** Names a key that every document has. */
    public abstract <V> V key(String name, Function<T, V> part, Codec<V> codec);

    /** Names a key whose value may be {@code null}. */
    public abstract <V> @Nullable V nullable(String name, Function<T, @Nullable V> part, Codec<V> codec);

    /** Names a key that is left out if there is no value. */
    public abstract <V> @Nullable V optional(String name, Function<T, @Nullable V> part, Codec<V> codec);

    /** Names a key that is omitted if its list is empty. */
    public <V> List<V> optionalList(String name, Function<T, List<V>> part, Codec<V> element) {
        List<V> list =
                optional(name, whole -> part.apply(whole).isEmpty() ? null : part.apply(whole), Codec.list(element));
        return list == null ? List.of() : list;
    }

    /** Names a key for other programs, which is left out if there is no value, and not read back. */
    public abstract <V> void written(String name, Function<T, @Nullable V> part, Codec<V> codec);

    /** Names the keys of a part that stand in the same object. */
    public abstract <V> V part(Function<T, V> part, Function<Keys<V>, V> keys);

    /** Returns the object, for a codec that only writes. */
    public abstract T whole();

    /** Returns the keys of a subtype, after the word that tells it from others. */
    public abstract <S extends T> Keys<S> as(Class<S> type);

    static final class Writer<T> extends Keys<T> {
        private final T whole;
        private final JsonGenerator json;

        Writer(T whole, JsonGenerator json) {
            this.whole = whole;
            this.json = json;
        }

        @Override
        public <V> V key(String name, Function<T, V> part, Codec<V> codec) {
            V value = part.apply(whole);
            json.writeName(name);
            codec.write(value, json);
            return value;
        }

        @Override
        public <V> @Nullable V nullable(String name, Function<T, @Nullable V> part, Codec<V> codec) {
            if (part.apply(whole) != null) {
                return key(name, part, codec);
            }
            json.writeName(name);
            json.writeNull();
            return null;
        }

        @Override
        public <V> @Nullable V optional(String name, Function<T, @Nullable V> part, Codec<V> codec) {
            return part.apply(whole) == null ? null : key(name, part, codec);
        }

        @Override
        public <V> void written(String name, Function<T, @Nullable V> part, Codec<V> codec) {
            optional(name, part, codec);
        }

        @Override
        public <V> V part(Function<T, V> part, Function<Keys<V>, V> keys) {
            return keys.apply(new Writer<>(part.apply(whole), json));
        }

        @Override
        public T whole() {
            return whole;
        }

        @Override
        public <S extends T> Keys<S> as(Class<S> type) {
            return new Writer<>(type.cast(whole), json);
        }
    }

    static final class Reader<T> extends Keys<T> {
        private final Map<?, ?> values;

        Reader(Map<?, ?> values) {
            this.values = values;
        }

        @Override
        public <V> V key(String name, Function<T, V> part, Codec<V> codec) {
            return InvalidDocumentException.inside(name, () -> {
                if (!values.containsKey(name)) {
                    throw new InvalidDocumentException("is missing", null);
                }
                return codec.read(values.get(name));
            });
        }

        @Override
        public <V> @Nullable V nullable(String name, Function<T, @Nullable V> part, Codec<V> codec) {
            return values.get(name) == null ? null : key(name, part, codec);
        }

        @Override
        public <V> @Nullable V optional(String name, Function<T, @Nullable V> part, Codec<V> codec) {
            return nullable(name, part, codec);
        }

        @Override
        public <V> void written(String name, Function<T, @Nullable V> part, Codec<V> codec) {}

        @Override
        public <V> V part(Function<T, V> part, Function<Keys<V>, V> keys) {
            return keys.apply(new Reader<>(values));
        }

        @Override
        public T whole() {
            throw new UnsupportedOperationException("this document is not read back");
        }

        @Override
        public <S extends T> Keys<S> as(Class<S> type) {
            return new Reader<>(values);
        }
    }
}
