package dev.orrery.scenarios.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.scenarios.gallery.Gallery;
import dev.orrery.scenarios.gallery.GalleryItem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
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
import tools.jackson.databind.json.JsonMapper;

/** Tests that the pictures in the documents are up to date. */
final class GalleryTest {
    private static final Path FOLDER = Path.of("..", "docs", "gallery");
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
    void picturesAreUpToDate(GalleryItem picture, @TempDir Path runs) throws IOException {
        String kept = new JsonMapper()
                .readTree(Files.readString(FOLDER.resolve(Gallery.INDEX)))
                .get(picture.name())
                .asString();
        assertEquals(
                kept,
                Gallery.identity(new Gallery(GalleryCommand::runQuietly).run(picture, runs)),
                "the pictures are out of date; to regenerate them: scenarios/orrery gallery --out target/gallery && cp target/gallery/* docs/gallery");
    }
}
