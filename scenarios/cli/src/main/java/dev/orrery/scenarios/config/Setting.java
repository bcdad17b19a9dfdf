package dev.orrery.scenarios.config;

import java.util.Locale;

/**
 * A setting in a file. Its value may be a secret.
 *
 * @param name the dotted path, flag or environment variable; empty for a line that cannot be parsed
 * @param scope the container, document or embedded file; in one scope, a later setting replaces an earlier setting
 */
record Setting(String name, String value, String file, int line, int scope) {

    /** Returns a setting that follows from this setting. */
    Setting as(String otherName, Object otherValue) {
        return new Setting(otherName, otherValue.toString(), file, line, scope);
    }

    String place() {
        return file + ":" + line;
    }

    /** Returns the name without list indexes, such as {@code members.votes}. */
    String path() {
        return name.replaceAll("\\.[0-9]+(?=\\.|$)", "");
    }

    boolean isVariable() {
        return isVariable(name);
    }

    static boolean isVariable(String name) {
        return name.matches("[A-Z][A-Z0-9]*_\\w+|[A-Z][A-Z0-9]*");
    }

    /** Returns the value in lower case, with one spelling for booleans and integers. */
    String word() {
        String word = value.strip().toLowerCase(Locale.ROOT).replaceFirst("^\\+?([0-9]+)(\\.0+)?$", "$1");
        return switch (word) {
            case "yes", "on" -> "true";
            case "no", "off" -> "false";
            default -> word;
        };
    }
}
