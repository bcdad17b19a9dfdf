package dev.orrery.play;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** Each claim of an article is true in the figures that readers see, for all positions of the knobs that it is about. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("long")
@Tag("browser")
class ArticlesTest {
    /** A function that returns the ways in which the claims of a figure are false. */
    private static final String FALSE_CLAIMS = """
        (async figure => {
          const found = [];
          await figure.runAlways();
          for (const [name, claim] of Object.entries(figure.spec.claims)) {
            const settings = settingsOf(claim, figure.spec.knobs), where = `${figure.spec.name}, claim ${name}`;
            if (settings.length === 0) found.push(`${where}: no position of the knobs`);
            for (const values of settings) {
              await figure.set(values, { searches: true });
              if (!figure.facts) return [`${where}: ${figure.sentence.textContent}`];
              for (const [fact, condition] of Object.entries(claim.then)) {
                const value = lookUp(figure.facts, fact);
                if (!meets(value, condition)) found.push(`${where}, ${JSON.stringify(values)}: ${fact} is ${value}, not ${condition}`);
              }
            }
          }
          return found;
        })""";

    /** The smallest size of visible text, in pixels. */
    private static final String SMALLEST_TEXT = "Math.min(...[...document.querySelectorAll('body *')]"
            + ".filter(one => one.getClientRects().length > 0 && one.textContent !== '')"
            + ".map(one => parseFloat(getComputedStyle(one).fontSize)))";

    /** The figures whose picture takes less than two thirds of their height. */
    private static final String SMALL_PICTURES = """
        [...document.querySelectorAll("orrery-figure")].filter(({ picture }) => picture.offsetHeight < picture.parentElement.offsetHeight * 2 / 3)
          .map(({ spec }) => spec.name).join()""";

    @TempDir
    private static Path folder;

    private PageInBrowser page;

    @BeforeAll
    void open() throws IOException {
        page = PageInBrowser.openSite(folder);
        Map<String, String> calm = Map.of("name", "prefers-reduced-motion", "value", "reduce");
        page.browser().call("Emulation.setEmulatedMedia", Map.of("features", List.of(calm)));
    }

    @AfterAll
    void close() {
        if (page != null) {
            page.close();
        }
    }

    @AfterEach
    void nothingWentWrong() {
        page.value("localStorage.clear()");
        page.resize(1400, 1000);
        assertEquals(List.of(), page.browser().complaints());
    }

    static List<String> articles() throws IOException {
        return Files.readString(Path.of("src/site/articles/index.txt"))
                .concat("index\n")
                .lines()
                .toList();
    }

    @ParameterizedTest
    @MethodSource("articles")
    void allClaimsHold(String article) {
        page.visit(article + ".html");
        JsonNode figures = page.value("[...document.querySelectorAll('orrery-figure')].map(one => one.spec.name)");
        assertFalse(figures.isEmpty());
        for (JsonNode name : figures) {
            assertEquals("", falseClaims(name.asString()));
        }
    }

    private String falseClaims(String figure) {
        return page.text(FALSE_CLAIMS + "(figureBeside(byId('" + figure + "'))).then(found => found.join('\\n'))");
    }

    @ParameterizedTest
    @MethodSource("articles")
    void eachFigureHasOneKnobAndHidesItsAnswerAtFirst(String article) {
        page.visit(article + ".html");
        assertEquals("", page.text("""
            computeAll().then(() => [...document.querySelectorAll("orrery-figure")].filter(figure => figure.knobs.length !== 1
              || figure.question && figure.closest("section").querySelector(".explanation").checkVisibility()).map(({ spec }) => spec.name).join())"""));
    }

    @Test
    void claimThatStopsBeingTrueIsReported() {
        page.visit("locks.html");
        page.value(
                "const { spec } = figureBeside(byId('pause')); spec.scenario = spec.scenario.replace('lease: 1s', 'lease: 1500ms')");
        assertEquals(
                "pause, claim twice, {\"pause\":1}: overlap is 0, not > 0",
                falseClaims("pause").lines().findFirst().orElse(""));
    }

    @ParameterizedTest
    @ValueSource(strings = {"index", "locks", "consensus", "isolation"})
    void firstFigureHasTheSimulatorsRunWithoutCallingIt(String article) {
        page.visit(article + ".html");
        page.value("(window.first = document.querySelector('orrery-figure')).done");
        assertEquals(0, page.value("first.model.run.result.wallNanos").asLong());
        assertEquals(
                page.text(
                        "engine.call('run', first.spec.first.scenario, '').then(({ result, trace }) => new Run(result, trace).result.digest)"),
                page.text("first.model.run.result.digest"));
    }

    /** A sentence with a misspelt fact would throw an error, and a text that is too wide would make the page scroll. */
    @ParameterizedTest
    @MethodSource("articles")
    void chineseFiguresAreCompleteAndFitAPhone(String article) {
        page.resize(360, 740);
        page.visit(article + ".zh.html");
        page.value("computeAll()");
        page.value(
                "document.querySelectorAll('orrery-figure').forEach(({ spec, facts }) => spec.says.forEach(({ text }) => fill(text, facts)))");
        assertEquals(
                0,
                page.value("document.querySelectorAll('.starting, .sentence:empty').length")
                        .asInt());
        assertEquals(360, page.value("document.documentElement.scrollWidth").asInt());
        assertEquals("", page.text(SMALL_PICTURES));
        assertEquals(12, page.value(SMALLEST_TEXT).asDouble());
    }

    /** The previews in src/site/previews are made here, in the folder of the build. */
    @ParameterizedTest
    @CsvSource({"locks, fencing, rejected", "consensus, survivor, two", "hashing, ring, only", "isolation, skew, skew"})
    void previewShowsAClaim(String article, String figure, String claim) throws IOException {
        page.resize(1200, 630);
        page.visit(article + ".html");
        page.value("computeAll().then(() => (window.shown = figureBeside(byId('" + figure + "'))).showClaim('" + claim
                + "'))");
        assertEquals(
                true,
                page.value("meetsAll(shown.facts, shown.spec.claims." + claim + ".then)")
                        .asBoolean());
        page.value("""
            shown.picture.style.width = "520px";
            shown.draw();
            const preview = wrap("div", "picture", shown.picture.querySelector("svg"));
            const height = preview.firstChild.viewBox.baseVal.height;
            preview.style.cssText = `width: ${Math.min(1080, 520 * 580 / height)}px; margin: auto`;
            document.body.replaceChildren(preview);
            document.body.style.cssText = "height: 630px; display: flex; flex-direction: column; overflow: hidden";
            scrollTo(0, 0)""");
        page.screenshot(Path.of("target", "previews", article + ".png"));
    }
}
