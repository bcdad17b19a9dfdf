package dev.orrery.scenarios.cli.tools;

import dev.orrery.reports.text.TextLayout;
import dev.orrery.scenarios.export.RunFormat;
import dev.orrery.scenarios.history.HistoryChecker;
import dev.orrery.scenarios.history.format.HistoryFormat;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import picocli.CommandLine;
import picocli.CommandLine.Help;
import picocli.CommandLine.IHelpSectionRenderer;
import picocli.CommandLine.Model.UsageMessageSpec;

/**
 * The end of the help of {@code check} and {@code export}: formats, models and examples. It is created on demand, since the
 * models are searched on the class path.
 */
final class HistoryCommandHelp {

    private HistoryCommandHelp() {}

    /** Adds the help to those commands that are registered. */
    static void addTo(CommandLine orrery) {
        add(orrery, "check", HistoryCommandHelp::forCheck);
        add(orrery, "export", HistoryCommandHelp::forExport);
    }

    private static void add(CommandLine orrery, String name, IHelpSectionRenderer end) {
        CommandLine command = orrery.getSubcommands().get(name);
        if (command != null) {
            command.getHelpSectionMap().put(UsageMessageSpec.SECTION_KEY_FOOTER, end);
        }
    }

    private static String forCheck(Help help) {
        Map<String, String> models = new LinkedHashMap<>();
        HistoryChecker.all().forEach(checker -> models.put("  " + checker.model(), checker.description()));
        return table(help, "Formats", formats(format -> true))
                + table(help, "Models", models)
                + levels(help)
                + help.footer();
    }

    private static String forExport(Help help) {
        Map<String, String> runs = new LinkedHashMap<>();
        RunFormat.all().forEach(format -> runs.put("  " + format.name(), format.description()));
        return table(help, "Run formats", runs)
                + table(help, "History formats", formats(HistoryFormat::isWritable))
                + help.footer();
    }

    private static Map<String, String> formats(Predicate<HistoryFormat> shown) {
        Map<String, String> formats = new LinkedHashMap<>();
        for (HistoryFormat format : HistoryFormat.values()) {
            if (shown.test(format)) {
                formats.put("  " + format.text(), format.description());
            }
        }
        return formats;
    }

    /** Lists the levels of each model; models with the same levels share a line. */
    private static String levels(Help help) {
        Map<List<String>, List<String>> modelsOfLevels = new LinkedHashMap<>();
        HistoryChecker.all()
                .forEach(checker -> modelsOfLevels
                        .computeIfAbsent(checker.levels(), unused -> new ArrayList<>())
                        .add(checker.model()));
        StringBuilder text = new StringBuilder(System.lineSeparator()).append("Levels:");
        text.append(System.lineSeparator()).append(System.lineSeparator());
        modelsOfLevels.forEach((levels, models) -> {
            String heading =
                    modelsOfLevels.size() == 1 || models.size() > 3 ? "other models" : String.join(", ", models);
            TextLayout.wrap(
                            heading + ": " + String.join(", ", levels),
                            help.commandSpec().usageMessage().width() - 4)
                    .forEach(line -> text.append("  ").append(line).append(System.lineSeparator()));
        });
        return text.toString();
    }

    private static String table(Help help, String title, Map<String, String> rows) {
        return System.lineSeparator() + title + ":" + System.lineSeparator() + System.lineSeparator()
                + help.createTextTable(rows);
    }
}
