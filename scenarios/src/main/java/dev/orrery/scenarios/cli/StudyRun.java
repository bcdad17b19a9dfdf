package dev.orrery.scenarios.cli;

import dev.orrery.reports.chart.PlotFiles;
import dev.orrery.reports.figure.Figure;
import dev.orrery.reports.page.StudyPage;
import dev.orrery.reports.plot.Table;
import dev.orrery.reports.text.TextLayout;
import dev.orrery.scenarios.StudySpec;
import dev.orrery.scenarios.cli.output.CommandOutput;
import dev.orrery.scenarios.cli.output.ProgressDisplay;
import dev.orrery.scenarios.document.JsonText;
import dev.orrery.scenarios.folder.FolderException;
import dev.orrery.scenarios.folder.RunFolder;
import dev.orrery.scenarios.invocation.Reproduction;
import dev.orrery.scenarios.study.Study;
import dev.orrery.scenarios.study.StudyProvider;
import dev.orrery.scenarios.study.report.StudyLabels;
import dev.orrery.scenarios.version.Version;
import dev.orrery.sim.Progress;
import dev.orrery.sim.random.Seed;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CancellationException;

/**
 * {@code orrery run} of a study: prints its tables, and writes them to its folder as JSON, as comma-separated values, as
 * charts and as a page.
 *
 * @param reproduction the command that repeats it
 */
record StudyRun(StudySpec spec, Seed seed, RunFolder folder, Reproduction reproduction) {
    /** Runs the study; returns the exit code. */
    int run(CommandOutput output, Interruption interruption) throws FolderException {
        if (output.isDetailed()) {
            output.print(List.of(spec.name() + "  " + spec.provider().name() + ", seed " + seed));
        }
        ProgressDisplay display = output.progress();
        Study study;
        try {
            Progress progress = interruption.cancelling(display.ofSteps("steps", 0));
            study = spec.provider().run(spec.options(), seed, StudyProvider.Progress.of(progress));
        } catch (CancellationException interrupted) {
            return ExitCode.INTERRUPTED;
        } finally {
            display.end();
        }
        StudyLabels labels = new StudyLabels(spec.provider().name());
        String document = document(study, labels);
        save(study, labels, document);
        if (output.json()) {
            output.printDocument(document);
            return ExitCode.OK;
        }
        if (!output.quiet()) {
            output.print(lines(study));
        }
        output.printField("report", folder.path().resolve(RunFolder.REPORT).toString());
        return ExitCode.OK;
    }

    private static List<String> lines(Study study) {
        List<String> lines = new ArrayList<>();
        study.settings().forEach(setting -> lines.add("  " + setting));
        for (Table table : study.tables()) {
            lines.add("");
            lines.add("  " + table.title());
            lines.addAll(TextLayout.table(table.columns(), table.rows(), 1));
        }
        return lines;
    }

    /** Writes the files; the document last, so that a folder that contains it is complete. */
    private void save(Study study, StudyLabels labels, String document) throws FolderException {
        for (Table table : study.tables()) {
            folder.write(table.name() + ".csv", text -> text.append(labels.csv(table.csv())));
        }
        for (Map.Entry<String, byte[]> file :
                PlotFiles.of(study.plots(), Figure.WIDTH).entrySet()) {
            if (file.getKey().endsWith(".csv")) {
                String csv = new String(file.getValue(), StandardCharsets.UTF_8);
                folder.write(file.getKey(), text -> text.append(labels.csv(csv)));
            } else {
                folder.writeBytes(file.getKey(), bytes -> bytes.write(file.getValue()));
            }
        }
        String page = new StudyPage(
                        spec.name(),
                        spec.description(),
                        reproduction.anywhere(),
                        study.settings(),
                        study.tables(),
                        study.plots())
                .html();
        folder.write(RunFolder.REPORT, text -> text.append(page));
        folder.write(RunFolder.STUDY, text -> text.append(document));
        folder.finish();
        folder.link();
    }

    private String document(Study study, StudyLabels labels) {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("format", "orrery-study");
        json.put("v", 2);
        json.put("orrery", Version.current().toString());
        json.put("study", spec.name());
        json.put("provider", spec.provider().name());
        json.put("seed", seed.toString());
        json.put("options", spec.options().texts());
        json.put("settings", study.settings());
        Map<String, Object> tables = new LinkedHashMap<>();
        study.tables().forEach(table -> tables.put(table.name(), rows(table, labels)));
        json.put("tables", tables);
        return JsonText.of(json);
    }

    /** Returns each row as an object, with the released column headings as keys. */
    private static List<Map<String, String>> rows(Table table, StudyLabels labels) {
        List<Map<String, String>> rows = new ArrayList<>();
        for (List<String> row : table.rows()) {
            Map<String, String> cells = new LinkedHashMap<>();
            for (int column = 0; column < row.size(); column++) {
                cells.put(labels.released(table.columns().get(column)), labels.released(row.get(column)));
            }
            rows.add(cells);
        }
        return rows;
    }
}
