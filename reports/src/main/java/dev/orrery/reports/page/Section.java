package dev.orrery.reports.page;

import dev.orrery.reports.figure.Figure;
import dev.orrery.reports.figure.Figure.Sample;
import dev.orrery.reports.figure.PlotFigure;
import dev.orrery.reports.figure.StyleSheet;
import dev.orrery.reports.plot.Plot;
import dev.orrery.reports.text.Markup;
import java.util.List;
import java.util.function.DoubleFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Building blocks of the page's sections. */
final class Section {
    /** The width in pixels for which a chart is laid out. Its text stays readable when it is scaled to a desktop or to paper. */
    static final double WIDE = 880;

    /** The same for two charts side by side. */
    static final double HALF = 440;

    /** The same for a phone. */
    private static final double NARROW = 330;

    private static final Pattern CODE = Pattern.compile("`([^`]+)`");

    private Section() {}

    /** Starts a page with its content security policy and its style sheet, and opens its {@code main} element. */
    static Markup document(String title, String policy, String style) {
        Markup page = new Markup().documentType();
        page.open("html", "lang", "en", "xmlns", "http://www.w3.org/1999/xhtml").line();
        page.open("head").line();
        page.empty("meta", "charset", "utf-8").line();
        page.empty("meta", "name", "viewport", "content", "width=device-width, initial-scale=1")
                .line();
        page.empty("meta", "name", "color-scheme", "content", "light dark").line();
        page.empty("meta", "http-equiv", "Content-Security-Policy", "content", policy)
                .line();
        page.element("title", title + " · Orrery").line();
        page.style(StyleSheet.text() + style);
        page.close().line().open("body").line();
        patterns(page);
        page.open("main").line();
        return page;
    }

    /** Writes a paragraph of small print. */
    static void note(Markup page, String text) {
        prose(page.open("p", "class", "note"), text).close().line();
    }

    /** Writes a sentence of this program, in which backticks enclose code. */
    static Markup prose(Markup page, String text) {
        int written = 0;
        for (Matcher code = CODE.matcher(text); code.find(); written = code.end()) {
            page.text(text.substring(written, code.start())).element("code", code.group(1));
        }
        return page.text(text.substring(written));
    }

    /** Writes a command after its label. */
    static void command(Markup page, String label, String command) {
        page.open("div", "class", "reproduce").element("span", label, "class", "label");
        copyable(page, "", "the command: " + label, command);
        page.close();
    }

    /** Writes text with a button that copies it. A command has no ID. */
    static void copyable(Markup page, String id, String label, String text) {
        page.open("div", "class", "copyable");
        page.element("pre", text, "id", id, "tabindex", "0", "class", id.isEmpty() ? "command" : "");
        page.element(
                "button", "Copy", "type", "button", "class", "copy", "aria-label", "Copy " + label, "hidden", "hidden");

        page.close().line();
    }

    /** Writes the patterns that pictures refer to; once in each page. */
    private static void patterns(Markup page) {
        page.open("svg", "width", "0", "height", "0", "style", "position:absolute", "aria-hidden", "true")
                .append(StyleSheet.patterns())
                .close()
                .line();
    }

    /** Writes a chart below its title, or a note if it has no data. */
    static void chart(Markup page, Plot plot) {
        page.element("h3", plot.title());
        if (plot.hasData()) {
            figure(page, plot);
        } else {
            note(page, "All values are zero or missing.");
        }
    }

    /** Writes a chart without its title. */
    static void figure(Markup page, Plot plot) {
        figure(page, width -> PlotFigure.of(plot, width), WIDE);
    }

    /** Writes a chart in two layouts, of which the style sheet shows the one that fits, and its legend. */
    static void figure(Markup page, DoubleFunction<Figure> atWidth, double width) {
        Figure figure = atWidth.apply(width);
        page.open("div", "class", width < WIDE ? "picture half" : "picture full");
        page.append(figure.svg()).append(atWidth.apply(NARROW).svg()).close().line();
        if (!figure.legend().isEmpty()) {
            page.open("p", "class", "legend");
            for (Sample key : figure.legend()) {
                page.open("span", "class", "key");
                page.open("svg", "class", "figure swatch", "viewBox", "0 0 22 14", "aria-hidden", "true");
                page.append(key.shape()).close().text(key.words()).close();
            }
            page.close().line();
        }
    }

    /** Returns a table in which each row is a name followed by numbers. */
    static HtmlTable<List<String>> numbers(List<String> headings, List<List<String>> rows) {
        HtmlTable<List<String>> table = new HtmlTable<>(rows);
        table.name(headings.get(0), row -> row.get(0));
        IntStream.range(1, headings.size()).forEach(i -> table.number(headings.get(i), row -> row.get(i)));
        return table;
    }
}
