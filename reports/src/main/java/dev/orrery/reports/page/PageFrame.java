package dev.orrery.reports.page;

import dev.orrery.reports.figure.PlotFigure;
import dev.orrery.reports.plot.Plot;
import dev.orrery.reports.plot.Table;
import dev.orrery.reports.text.Markup;
import dev.orrery.scenarios.result.Verdict;
import dev.orrery.scenarios.run.Subject;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;

/**
 * The layout of every HTML report: the verdict, the main chart and the key numbers, then the navigation, the main table, the sections, and
 * the folded details. The commands follow the key numbers or, without a main chart, the sections. The parts can be added in any order.
 * Content goes to the section that was started last.
 */
public final class PageFrame {
    private record Part(String id, String heading, Markup content) {}

    private final String kind;
    private final String title;
    private final Markup badge = new Markup();
    private final Markup findings = new Markup();
    private final Markup commands = new Markup();
    private final Markup mainChart = new Markup();
    private final Markup tiles = new Markup();
    private final List<Part> leading = new ArrayList<>();
    private final List<Part> sections = new ArrayList<>();
    private final List<Part> details = new ArrayList<>();
    private Markup current = findings;
    private String headline = "";
    private String tone = "";
    private String mark = "";

    /** Starts a report of a kind, such as "Sweep", about the subject in the title. */
    public PageFrame(String kind, String title) {
        this.kind = kind;
        this.title = title;
    }

    /** Shows a verdict beside the title. A report that checks nothing has no verdict. */
    public void verdict(Verdict verdict, String words) {
        tone = " " + verdict.word();
        mark = Verdicts.mark(verdict) + " ";
        Verdicts.badge(badge, verdict, words);
    }

    /** Sets the sentence that states the result. */
    public void headline(String sentence) {
        headline = sentence;
    }

    /** Adds a key number. */
    public void tile(String name, String value, String detail) {
        tiles.open("div").element("dt", name).element("dd", value);
        tiles.element("dd", detail, "class", "more").close().line();
    }

    /** Adds a command that the reader may run next. */
    public void command(String label, String command) {
        Section.command(commands, label, command);
    }

    /** Adds a heading for the next commands. */
    public void commandsFor(String heading) {
        commands.element("h3", heading);
    }

    /** Identifies the failure that this report shows, so that it can tell if a {@linkplain #failureLink link} was meant for another run. */
    void failure(String sha256) {
        findings.element(
                "p",
                "This run has replaced the failed run that your link refers to.",
                "id",
                "replaced",
                "data-failed",
                sha256,
                "hidden",
                "hidden");
    }

    /** Returns a link to the report of a failed run, given the SHA-256 of its scenario. */
    public static String failureLink(String report, String sha256) {
        return report + "#failed=" + sha256;
    }

    /** Returns the space for the chart on the first screen. */
    Markup mainChart() {
        return mainChart;
    }

    /** Adds the chart on the first screen, with its title. */
    public void mainChart(Plot plot) {
        Section.chart(mainChart, plot);
    }

    /** Starts one of the first sections, for the main table or a failure. */
    public Markup lead(String id, String heading) {
        return start(leading, id, heading);
    }

    /** Adds the main table. */
    public void lead(Table table) {
        lead(table.name(), table.title());
        table(table);
    }

    /** Starts a section. */
    public Markup section(String id, String heading) {
        return start(sections, id, heading);
    }

    /** Adds a section with a table. */
    public void section(Table table) {
        section(table.name(), table.title());
        table(table);
    }

    /** Starts a folded section at the end of the report. */
    public Markup folded(String id, String heading) {
        return start(details, id, heading);
    }

    private Markup start(List<Part> parts, String id, String heading) {
        current = new Markup();
        parts.add(new Part(id, heading, current));
        return current;
    }

    /** Returns the current section. Before the first section, this is the space below the headline. */
    public Markup markup() {
        return current;
    }

    /** Adds a paragraph. */
    public void paragraph(String text) {
        current.element("p", text).line();
    }

    /** Adds a paragraph that starts with a badge, such as the result of a threshold. */
    public void check(Verdict verdict, String text) {
        Verdicts.badge(current.open("p"), verdict, verdict.word());
        current.text(" " + text).close().line();
    }

