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

/** The signs of Orrery's files that no {@link Manifest} lists: single files, and directories from versions up to 0.3.0. */
final class KnownFiles {
    /** The names of a run's files, without its charts and its shrunk case. */
    static final String RUN_FILES = "(result|explanation|study)\\.json|history\\.edn|nodes\\.log|(scenario|plan)\\.yaml"
            + "|program\\.sha256|trace\\.jsonl|report\\.html";

    /** The charts of versions up to 0.3.0, except a system's own charts, which the run's result lists. */
    private static final String CHARTS = "timeline|throughput|latency|quantiles|zones|percentiles|distribution|messages"
            + "|attempts|latency-breakdown|balance|shrunk|likelihood|load|moved|failure|algorithms";

    private static final String CHART_ENDING = "((-dark)?\\.png|\\.svg|\\.csv)$";
    private static final Pattern RECENT_VERSION = Pattern.compile("\"orrery\" ?: ?\"(?!0\\.[123]\\.)");
    private static final int HEADER_BYTES = 4096;
    private static final String DOCUMENT = "\\A\\{\\s*\"format\" ?: ?\"orrery-";
    private static final String PAGE = "(?s)Content-Security-Policy.* · Orrery</title>";

    private static final String EXPORT_HEADERS = String.join(
            "|",
            "\\A\\{\"displayTimeUnit\":\"ns\",\"metadata\":\\{\"scenario\":",
            "\\A\\(\\?<event>.*\\R.*\\R=== \\S+ seed 0x",
            "\\Aoperation,client,process,f,key,input,output,outcome,",
            "\\A#\\[Logged with orrery",
            "\\A---- MODULE \\w+ ----\\R\\\\\\* A run of .*, seed 0x");

    /**
     * The files that a command wrote next to its main file.
     *
     * @param main the file that identifies the directory by its header
     * @param names a pattern for the other files' names
     */
    record Layout(OutputKind kind, String main, String names) {}

    static final List<Layout> LAYOUTS = List.of(
            new Layout(OutputKind.RUN, RunFolder.RESULT, RUN_FILES),
            new Layout(OutputKind.RUN, RunFolder.STUDY, "[^/]+\\.csv"),
            new Layout(
                    OutputKind.BALANCE,
                    "balance.json",
                    "(nodes|balance|hot-keys|changes|moves|failures|failover|algorithms)\\.csv"),
            new Layout(OutputKind.LATENCY, RunFolder.REPORT, ""),
            new Layout(OutputKind.PLAY, "index.html", "engine-for-old-browsers\\.js"),
            new Layout(OutputKind.PLAY, "play.html", "(engine.*|site)\\.js|(consensus|hashing|isolation|locks)\\.png"),
            new Layout(OutputKind.GALLERY, "gallery.json", "[^/]+\\.png"));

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
            case EXPORT -> EXPORT_HEADERS;
            case GALLERY -> "\\A\\{\\s*\"\\w+\" ?: ?\"0x";
            case SUMMARY -> DOCUMENT + "|" + PAGE + "|\\A# (A failing run, |from )";
            default -> DOCUMENT + "|" + PAGE;
        };
        return Pattern.compile(header).matcher(start(file)).find();
    }

    /** Returns whether a file is from a version that writes manifests. If it is not listed, it is a copy, and the files next to it may be the user's. */
    static boolean isRecent(Path file) throws IOException {
        return RECENT_VERSION.matcher(start(file)).find();
    }

    private static String start(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            return new String(in.readNBytes(HEADER_BYTES), StandardCharsets.UTF_8);
        }
    }

    /** Returns the chart files that an earlier version wrote to a directory, without the user's copies under other names. */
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
