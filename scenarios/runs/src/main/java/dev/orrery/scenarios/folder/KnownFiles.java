package dev.orrery.scenarios.folder;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The signs of Orrery's files that no {@link Manifest} lists: single files, and directories that have lost it or never had it. */
final class KnownFiles {
    /** The names of a run's files, without its charts and its shrunk case. */
    static final List<String> RUN_FILES = List.of(
            RunFolder.RESULT,
            RunFolder.EXPLANATION,
            RunFolder.STUDY,
            RunFolder.HISTORY,
            RunFolder.LOG,
            RunFolder.SCENARIO,
            RunFolder.PLAN,
            RunFolder.PROGRAM_HASH,
            RunFolder.TRACE,
            KeyStepsFile.NAME,
            RunFolder.REPORT,
            Fingerprint.MOUNTS,
            Fingerprint.CLASSES);

    /** The names of the charts, except a system's own charts, which the run's result lists. */
    private static final String CHARTS = "timeline|throughput|latency|quantiles|zones|percentiles|distribution|messages"
            + "|attempts|latency-breakdown|balance|shrunk|likelihood|load|moved|failure|algorithms";

    private static final String CHART_ENDING = "((-dark)?\\.png|\\.svg|\\.csv)$";

    private static final int HEADER_BYTES = 4096;
    private static final String DOCUMENT = "\\A\\{\\s*\"format\" ?: ?\"orrery-";
    private static final String PAGE = "(?s)Content-Security-Policy.* · Orrery</title>";

    private KnownFiles() {}

    /** Returns whether a file starts with a header that Orrery writes for this kind of output. */
    static boolean hasHeader(Path file, OutputKind kind) throws IOException {
        if (!Files.isRegularFile(file)) {
            return false;
        }
        String header = switch (kind) {
            case CASE, CORPUS ->
                "\\A# (A failing run, .*`orrery shrink`|Written by orrery maelstrom)|" + DOCUMENT + "shrunk";
            case JUNIT -> "\\A<\\?xml.*\\R<testsuite name=\"orrery ";

            case SUMMARY -> DOCUMENT + "|" + PAGE + "|\\A# (A failing run, |from )";
            default -> DOCUMENT + "|" + PAGE;
        };
        try (InputStream in = Files.newInputStream(file)) {
            String start = new String(in.readNBytes(HEADER_BYTES), StandardCharsets.UTF_8);
            return Pattern.compile(header).matcher(start).find();
        }
    }

    /** Returns the chart files that Orrery wrote to a directory, without the user's copies under other names. */
    static List<String> charts(Path directory) throws IOException {
        Path file = directory.resolve(RunFolder.RESULT);
        String result = Files.isRegularFile(file) ? new String(Files.readAllBytes(file), StandardCharsets.UTF_8) : "";
        List<String> charts = new ArrayList<>();
        for (String name : Staging.names(directory.resolve(RunFolder.CHARTS), 1)) {
            String chart = name.replaceFirst(CHART_ENDING, "");
            String path = RunFolder.CHARTS + "/" + name;
            boolean isKnown = chart.matches(CHARTS) || result.contains("\"name\":\"" + chart + "\",\"title\":");
            if (isKnown && isChart(directory.resolve(path))) {
                charts.add(path);
            }
        }
        return charts;
    }

    /** Returns whether a file belongs to a chart, which has a light image, a dark image and its data. */
    static boolean isChart(Path file) {
        String name = String.valueOf(file.getFileName());
        String chart = name.replaceFirst(CHART_ENDING, "");
        return !chart.equals(name)
                && Stream.of(".png", "-dark.png", ".csv")
                        .allMatch(ending -> Files.exists(file.resolveSibling(chart + ending)));
    }
}
