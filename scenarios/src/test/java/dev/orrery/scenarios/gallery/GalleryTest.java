package dev.orrery.scenarios.gallery;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.reports.document.JsonText;
import dev.orrery.scenarios.golden.GoldenFile;
import dev.orrery.scenarios.output.RunFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.json.JsonMapper;

/** Tests that the pictures in the documents are up to date. */
final class GalleryTest {
    private static final Path FOLDER = Path.of("..", "docs", "gallery");

    /** The file with the digest of the run, or the hash of the study, that each picture shows. */
    private static final Path INDEX = FOLDER.resolve("gallery.json");

    private static final JsonMapper JSON = new JsonMapper();
    private static final Pattern SHOWN = Pattern.compile("gallery/([\\w-]+)\\.png");

    static List<GalleryItem> pictures() {
        return GalleryItem.ALL;
    }

    @Test
    void pagesUseExactlyThePicturesOfTheGallery() throws IOException {
        Set<String> made = new TreeSet<>();
        GalleryItem.ALL.forEach(picture -> made.addAll(List.of(picture.name(), picture.name() + "-dark")));
        Set<String> shown = new TreeSet<>();
        List<Path> pages = new ArrayList<>(List.of(Path.of("..", "README.md"), Path.of("library", "README.md")));
        try (Stream<Path> files = Files.list(Path.of("..", "docs"))) {
            files.filter(file -> file.toString().endsWith(".md")).forEach(pages::add);
        }
        for (Path page : pages) {
            Matcher image = SHOWN.matcher(Files.readString(page));
            while (image.find()) {
                shown.add(image.group(1));
                assertTrue(Files.isRegularFile(FOLDER.resolve(image.group(1) + ".png")), image.group());
            }
        }
        assertEquals(made, shown);
    }

    @ParameterizedTest
    @MethodSource("pictures")
    @Tag("long")
    @Tag("reports")
    @Tag(GoldenFile.TAG)
    void picturesAreUpToDate(GalleryItem picture, @TempDir Path runs) throws IOException {
        Path folder = picture.run(runs);
        String identity = identity(folder);
        boolean isOutdated =
                !identity.equals(shown(picture)) || Files.notExists(FOLDER.resolve(picture.name() + ".png"));
        if (GoldenFile.isRewriting() && isOutdated) {
            picture.draw(folder, FOLDER);
            record(picture, identity);
        }
        assertEquals(
                identity,
                shown(picture),
                "the picture is out of date; see 'Update generated files' in docs/CONTRIBUTING.md");
    }

    private static synchronized String shown(GalleryItem picture) throws IOException {
        return JSON.readTree(Files.readString(INDEX)).path(picture.name()).asString("");
    }

    private static synchronized void record(GalleryItem picture, String identity) throws IOException {
        Map<String, String> index = JSON.readValue(Files.readString(INDEX), new TypeReference<>() {});
        index.put(picture.name(), identity);
        Files.writeString(INDEX, JsonText.of(index));
    }

    /** Returns the digest of a run, or the hash of the tables of a study: the picture changes only when it does. */
    private static String identity(Path folder) throws IOException {
        Path study = folder.resolve(RunFolder.STUDY);
        if (Files.exists(study)) {
            String tables = JSON.readTree(Files.readString(study)).get("tables").toString();
            return String.format(Locale.ROOT, "0x%08X", tables.hashCode());
        }
        return JSON.readTree(Files.readString(folder.resolve(RunFolder.RESULT)))
                .get("digest")
                .asString();
    }
}
