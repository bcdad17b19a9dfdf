package dev.orrery.scenarios.study.report;

import dev.orrery.reports.chart.PlotFiles;
import dev.orrery.reports.document.JsonText;
import dev.orrery.reports.figure.Figure;
import dev.orrery.reports.page.PageFrame;
import dev.orrery.reports.plot.Table;
import dev.orrery.scenarios.StudySpec;
import dev.orrery.scenarios.output.FolderException;
import dev.orrery.scenarios.output.RunFolder;
import dev.orrery.scenarios.study.Study;
import dev.orrery.scenarios.version.Version;
import dev.orrery.sim.random.Seed;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** The results of a study as JSON, comma-separated values, charts and an HTML report. */
public record StudyReport(StudySpec spec, Seed seed, Study study) {
    /** Writes the files; the document last, so that a folder that contains it is complete. */
    public void save(RunFolder folder, String reproduce) throws FolderException {
        for (Table table : study.tables()) {
            folder.write(table.name() + ".csv", text -> text.append(table.csv()));
        }
        for (Map.Entry<String, byte[]> file :
                PlotFiles.of(study.plots(), Figure.WIDTH).entrySet()) {
            folder.writeBytes(file.getKey(), bytes -> bytes.write(file.getValue()));
        }
        PageFrame page = new PageFrame("Study", spec.name());
        page.headline(Objects.requireNonNullElse(spec.provider().headline(study), spec.description()));
        study.plots().stream().limit(1).forEach(page::mainChart);
        page.command("Reproduce", reproduce);
        study.tables().stream().limit(1).forEach(page::lead);
        page.remainder(
                study.plots().stream().skip(1).toList(), study.tables().stream().skip(1), study.settings());
        folder.write(RunFolder.REPORT, text -> text.append(page.html()));
        folder.write(RunFolder.STUDY, text -> text.append(json()));
        folder.finish();
        folder.link();
    }

    /** Returns the JSON document. */
    public String json() {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("format", "orrery-study");
        json.put("v", 3);
        json.put("orrery", Version.current().toString());
        json.put("study", spec.name());
        json.put("provider", spec.provider().name());
        json.put("seed", seed.toString());
        json.put("options", spec.options().texts());
        json.put("settings", study.settings());
        Map<String, Object> tables = new LinkedHashMap<>();
        study.tables().forEach(table -> tables.put(table.name(), rows(table)));
        json.put("tables", tables);
        return JsonText.of(json);
    }

    /** Returns each row as an object, with the column headings as keys. */
    private static List<Map<String, String>> rows(Table table) {
        List<Map<String, String>> rows = new ArrayList<>();
        for (List<String> row : table.rows()) {
            Map<String, String> cells = new LinkedHashMap<>();
            for (int column = 0; column < row.size(); column++) {
                cells.put(table.columns().get(column), row.get(column));
            }
            rows.add(cells);
        }
        return rows;
    }
}
