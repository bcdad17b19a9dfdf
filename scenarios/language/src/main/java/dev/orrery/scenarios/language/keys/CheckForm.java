package dev.orrery.scenarios.language.keys;

import dev.orrery.scenarios.StandingCheck;
import dev.orrery.scenarios.language.ProblemCode;
import dev.orrery.scenarios.language.YamlNode;
import dev.orrery.scenarios.language.form.Definitions;
import dev.orrery.scenarios.language.form.Form;
import dev.orrery.scenarios.language.form.Scope;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The name of a check. Standing checks, which always run, may be named too where they apply. */
final class CheckForm implements Form<String> {
    @Override
    public String expected() {
        return Vocabularies.CHECK.expected();
    }

    @Override
    public @Nullable String read(YamlNode node, Scope scope) {
        StandingCheck standing = node instanceof YamlNode.Scalar scalar ? StandingCheck.named(scalar.text()) : null;
        if (standing == null) {
            return Vocabularies.CHECK.read(node, scope);
        }
        String why = whyNotApplicable(standing, scope);
        if (why != null) {
            scope.problem(ProblemCode.UNKNOWN_CHECK, node, "'" + standing.text() + "' " + why);
            return null;
        }
        return standing.text();
    }

    private static @Nullable String whyNotApplicable(StandingCheck check, Scope scope) {
        if (check == StandingCheck.NO_EXCEPTION) {
            return null;
        }
        if (scope.known(Facts.HEAL).isEmpty()) {
            return "is checked only after a heal: add 'heal: {at: …}'";
        }
        return check == StandingCheck.CONVERGENCE
                        && scope.known(Facts.SYSTEM)
                                .filter(system -> !system.converges())
                                .isPresent()
                ? "is not guaranteed by this system: remove it"
                : null;
    }

    @Override
    public String write(String value) {
        return Vocabularies.CHECK.write(value);
    }

    @Override
    public Map<String, Object> schema(Definitions definitions) {
        return Vocabularies.CHECK.schema(definitions);
    }
}
