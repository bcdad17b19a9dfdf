package dev.orrery.scenarios.gallery;

import dev.orrery.reports.chart.ChartMode;
import dev.orrery.reports.chart.PlotFiles;
import dev.orrery.scenarios.browser.BrowserScreenshot;
import dev.orrery.scenarios.document.JsonText;
import dev.orrery.scenarios.folder.Draft;
import dev.orrery.scenarios.folder.FolderException;
import dev.orrery.scenarios.folder.OutputKind;
import dev.orrery.scenarios.folder.RunFolder;
import dev.orrery.scenarios.invocation.Invocation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import tools.jackson.databind.json.JsonMapper;

/** The writer of all images, each in a light and a dark version. */
public record Gallery(Commands commands) {
    /** The file with the digest of the run, or the hash of the study, that each picture shows. */
    public static final String INDEX = "gallery.json";

    private static final JsonMapper JSON = new JsonMapper();

    /** The command line, with which the images are made as a user would make them. */
    @FunctionalInterface
    public interface Commands {
        /** Runs a command, and throws unless it succeeds. */
        void execute(String... words) throws IOException;
    }

    /** Writes the images to a directory, and passes a line about each image to the printer. */
    public void write(Path out, Consumer<String> printer) throws FolderException {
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
                    takeScreenshot(picture, folder, draft, out);
                } else {
                    copy(picture, folder, draft);
                }
                index.put(picture.name(), identity(folder));
                printer.accept("  " + picture.name() + "  orrery " + String.join(" ", picture.words()));
            }
            draft.write(INDEX, JsonText.of(index));
            draft.commit();
        } catch (IOException failed) {
            throw FolderException.of("write the gallery to", out, failed);
        }
    }

    /** Runs the command of a picture as a user would, and creates the charts. */
    public Path run(GalleryItem picture, Path runs) throws IOException {
        Path folder = runs.resolve(picture.scenario()).resolve(picture.seed());
        if (Files.notExists(folder)) {
            Stream<String> words =
                    Stream.concat(picture.words().stream(), Stream.of("--quiet", "--out", runs.toString()));
            commands.execute(words.toArray(String[]::new));
            if (picture.file().startsWith(RunFolder.CHARTS)) {
                commands.execute("report", folder.toString());
            }
        }
        return folder;
    }

    /** Returns the digest of a run, or the hash of the tables of a study: the picture changes only when it does. */
    public static String identity(Path folder) throws IOException {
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

    private void takeScreenshot(GalleryItem picture, Path folder, Draft draft, Path out) throws IOException {
        for (ChartMode mode : ChartMode.values()) {
            String name = mode.file(picture.name());
            if (!BrowserScreenshot.takeViewer(
                    folder.resolve(RunFolder.REPORT),
                    mode == ChartMode.DARK,
                    draft.path().resolve(name))) {
                Invocation.report("orrery: no browser is installed, so " + out.resolve(name) + " is skipped");
            }
        }
    }
}
