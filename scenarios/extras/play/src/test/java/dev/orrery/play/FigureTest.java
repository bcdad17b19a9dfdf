package dev.orrery.play;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.play.engine.PlayEngine;
import java.io.IOException;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.json.JsonMapper;

/** A reader's ways through a figure, and out of it. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("long")
@Tag("browser")
class FigureTest {
    @TempDir
    private static Path folder;

    private PageInBrowser page;

    @BeforeAll
    void open() throws IOException {
        page = PageInBrowser.openSite(folder);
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
        assertEquals(List.of(), page.browser().complaints());
    }

    /** Opens a page, and waits for the run of a figure, which scripts then know as {@code figure}. */
    private void visit(String address, String section) {
        page.visit(address);
        page.value("(window.figure = figureBeside(byId('" + section + "'))).done");
    }

    private String sentence() {
        return page.text("figure.done.then(() => figure.sentence.textContent)");
    }

    private boolean isExplained(String section) {
        return page.value("document.querySelector('#" + section + " .explanation').checkVisibility()")
                .asBoolean();
    }

    @Test
    void guessShowsTheDecidingRunAndTheExplanation() {
        visit("locks.html", "pause");
        assertFalse(isExplained("pause"));
        page.click("#pause .answers button");
        assertTrue(sentence().startsWith("Two holders"));
        assertTrue(page.text("document.activeElement.textContent").endsWith("The answer: B gets the lock too."));
        assertTrue(isExplained("pause"));
        assertFalse(isExplained("bank"));
        page.click("#bank .answers .quiet");
        assertTrue(isExplained("redlock"));
    }

    @Test
    void explanationAppearsOnceTheKeysHaveMovedTheKnobFarEnough() {
        visit("locks.html", "pause");
        page.value("document.querySelector('#pause .knob input').focus()");
        for (int step = 0; step < 3; step++) {
            assertFalse(isExplained("pause"));
            Map<String, Object> right = Map.of("type", "keyDown", "key", "ArrowRight", "windowsVirtualKeyCode", 39);
            page.browser().call("Input.dispatchKeyEvent", right);
            sentence();
        }
        assertTrue(isExplained("pause"));
    }

    /** Returns the texts in the figure's picture, which starts with the sentence about the moment. */
    private String picture() {
        return page.text("[...figure.picture.querySelectorAll('p, text')].map(one => one.textContent).join('|') + '|'");
    }

    @Test
    void picturesShowTokensVotesClocksAndVersionsOfTheRun() {
        visit("locks.html#fencing&tokens=checked&at=2.06", "fencing");
        assertTrue(picture().startsWith("Token 1 is lower than 2, so A's write is rejected."), picture());
        assertTrue(picture().contains("|highest token|2|100|100|100|96|104|=|500|"), picture());
        visit("locks.html#redlock&jump=large&at=2", "redlock");
        assertTrue(picture().contains("|A|S2 · 2.0 s|B|S3 · 6.0 s|"), picture());
        visit("consensus.html#election&at=0.71", "election");
        assertTrue(picture().contains("|S1|term 1|voted S2|"), picture());
        visit("isolation.html#deposits&start=1&at=1.05", "deposits");
        assertTrue(picture().contains("|100|current|↑A|↑B|›|110|uncommitted|"), picture());
    }

    @Test
    void singleServerShowsTheValueThatItCommitted() {
        visit("consensus.html#cost&servers=1&at=2.2", "cost");
        assertTrue(picture().contains("|S1|x = 7|"), picture());
    }

    @Test
    void valueWithoutAMajorityHasAQuestionMark() {
        visit("consensus.html#majority&dead=3&at=2.5", "majority");
        assertTrue(picture().contains("|S1|x = 2?|"), picture());
    }

    @Test
    void ringsMarkTheServersThatThePartitionIsolates() {
        visit("consensus.html#log&away=3&at=1.5", "log");
        assertEquals(
                "S3 S4 S5",
                page.text("[...figure.picture.querySelectorAll('[data-thing=partition]')]"
                        + ".map(ring => ring.parentNode.querySelector('text').textContent).join(' ')"));
    }

    @Test
    void deadlockEndsWithinItsFigure() {
        visit("isolation.html#deadlock&first=z&at=2.9", "deadlock");
        assertTrue(page.value("figure.story.every(({ at }) => at <= figure.clock.until)")
                .asBoolean());
    }

    @Test
    void playingSlowsDownForEachSentenceAndSkipsNone() {
        visit("locks.html#pause&at=0", "pause");
        assertEquals("", page.text("""
            const frames = new Map(figure.story.filter(({ at }) => at < figure.clock.until - figure.clock.span).map(({ at }) => [at, 0]));
            for (const { clock } = figure; clock.time < clock.until; clock.time = clock.after(100)) {
              for (const [at, count] of frames) if (at <= clock.time && clock.time < at + clock.span) frames.set(at, count + 1);
            }
            [...frames].filter(([, count]) => count < 10).join()"""));
    }

    @Test
    void guessAndKnobsSurviveAnotherPageAndAnotherLanguage() {
        visit("locks.html", "pause");
        page.click("#pause .answers button:nth-child(2)");
        page.value("figure.done");
        page.value("document.querySelector('#pause a[data-claim=short]').click()");
        page.value("figure.done");
        page.visit("hashing.html");
        visit("locks.zh.html", "pause");
        assertEquals(0.4, page.value("figure.facts.pause").asDouble());
        assertEquals("✓ 猜对了：B 也获得了锁。", page.text("figure.question.reply.textContent"));
    }

    @Test
    void addressOpensAFigureAtAMoment() {
        visit("locks.html#fencing&tokens=checked&at=1.5", "fencing");
        assertEquals(1.5e9, page.value("figure.clock.time").asDouble());
        assertEquals(500, page.value("figure.facts.sum").asInt());
        assertEquals("#fencing&tokens=checked&at=1.5", page.text("figure.address()"));
    }

    @Test
    void addressWithPositionsThatNoKnobHasOpensTheFirstOnes() {
        visit("locks.html#fencing&tokens=%3Cb%3E&at=soon&other=1", "fencing");
        assertEquals("#fencing&tokens=ignored", page.text("figure.address()"));
    }

    @Test
    void figureRunsOnlyOnceItIsInSight() {
        visit("locks.html", "pause");
        page.await("figure.clock.time > 0 && figure.clock.isPlaying");
        assertTrue(page.value("figureBeside(byId('redlock')).model === null").asBoolean());
        page.value("figureBeside(byId('redlock')).scrollIntoView()");
        page.await("figureBeside(byId('redlock')).model !== null && !figure.clock.isVisible");
    }

    @Test
    void wordLightsUpItsThing() {
        visit("locks.html#pause&pause=2&at=0", "pause");
        page.click("#pause a[data-thing=overlap]");
        assertEquals(
                "overlap overlap",
                page.text("[...document.querySelectorAll('.lit')].map(one => one.dataset.thing).join(' ')"));
    }

    @Test
    void searchStopsJustBeforeTheFailure() {
        visit("locks.html#search", "search");
        assertEquals(0, page.value("figure.facts.tried").asInt());
        page.click("#search button.main");
        assertTrue(sentence().contains("loses an update"));
        assertFalse(page.value("figure.clock.isPlaying").asBoolean());
        assertEquals(
                4e8,
                page.value("figure.model.run.result.checks[0].at - figure.clock.time")
                        .asDouble());
    }

    @Test
    void workbenchAndJvmMakeTheRunOfTheFigure() {
        visit("locks.html#bank&pause=2&at=1.5", "bank");
        String digest = page.text("figure.model.run.result.digest");
        String onTheJvm =
                PlayEngine.run(page.text("figure.model.run.scenario"), "").split("\0", -1)[1];
        assertEquals(digest, new JsonMapper().readTree(onTheJvm).path("digest").asString());
        page.click("#bank .exports button:nth-child(2)");
        page.awaitPage(
                "location.pathname.endsWith('play.html') && !document.body?.classList.contains('starting') && window.byId && play.run");
        assertEquals(digest, page.text("play.run.result.digest"));
        assertEquals(1.5e9, page.value("play.time").asDouble());
    }

    @Test
    void javaTestFailsOnlyIfTheFigureDoes(@TempDir Path classes) throws Exception {
        visit("locks.html#fencing&tokens=checked", "fencing");
        runAsJavaTest(classes);
        page.value("figure.set({ tokens: 'ignored' })");
        Throwable failure = assertThrows(InvocationTargetException.class, () -> runAsJavaTest(classes))
                .getCause();
        assertTrue(String.valueOf(failure).contains("total-conserved"), String.valueOf(failure));
    }

    private void runAsJavaTest(Path classes) throws IOException, ReflectiveOperationException {
        Path source = Files.writeString(
                classes.resolve("FencingTest.java"), page.text("javaTest('fencing', figure.model.run)"));
        assertEquals(0, ToolProvider.getSystemJavaCompiler().run(null, null, null, "-proc:none", source.toString()));
        try (URLClassLoader loader = new URLClassLoader(
                new URL[] {classes.toUri().toURL()}, getClass().getClassLoader())) {
            Constructor<?> constructor = loader.loadClass("FencingTest").getDeclaredConstructor();
            Method test = constructor.getDeclaringClass().getDeclaredMethod("allChecksHold");
            constructor.setAccessible(true);
            test.setAccessible(true);
            test.invoke(constructor.newInstance());
        }
    }

    @Test
    void keysHaveThePlacesThatTheJvmGivesThem() {
        page.visit("hashing.html");
        for (int vnodes : List.of(0, 1, 100)) {
            assertEquals(
                    PlayEngine.place("n1 n2 n3", vnodes, 2, "a b key-7"),
                    page.engine("place", "n1 n2 n3", vnodes, 2, "a b key-7"));
        }
    }

    @Test
    void galleryOpensAScenarioByItsAddress() {
        visit("gallery.html#locks/bank", "locks/bank");
        assertEquals(
                "✗ Violated: total-conserved", page.text("figure.querySelector('.picture .sentence').textContent"));
    }

    @Test
    void linkToAGameOnTheFirstPageLeadsToTheWorkbench() {
        page.go("?lesson=deadlock");
        assertEquals("deadlock", page.text("play.run.result.scenario"));
        String game = page.text("location.hash");
        page.visit("index.html" + game);
        page.awaitPage(
                "location.pathname.endsWith('play.html') && !document.body?.classList.contains('starting') && window.byId && play.run");
        assertEquals("deadlock", page.text("play.run.result.scenario"));
    }
}
