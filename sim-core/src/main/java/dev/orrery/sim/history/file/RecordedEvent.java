package dev.orrery.sim.history.file;

import dev.orrery.sim.history.Keyword;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A recorded event: a few named fields, each with its place in the text. {@link HistoryAssembler} defines the meaning of the names.
 *
 * <p>Values are those of EDN: null, booleans, numbers (integers as {@code Long} if they fit), strings, {@link Keyword}s, lists, sets and
 * maps.
 */
public final class RecordedEvent {
    private static final int USUAL_FIELDS = 8;
    private static final int[] NO_PLACES = {};
    private static final int OFFSET_BITS = 8;
    private static final int MAX_OFFSET = (1 << OFFSET_BITS) - 1;

    private final int place;
    /** The names of the fields, possibly followed by further names or null. Events with the same fields share this array. */
    private @Nullable String[] names;

    private @Nullable Object[] values;

    /** The offsets of the first fields from the event, {@link #OFFSET_BITS} each; unused if {@link #places} has the places. */
    private long offsets;

    private int[] places = NO_PLACES;
    private int size;

    /**
     * Creates an event without fields.
     *
     * @param place the offset at which it begins
     */
    public RecordedEvent(int place) {
        this(place, new @Nullable String[USUAL_FIELDS], USUAL_FIELDS);
    }

    /** Creates an event without fields. It takes less memory if it gets the same fields as another event. */
    public RecordedEvent(int place, RecordedEvent other) {
        this(place, other.names, other.size);
    }

    private RecordedEvent(int place, @Nullable String[] names, int usual) {
        this.place = place;
        this.names = names;
        values = new @Nullable Object[usual];
    }

    /**
     * Adds a field.
     *
     * @param place the offset of the value
     * @return false if there already is a field of this name; the event is then unchanged
     */
    public boolean add(String name, @Nullable Object value, int place) {
        if ((size == names.length || !name.equals(names[size])) && has(name)) {
            return false;
        }
        if (size == names.length || (names[size] != null && !names[size].equals(name))) {
            @Nullable String[] own = new @Nullable String[Math.max(USUAL_FIELDS, size + 1)];
            System.arraycopy(names, 0, own, 0, size);
            names = own;
        }
        names[size] = name;
        if (size == values.length) {
            values = Arrays.copyOf(values, size + 2);
        }
        values[size] = value;
        keepPlace(place);
        size++;
        return true;
    }

    private void keepPlace(int fieldPlace) {
        int offset = fieldPlace - place;
        boolean fits = offset >= 0 && offset <= MAX_OFFSET && (size + 1) * OFFSET_BITS <= Long.SIZE;
        if (fits && places.length == 0) {
            offsets |= (long) offset << (size * OFFSET_BITS);
            return;
        }
        int[] all = new int[size + 1];
        for (int field = 0; field < size; field++) {
            all[field] = placeOf(field);
        }
        all[size] = fieldPlace;
        places = all;
    }

    private int placeOf(int field) {
        return places.length == 0 ? place + (int) (offsets >>> (field * OFFSET_BITS) & MAX_OFFSET) : places[field];
    }

    /** Removes the namespace of the type, as in {@code :jepsen/type}, from all fields that have it. */
    RecordedEvent withoutNamespace() {
        String namespace = null;
        for (int i = 0; i < size; i++) {
            String name = Objects.requireNonNull(names[i]);
            namespace = name.endsWith("/type") ? name.substring(0, name.indexOf('/') + 1) : namespace;
        }
        if (namespace == null) {
            return this;
        }
        RecordedEvent plain = new RecordedEvent(place);
        for (int i = 0; i < size; i++) {
            String name = Objects.requireNonNull(names[i]);
            plain.add(name.startsWith(namespace) ? name.substring(namespace.length()) : name, values[i], placeOf(i));
        }
        return plain;
    }

    int place() {
        return place;
    }

    /** Returns whether the two events share the array of their names, and so certainly have the same fields. */
    boolean sharesNames(RecordedEvent other) {
        return names == other.names && size == other.size;
    }

    /** Returns the names of the fields, in order. */
    List<String> names() {
        List<String> all = new ArrayList<>(size);
        for (int i = 0; i < size; i++) {
            all.add(Objects.requireNonNull(names[i]));
        }
        return all;
    }

    /** Replaces the value of a field, which keeps its place; a missing field is added, with the place of the event. */
    void set(String name, @Nullable Object value) {
        int field = field(name);
        if (field < 0) {
            add(name, value, place);
        } else {
            values[field] = value;
        }
    }

    boolean has(String name) {
        return field(name) >= 0;
    }

    /** Returns the value of a field; null if there is none. */
    @Nullable
    Object get(String name) {
        int field = field(name);
        return field < 0 ? null : values[field];
    }

    /** Returns the place of a field's value; that of the event if there is no such field. */
    int placeOf(String name) {
        int field = field(name);
        return field < 0 ? place : placeOf(field);
    }

    /** Returns a keyword, without its namespace, or a string; null if the field is neither. */
    @Nullable
    String word(String name) {
        return wordOf(get(name));
    }

    static @Nullable String wordOf(@Nullable Object value) {
        if (value instanceof Keyword keyword) {
            return keyword.name().substring(keyword.name().lastIndexOf('/') + 1);
        }
        return value instanceof String text ? text : null;
    }

    /** Returns whether the value can be {@code [key value]}, or {@code [key [from to]]} or {@code [key from to]} for a {@code cas}. */
    boolean mayBeKeyed() {
        return hasKey()
                && get("value") instanceof List<?> words
                && isScalar(words.get(0))
                && (words.size() == 3 || !isComparison() || isPair(words.get(1)));
    }

    /** Returns whether the value is a list that cannot have a key, since an answer with a key is a pair. */
    boolean hasNoKey() {
        return get("value") instanceof List<?> list && list.size() > 2 && !hasKey();
    }

    /** Returns whether the value has as many parts as one with a key. */
    boolean hasKey() {
        return get("value") instanceof List<?> list && (list.size() == 2 || (list.size() == 3 && isComparison()));
    }

    /** Returns the key of a value that has one: its first part. */
    @Nullable
    Object key() {
        return ((List<?>) Objects.requireNonNull(get("value"))).get(0);
    }

    /** Returns the value, without its key if it has one. */
    @Nullable
    Object payload(boolean keyed) {
        Object value = get("value");
        if (!keyed || !hasKey() || !(value instanceof List<?> parts)) {
            return value;
        }
        return parts.size() == 2 ? parts.get(1) : parts.subList(1, parts.size());
    }

    private boolean isComparison() {
        return EdnWriter.COMPARE_AND_SET.equals(word("f"));
    }

    private static boolean isPair(@Nullable Object value) {
        return value instanceof List<?> list && list.size() == 2;
    }

    private static boolean isScalar(@Nullable Object value) {
        return value != null && !(value instanceof Iterable) && !(value instanceof Map);
    }

    private int field(String name) {
        int hash = name.hashCode();
        for (int i = 0; i < size; i++) {
            if (Objects.requireNonNull(names[i]).hashCode() == hash && name.equals(names[i])) {
                return i;
            }
        }
        return -1;
    }
}
