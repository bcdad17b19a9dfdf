package dev.orrery.reports.page;

import dev.orrery.reports.text.TextFile;
import java.util.List;
import java.util.stream.Collectors;

/** The style sheets, scripts and HTML of the page that are resource files. */
final class PageResources {
    private static final String VIEWER = "/dev/orrery/reports/viewer/";

    /** The scripts of the viewer; each follows those it depends on. */
    private static final List<String> SCRIPTS = List.of(
            "trace.js",
            "states.js",
            "words.js",
            "filter.js",
            "past.js",
            "viewport.js",
            "diagram.js",
            "marks.js",
            "strip.js",
            "details.js",
            "ring.js",
            "mermaid.js",
            "compare.js",
            "viewer.js",
            "controls.js",
            "begin.js");

    private PageResources() {}

    /** Returns the script of pages without a viewer. */
    static String plainScript() {
        return text("page.js");
    }

    /** Returns all scripts of pages with a viewer. */
    static String script() {
        return plainScript() + SCRIPTS.stream().map(name -> text(VIEWER + name)).collect(Collectors.joining("\n"));
    }

    /** Returns the style sheet of pages without a viewer; pictures have their own. */
    static String plainStyle() {
        return text("page.css");
    }

    /** Returns the style sheet of pages with a viewer; pictures have their own. */
    static String style() {
        return plainStyle() + text(VIEWER + "viewer.css");
    }

    /** Returns the HTML of the viewer. */
    static String viewer() {
        return text(VIEWER + "viewer.html");
    }

    private static String text(String name) {
        return TextFile.resource(PageResources.class, name);
    }
}
