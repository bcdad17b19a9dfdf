package dev.orrery.scenarios.config;

import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The variables that the files define. Orrery's own environment is never used, so the same files give the same run everywhere. */
final class Variables {
    private static final Pattern REFERENCE =
            Pattern.compile("\\$\\$?(?:\\{(\\w+)(?::?-([^${}]*)|:?\\?[^}]*)?}|\\((\\w+)\\)|(\\w+))");

    private final List<Setting> definitions;
    private final Set<Setting> referenced = new HashSet<>();

    Variables(List<Setting> settings) {
        definitions = settings.stream()
                .filter(each -> each.isVariable() && !each.value().contains("$"))
                .toList();
    }

    /** Replaces a reference such as {@code ${TIMEOUT:-5000}} with the variable's value, or else with the default. */
    Setting resolve(Setting setting, Report report) {
        Matcher reference = REFERENCE.matcher(setting.value());
        if (!reference.matches()) {
            return setting;
        }
        String name = Objects.requireNonNullElse(
                reference.group(1), Objects.requireNonNullElse(reference.group(3), String.valueOf(reference.group(4))));
        Optional<Setting> definition = definitions.stream()
                .filter(each -> each.name().equals(name))
                .sorted(Comparator.comparing(
                        each -> each.file().equals(setting.file()) && each.scope() == setting.scope()))
                .reduce((first, last) -> last);
        if (definition.isPresent()) {
            referenced.add(definition.get());
            return setting.as(setting.name(), definition.get().value());
        }
        if (reference.group(2) == null) {
            return setting;
        }
        report.note(setting.place() + ": no file defines the variable, so its default is used");
        return setting.as(setting.name(), reference.group(2));
    }

    /** Returns whether a resolved setting referred to this variable. */
    boolean isReferenced(Setting variable) {
        return referenced.contains(variable);
    }
}
