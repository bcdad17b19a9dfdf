package dev.orrery.scenarios.language.form;

import dev.orrery.scenarios.language.YamlNode;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The values of the keys of one mapping, and their places in the file. */
public final class Values {
    private final YamlNode mapping;
    private final Map<Key<?, ?>, YamlNode.Entry> written = new HashMap<>();
    private final Set<String> meant = new HashSet<>();
    private final Set<Key<?, ?>> leftEmpty = new HashSet<>();
    private boolean unknownKeys;
    private final Map<Key<?, ?>, Object> values = new HashMap<>();

    Values(YamlNode mapping) {
        this.mapping = mapping;
    }

    void wrote(Key<?, ?> key, YamlNode.Entry entry) {
        written.put(key, entry);
    }

    /** Records an unknown key, and the key that was probably meant. */
    void addUnknownKey(Optional<String> probablyMeant) {
        unknownKeys = true;
        probablyMeant.ifPresent(meant::add);
    }

    /** Records a key without a value whose entries are not indented, which has been reported. */
    void leaveEmpty(Key<?, ?> key) {
        leftEmpty.add(key);
    }

    /** Returns whether the mapping contains this key, with a valid value or not. */
    boolean contains(String key) {
        return mapping.at(key) != null;
    }

    boolean isLeftEmpty(Key<?, ?> key) {
        return leftEmpty.contains(key);
    }

    boolean hasUnknownKeys() {
        return unknownKeys;
    }

    /** Returns whether a mistyped key probably stands for this one, which is then not reported as missing. */
    boolean isMeant(Key<?, ?> key) {
        return meant.contains(key.name());
    }

    void put(Key<?, ?> key, Object value) {
        values.put(key, value);
    }

    /** Returns the value of a key that is required or has a default. */
    public <T> T get(Key<?, T> key) {
        T value = find(key);
        if (value == null) {
            throw new IllegalStateException("'" + key + "' is not required and has no default");
        }
        return value;
    }

    /** Returns the value of a key; null if it is invalid, or was left out and has no default. */
    @SuppressWarnings("unchecked") // Each value was read by the form of its own key.
    public <T> @Nullable T find(Key<?, T> key) {
        return (T) values.get(key);
    }

    /** Returns whether the key was given, with a valid value or not. */
    public boolean has(Key<?, ?> key) {
        return written.containsKey(key);
    }

    /** Returns the place of the key's value; the mapping if the key was left out. */
    public YamlNode at(Key<?, ?> key) {
        YamlNode.Entry entry = written.get(key);
        return entry == null ? mapping : entry.value();
    }

    /** Returns the place of a key that was given. */
    YamlNode.Scalar keyNode(Key<?, ?> key) {
        return Objects.requireNonNull(written.get(key)).key();
    }

    /** Returns the place of the key itself; the mapping if it was left out. */
    public YamlNode keyAt(Key<?, ?> key) {
        YamlNode.Entry entry = written.get(key);
        return entry == null ? mapping : entry.key();
    }

    /** Returns the place of the mapping. */
    public YamlNode mapping() {
        return mapping;
    }
}
