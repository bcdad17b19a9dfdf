package dev.orrery.play.site;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.scenarios.output.FolderException;
import dev.orrery.scenarios.play.PlayPage;
import dev.orrery.scenarios.play.PlaySite;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The files of the site, and the mistakes in an article that end the build. */
@Tag("long")
@Tag("browser")
class SiteTest {
    private static final Pattern LINK = Pattern.compile("(?:href|src)=\"([^\"#?:]+)[\"#?]");

    @TempDir
    private static Path site;

    @BeforeAll
    static void write() throws FolderException {
        PlaySite.write(Objects.requireNonNull(PlayPage.find()), site, URI.create("https://example.org/orrery"));
    }

    @Test
    void eachLinkLeadsToAFileAndNoPlaceIsLeftOpen() throws IOException {
        List<Path> pages;
        try (Stream<Path> files = Files.list(site)) {
            pages = files.filter(file -> file.toString().endsWith(".html") && !file.endsWith("play.html"))
                    .toList();
        }
        assertEquals(2 * (Article.names().size() + 2), pages.size());
        for (Path page : pages) {
            String html = Files.readString(page);
            assertFalse(Pattern.compile("\\{\\{[a-z-]+}}").matcher(html).find(), page.toString());
            assertFalse(html.replaceAll("(?s)<script.*?</script>", "").contains("${"), page.toString());
            for (Matcher link = LINK.matcher(html); link.find(); ) {
                assertTrue(Files.exists(site.resolve(link.group(1))), page + " links to " + link.group(1));
            }
        }
    }

    @Test
    void previewHasThePublicAddress() throws IOException {
        assertTrue(Files.readString(site.resolve("hashing.zh.html"))
                .contains("content=\"https://example.org/orrery/hashing.png\""));
    }

    @Test
    void firstArticleIsUnderTwoMegabytesFromAServerThatCompresses() throws IOException {
        ByteArrayOutputStream sent = new ByteArrayOutputStream();
        for (String file : List.of("locks.html", "site.js", "engine.js")) {
            try (GZIPOutputStream out = new GZIPOutputStream(sent)) {
                Files.copy(site.resolve(file), out);
            }
        }
        assertTrue(sent.size() < 2 << 20, sent.size() + " bytes");
    }

    private static String html(String text) {
        String source = "{title: t, sections: [{name: s, claims: {few: {then: {moved: 24, lost: '> 0'}}}, after: "
                + text + "}]}";
        return new Article("a", Language.ENGLISH, Language.ENGLISH.select(Sources.YAML.readTree(source))).html();
    }

    @Test
    void numberInASentenceIsThatOfItsClaim() {
        assertTrue(html("'[${moved} % <b>move](claim:few)'").contains("data-claim=\"few\">24 % &lt;b&gt;move</a>"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            'no link'                 | the text (en) of section s does not state [few]
            '[a](claim:many)'         | section s has no claim many
            '[${lost}](claim:few)'    | claim few of section s expects no number for lost
            {en: '[a](claim:few)'}    | {"en":"[a](claim:few)"} must have the keys en and zh, and no others
            """)
    void mistakeInAnArticleIsNamed(String text, String message) {
        assertEquals(
                message,
                assertThrows(IllegalArgumentException.class, () -> html(text)).getMessage());
    }
}
