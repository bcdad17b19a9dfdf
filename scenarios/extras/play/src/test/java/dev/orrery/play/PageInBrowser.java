package dev.orrery.play;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import dev.orrery.scenarios.play.PlayPage;
import dev.orrery.scenarios.play.PlaySite;
import dev.orrery.scenarios.project.Chromium;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Assumptions;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The page in a browser, opened from a file. */
final class PageInBrowser implements AutoCloseable {
    private static final JsonMapper JSON = new JsonMapper();

    private final Chromium browser;
    private final Path file;

    private PageInBrowser(Chromium browser, Path file) {
        this.browser = browser;
        this.file = file;
    }

    /** Opens the page with a scenario, or with the lessons. Skips the test if no browser is installed. */
    static PageInBrowser open(Path folder, @Nullable String scenario) throws IOException {
        Path file = folder.resolve("play.html");
        assertDoesNotThrow(() -> Objects.requireNonNull(PlayPage.find()).write(file, scenario, 0L));
        PageInBrowser page = new PageInBrowser(start(folder), file);
        page.go("");
        return page;
    }

    /** Writes the site, and starts a browser for {@link #visit}. Skips the test if no browser is installed. */
    static PageInBrowser openSite(Path folder) throws IOException {
        assertDoesNotThrow(() -> PlaySite.write(Objects.requireNonNull(PlayPage.find()), folder, null));
        return new PageInBrowser(start(folder), folder.resolve("play.html"));
    }

    private static Chromium start(Path folder) throws IOException {
        Path program = Chromium.find().orElse(null);
        Assumptions.assumeTrue(program != null, "no browser is installed");
        return Chromium.start(Objects.requireNonNull(program), Files.createDirectory(folder.resolve("profile")));
    }

    /** Opens a page of the site, such as {@code locks.html#bank}. */
    void visit(String address) {
        browser.call("Page.navigate", Map.of("url", "about:blank"));
        browser.call("Page.navigate", Map.of("url", file.toUri().resolve(".") + address));
        awaitPage("typeof engine !== 'undefined' && document.readyState === 'complete'");
    }

    /** Waits until an expression is true, also if another page replaces the present one meanwhile. */
    void awaitPage(String expression) {
        try {
            await(expression);
        } catch (IllegalStateException replaced) {
            if (String.valueOf(replaced.getMessage()).contains("never: ")) {
                throw replaced;
            }
            await(expression);
        }
    }

    /** Sets the size of the window, in pixels. */
    void resize(int width, int height) {
        browser.call(
                "Emulation.setDeviceMetricsOverride",
                Map.of("width", width, "height", height, "deviceScaleFactor", 1, "mobile", width < 600));
    }

    /** Opens the page again, with something behind its address: a query, or a number sign and a game. */
    void go(String end) {
        browser.call("Page.navigate", Map.of("url", "about:blank"));
        browser.call("Page.navigate", Map.of("url", file.toUri() + end));
        await("typeof play !== 'undefined' && !document.body.classList.contains('starting')");
        value("play.play(false)");
    }

    /** Waits until an expression is true; fails after a while. */
    void await(String expression) {
        value("new Promise((done, fail) => { const begin = performance.now(); (function look() { if (" + expression
                + ") done(); else if (performance.now() - begin > 30000) fail(new Error('never: ' + "
                + JSON.writeValueAsString(expression) + ")); else setTimeout(look, 20); })(); })");
    }

    /** Evaluates an expression. */
    JsonNode value(String expression) {
        return browser.value(expression);
    }

    String text(String expression) {
        return value(expression).asString();
    }

    /** Calls a method of the simulator. */
    String engine(String method, Object... parameters) {
        String list = JSON.writeValueAsString(List.of(parameters));
        return text("engine.call('" + method + "', ..." + list + ").then(answer => answer.result)");
    }

    /** Clicks at the middle of an element. */
    void click(String selector) {
        JsonNode place = value("(() => { const one = document.querySelector(" + JSON.writeValueAsString(selector)
                + "); one.scrollIntoView({ block: 'center' }); const box = one.getClientRects()[0];"
                + " return [box.x + box.width / 2, box.y + box.height / 2]; })()");
        browser.click(place.get(0).asDouble(), place.get(1).asDouble());
    }

    /** Does something that changes the scenario, and waits for the new run. */
    void change(Runnable action) {
        value("window.earlier = play.run");
        action.run();
        await("play.run !== window.earlier && !document.body.classList.contains('busy')");
        value("play.play(false)");
    }

    /** Writes a picture of the top of the page, in light or dark mode. */
    void picture(Path target, boolean dark) throws IOException {
        Map<String, String> scheme = Map.of("name", "prefers-color-scheme", "value", dark ? "dark" : "light");
        browser.call("Emulation.setEmulatedMedia", Map.of("features", List.of(scheme)));
        browser.call(
                "Emulation.setDeviceMetricsOverride",
                Map.of("width", 1280, "height", 960, "deviceScaleFactor", 2, "mobile", false));
        value("document.head.append(make('style', '::-webkit-scrollbar { display: none }')); scrollTo(0, 0)");
        // The lanes follow the width of the window in the next frame.
        value("new Promise(done => requestAnimationFrame(() => requestAnimationFrame(done)))");
        screenshot(target);
    }

    /** Writes a picture of the window. */
    void screenshot(Path target) throws IOException {
        String data = browser.call("Page.captureScreenshot", Map.of("format", "png"))
                .path("data")
                .asString();
        Files.write(
                Files.createDirectories(target.toAbsolutePath().getParent()).resolve(target.getFileName()),
                Base64.getDecoder().decode(data));
    }

    void press(String key) {
        browser.press(key);
    }

    Chromium browser() {
        return browser;
    }

    @Override
    public void close() {
        browser.close();
    }
}
