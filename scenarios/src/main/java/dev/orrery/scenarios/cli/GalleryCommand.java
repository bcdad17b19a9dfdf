package dev.orrery.scenarios.cli;

import dev.orrery.reports.chart.ChartMode;
import dev.orrery.reports.chart.PlotFiles;
import dev.orrery.scenarios.browser.BrowserScreenshot;
import dev.orrery.scenarios.cli.options.VersionProvider;
import dev.orrery.scenarios.document.JsonText;
import dev.orrery.scenarios.folder.Draft;
import dev.orrery.scenarios.folder.FolderException;
import dev.orrery.scenarios.folder.OutputKind;
import dev.orrery.scenarios.folder.RunFolder;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;
import tools.jackson.databind.json.JsonMapper;

/** {@code orrery gallery}: regenerates the manual's screenshots and charts. */
@Command(
        name = "gallery",
        description = {
            "Regenerates the manual's images (for Orrery developers).",
            "",
            "Each image is generated from a bundled scenario, in a light and a dark version.",
            "The screenshot of the viewer requires Chromium or Chrome, and is skipped if neither is installed."
        },
        mixinStandardHelpOptions = true,
        versionProvider = VersionProvider.class,
        sortOptions = false,
        footer = {"%nExample:%n", "  orrery gallery --out scenarios/gallery"})
final class GalleryCommand implements Callable<Integer> {
    /** The file with the digest of the run, or the hash of the study, that each picture shows. */
    static final String INDEX = "gallery.json";

    private static final JsonMapper JSON = new JsonMapper();

    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Option(
            names = "--out",
            paramLabel = "DIR",
            defaultValue = "gallery",
            description = "The output directory for the images. Default: ${DEFAULT-VALUE}.")
    private Path out = Path.of("gallery");

    @Override
    public Integer call() throws FolderException {
        PrintWriter printer = spec.commandLine().getOut();
        Map<String, Object> index = new LinkedHashMap<>();
        try (Draft draft = Draft.begin(out, OutputKind.GALLERY)) {
            draft.check(List.of(INDEX));
            for (ChartMode mode : ChartMode.values()) {
                draft.check(GalleryItem.ALL.stream()
                        .map(picture -> mode.file(picture.name()))
                        .toList());
            }
            Optional<String> problem = PlotFiles.pngProblem();
            if (problem.isPresent()) {
                throw new IOException(problem.get());
            }
            for (GalleryItem picture : GalleryItem.ALL) {
                Path folder = run(picture, draft.scratch());
                if (picture.isViewer()) {
                    takeScreenshot(picture, folder, draft);
                } else {
                    copy(picture, folder, draft);
                }
                index.put(picture.name(), identity(folder));
                printer.println("  " + picture.name() + "  orrery " + String.join(" ", picture.words()));
                printer.flush();
            }
            draft.write(INDEX, JsonText.of(index));
            draft.commit();
            return ExitCode.OK;
        } catch (IOException failed) {
            throw FolderException.of("write the gallery to", out, failed);
        }
    }

    /** Runs the command of a picture as a user would, and creates the charts. */
    static Path run(GalleryItem picture, Path runs) throws IOException {
        Path folder = runs.resolve(picture.scenario()).resolve(picture.seed());
        if (Files.notExists(folder)) {
            Stream<String> words =
                    Stream.concat(picture.words().stream(), Stream.of("--quiet", "--out", runs.toString()));
            execute(words.toArray(String[]::new));
            if (picture.file().startsWith(RunFolder.CHARTS)) {
                execute("report", folder.toString());
            }
        }
        return folder;
    }

    private static void execute(String... words) throws IOException {
        StringWriter output = new StringWriter();
        int code = Orrery.commandLine(words)
                .setOut(new PrintWriter(output))
                .setErr(new PrintWriter(output))
                .execute(words);
        if (code != ExitCode.OK) {
            throw new IOException("orrery " + String.join(" ", words) + " exited with code " + code + ": " + output);
        }
    }

    /** Returns the digest of a run, or the hash of the tables of a study: the picture changes only when it does. */
    static String identity(Path folder) throws IOException {
        Path study = folder.resolve(RunFolder.STUDY);
        if (Files.exists(study)) {
            String tables = JSON.readTree(Files.readString(study)).get("tables").toString();
            return String.format(Locale.ROOT, "0x%08X", tables.hashCode());
        }
        return JSON.readTree(Files.readString(folder.resolve(RunFolder.RESULT)))
                .get("digest")
                .asString();
    }

    private void copy(GalleryItem picture, Path folder, Draft draft) throws IOException, FolderException {
        for (ChartMode mode : ChartMode.values()) {
            byte[] chart = Files.readAllBytes(folder.resolve(mode.file(picture.file())));
            draft.writeBytes(mode.file(picture.name()), file -> file.write(chart));
        }
    }

    private void takeScreenshot(GalleryItem picture, Path folder, Draft draft) throws IOException {
        for (ChartMode mode : ChartMode.values()) {
            String name = mode.file(picture.name());
            if (!BrowserScreenshot.takeViewer(
                    folder.resolve(RunFolder.REPORT),
                    mode == ChartMode.DARK,
                    draft.path().resolve(name))) {
                spec.commandLine()
                        .getErr()
                        .println("orrery: no browser is installed, so " + out.resolve(name) + " is skipped");
                spec.commandLine().getErr().flush();
            }
        }
    }
}
