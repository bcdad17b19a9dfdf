package dev.orrery.scenarios.play;

import dev.orrery.reports.document.JsonText;
import dev.orrery.scenarios.output.Draft;
import dev.orrery.scenarios.output.FolderException;
import dev.orrery.scenarios.output.OutputKind;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The page of {@code orrery play}, which a build of its own puts on the class path. */
public final class PlayPage {
    /** The name of the file with the simulator for browsers without WebAssembly GC, which belongs beside the page. */
    public static final String OLD_BROWSERS = "engine-for-old-browsers.js";

    private static final String FOLDER = "/dev/orrery/play/";

    /** The place for the scenario to begin with. */
    private static final String PLACE = "{{page}}";

    private final String html;

    private PlayPage(String html) {
        this.html = html;
    }

    /** Returns the page; null if this build has none. */
    public static @Nullable PlayPage find() {
        String html = read("play.html");
        return html == null ? null : new PlayPage(html);
    }

    private static @Nullable String read(String name) {
        byte[] bytes = bytes(name);
        return bytes == null ? null : new String(bytes, StandardCharsets.UTF_8);
    }

    /** Returns a file that the page's build has made; null if there is none of this name. */
    static byte @Nullable [] bytes(String name) {
        try (InputStream file = PlayPage.class.getResourceAsStream(FOLDER + name)) {
            return file == null ? null : file.readAllBytes();
        } catch (IOException failed) {
            throw new UncheckedIOException("cannot read " + name, failed);
        }
    }

    /** Writes the page that {@link #with} returns, and the file for old browsers beside it. */
    public void write(Path target, @Nullable String scenario, @Nullable Long at) throws FolderException {
        try (Draft draft = Draft.begin(target.resolveSibling(""), OutputKind.PLAY)) {
            writeFiles(draft, String.valueOf(target.getFileName()), with(scenario, at));
            draft.commit();
        }
    }

    /** Writes the page with the lessons, and with a link to the first page of the site. */
    void writeForSite(Draft draft) throws FolderException {
        writeFiles(draft, "play.html", with(Map.of("home", "index.html")));
    }

    private static void writeFiles(Draft draft, String name, String html) throws FolderException {
        draft.write(OLD_BROWSERS, Objects.requireNonNull(read(OLD_BROWSERS)));
        draft.write(name, html);
    }

    /**
     * Returns the page that begins with a scenario.
     *
     * @param scenario the text of the scenario; null for the lessons
     * @param at the virtual time to begin at, in nanoseconds; null for shortly before the first violation, or for the beginning
     */
    public String with(@Nullable String scenario, @Nullable Long at) {
        Map<String, Object> data = new LinkedHashMap<>();
        if (scenario != null) {
            data.put("scenario", scenario);
        }
        if (at != null) {
            data.put("at", at);
        }
        return with(data);
    }

    private String with(Map<String, Object> data) {
        // A scenario may contain any text, also the end of the element that it is in.
        return html.replace(PLACE, JsonText.lines(data).replace("<", "\\u003c"));
    }
}
