package dev.orrery.scenarios.language.keys;

import dev.orrery.reports.document.JsonText;
import dev.orrery.scenarios.language.ProblemCode;
import dev.orrery.scenarios.language.form.Entries;
import dev.orrery.scenarios.language.form.Form;
import dev.orrery.scenarios.language.form.TextForm;
import dev.orrery.scenarios.language.form.Vocabulary;
import java.util.Map;
import java.util.Optional;

/** The value formats of a shell command and its initial files. */
public final class CommandForms {
    public static final Form<String> SCRIPT = new TextForm<>(
            "a shell command",
            ProblemCode.WRONG_KIND,
            CommandForms::script,
            text -> text,
            JsonText.object("type", "string"));

    public static final Form<Map<String, String>> FILES = new Entries<>(
            "a mapping from relative paths to strings",
            new Vocabulary("file", ProblemCode.NOT_A_NAME, scope -> Optional.empty()),
            Scalars.TEXT);

    private CommandForms() {}

    private static String script(String text) {
        if (text.isBlank() || text.indexOf(0) >= 0) {
            throw new IllegalArgumentException("a command must not be empty or contain a zero byte");
        }
        return text;
    }
}
