package dev.orrery.sim.system;

import static org.apiguardian.api.API.Status.STABLE;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.apiguardian.api.API;

/** The values of all options of a system or a workload. Options that were not specified have their defaults. */
@API(status = STABLE, since = "0.1.0")
public final class Options {
    private final Map<Option<?>, Object> values = new LinkedHashMap<>();
    private final Map<String, String> texts = new LinkedHashMap<>();
    private final Set<String> chosen = new TreeSet<>();

    private Options() {}

    /**
     * Parses the given values.
     *
     * @param chosen the specified values as strings, by option name
     * @throws IllegalArgumentException if an option does not exist, or a value is not valid
     */
    public static Options of(List<Option<?>> known, Map<String, String> chosen) {
        Options options = new Options();
        options.chosen.addAll(chosen.keySet());
        for (Option<?> option : known) {
            String text = chosen.get(option.name());
            options.values.put(option, text == null ? option.initialValue() : option.parse(text));
            options.texts.put(option.name(), text == null ? option.initial() : text);
        }
        for (String name : chosen.keySet()) {
            if (!options.texts.containsKey(name)) {
                throw new IllegalArgumentException(
                        "unknown option '" + name + "': the options are " + String.join(", ", options.texts.keySet()));
            }
        }
        return options;
    }

    /**
     * Returns a copy with one option set to the given value.
     *
     * @throws IllegalArgumentException if the option does not exist, or the value is not valid
     */
    public Options with(String option, String value) {
        Map<String, String> given = texts();
        given.put(option, value);
        Options changed = of(List.copyOf(values.keySet()), given);
        changed.chosen.retainAll(chosen);
        changed.chosen.add(option);
        return changed;
    }

    /** Returns these values with another default for one option. An explicitly specified value takes precedence. */
    public Options withDefault(Option<?> option, String value) {
        if (isChosen(option)) {
            return this;
        }
        Options changed = with(option.name(), value);
        changed.chosen.remove(option.name());
        return changed;
    }

    /** Returns the defaults of all options. */
    public static Options initial(List<Option<?>> known) {
        return of(known, new LinkedHashMap<>());
    }

    /**
     * Returns the value of an option.
     *
     * @throws IllegalArgumentException if these values do not include the option
     */
    @SuppressWarnings("unchecked") // Each value was read by its option's own parser.
    public <T> T get(Option<T> option) {
        Object value = values.get(option);
        if (value == null) {
            throw new IllegalArgumentException("unknown option " + option.name());
        }
        return (T) value;
    }

    /** Returns whether the value of an option was specified explicitly. */
    public boolean isChosen(Option<?> option) {
        return chosen.contains(option.name());
    }

    /** Returns all values as strings, by option name, in the order of the options. */
    public Map<String, String> texts() {
        return new LinkedHashMap<>(texts);
    }

    /** Compares the option names and their values as strings. */
    @Override
    public boolean equals(Object other) {
        return other instanceof Options that && texts.equals(that.texts);
    }

    @Override
    public int hashCode() {
        return texts.hashCode();
    }

    @Override
    public String toString() {
        return texts.toString();
    }
}