    /** Adds a warning. */
    public void warning(String text) {
        current.open("p").element("span", "warning", "class", "badge");
        Section.prose(current, " " + text).close().line();
    }

    /** Adds a paragraph of small print. */
    public void note(String text) {
        Section.note(current, text);
    }

    /** Adds a bulleted list. */
    public void list(Stream<String> items) {
        current.open("ul");
        items.forEach(item -> Section.prose(current.open("li"), item).close());
        current.close().line();
    }

    /** Adds a chart with its title. */
    public void chart(Plot plot) {
        Section.chart(current, plot);
    }

    /** Adds two columns: a chart under its heading, which can be empty, and what an action writes. */
    void beside(String heading, Plot plot, Runnable right) {
        current.open("div", "class", "side-by-side").open("div");
        if (!heading.isEmpty()) {
            current.element("h3", heading);
        }
        Section.figure(current, width -> PlotFigure.of(plot, width), Section.HALF);
        current.close().open("div");
        right.run();
        current.close().close().line();
    }

    /** Adds the charts that have data, in two columns. */
    public void charts(List<Plot> plots) {
        current.open("div", "class", "side-by-side");
        for (Plot plot : plots.stream().filter(Plot::hasData).toList()) {
            Section.figure(
                    current.open("div").element("h3", plot.title()), width -> PlotFigure.of(plot, width), Section.HALF);
            current.close();
        }
        current.close().line();
    }

    /** Adds a table, without its title. */
    public void table(Table table) {
        HtmlTable.of(table).write(current);
    }

    /** Returns the report as an HTML document, which is also well-formed XML. */
    public String html() {
        String script = PageResources.plainScript();
        return body(script, PageResources.plainStyle())
                .script(script)
                .close()
                .close()
                .line()
                .toString();
    }

    /** Returns the document with its {@code body} still open. Its content security policy allows only one script. */
    Markup body(String script, String style) {
        byte[] hash =
                HexFormat.of().parseHex(Subject.hash(Markup.scriptText(script).getBytes(StandardCharsets.UTF_8)));
        String policy = "default-src 'none'; style-src 'unsafe-inline'; script-src 'sha256-"
                + Base64.getEncoder().encodeToString(hash) + "'";
        Markup page = Section.document(mark + title, policy, style);
        page.open("header", "id", "verdict", "class", "verdict" + tone);
        page.element("p", "Orrery · " + kind, "class", "kind");
        page.open("div", "class", "title").element("h1", title).append(badge).close();
        page.element("p", headline, "class", "headline").append(findings).append(mainChart);
        page.open("dl", "class", "tiles").append(tiles).close();
        List<Part> all = new ArrayList<>(leading);
        all.addAll(sections);
        if (!mainChart.toString().isEmpty()) {
            page.append(commands);
        } else if (!commands.toString().isEmpty()) {
            all.add(new Part("commands", "Commands", commands));
        }
        page.close().line();
        if (all.size() > 1) {
            page.open("nav", "id", "navigation", "aria-label", "Sections");
            all.forEach(part -> page.element("a", part.heading(), "href", "#" + part.id()));
            details.stream().limit(1).forEach(part -> page.element("a", "Details", "href", "#" + part.id()));
            page.close().line();
        }
        all.forEach(part -> write(page, part));
        for (Part part : details) {
            page.open("section", "id", part.id(), "class", "folded").open("details");
            page.open("summary").element("h2", part.heading()).close();
            page.append(part.content()).close().close().line();
        }
        return page.close().line();
    }

    private static void write(Markup page, Part part) {
        page.open("section", "id", part.id()).element("h2", part.heading()).line();
        page.append(part.content()).close().line();
    }

    /** Adds what follows the main table in most reports: the charts, the other tables, and the folded settings. */
    public void remainder(List<Plot> plots, Stream<Table> tables, List<String> settings) {
        if (!plots.isEmpty()) {
            section("charts", "Charts");
            plots.forEach(this::chart);
        }
        tables.forEach(this::section);
        folded("settings", "Settings");
        list(settings.stream());
    }
}
