package dev.orrery.scenarios.language.form;

import dev.orrery.scenarios.language.YamlNode;
import dev.orrery.scenarios.language.YamlReader;
import java.util.Locale;
import java.util.regex.Pattern;

/** Reads and writes YAML in one line: quotes texts, and parses the defaults of the table of keys. */
public final class Flow {
    /** Texts that never need quotes: letters, digits, and a few signs without a meaning in YAML. */
    private static final Pattern PLAIN = Pattern.compile("[A-Za-z0-9][A-Za-z0-9 ._/+%-]*");

    private Flow() {}

    /** Returns a text as a YAML value, in quotes if it needs them. */
    public static String text(String text) {
        return PLAIN.matcher(text).matches() && text.equals(text.strip()) ? text : quoted(text);
    }

    /** Returns a string as a YAML value in double quotes. */
    public static String quoted(String text) {
        StringBuilder quoted = new StringBuilder("\"");
        text.codePoints().forEach(point -> {
            switch (point) {
                case '"' -> quoted.append("\\\"");
                case '\\' -> quoted.append("\\\\");
                case '\n' -> quoted.append("\\n");
                case '\t' -> quoted.append("\\t");
                default -> {
                    if (Character.isISOControl(point)) {
                        quoted.append(String.format(Locale.ROOT, "\\x%02x", point));
                    } else if (point == 0x2028
                            || point == 0x2029
                            || point == 0xFEFF
                            || point == 0xFFFE
                            || point == 0xFFFF) {
                        quoted.append(String.format(Locale.ROOT, "\\u%04x", point));
                    } else {
                        quoted.appendCodePoint(point);
                    }
                }
            }
        });
        return quoted.append('"').toString();
    }

    /**
     * Parses a default or an example of the table of keys.
     *
     * @throws IllegalArgumentException if the text is not YAML
     */
    public static YamlNode node(String yaml) {
        if (PLAIN.matcher(yaml).matches()) {
            return new YamlNode.Scalar(yaml, true, 1, 1, yaml.length());
        }
        return YamlReader.parse(yaml);
    }

    /** Reads an example of the table of keys, which must be valid. */
    public static <T> T read(Form<T> form, String yaml) {
        return read(form, node(yaml), Scope.ofTable());
    }

    /** Reads a default or an example of the table of keys, which must be valid. */
    static <T> T read(Form<T> form, YamlNode yaml, Scope scope) {
        T value = form.read(yaml, scope);
        if (value == null) {
            throw new IllegalStateException("the table of keys has '" + yaml + "', which is not " + form.expected());
        }
        return value;
    }
}
