package dev.orrery.play.site;

import static dev.orrery.play.site.Html.escaped;

import java.util.List;
import java.util.Set;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * A page with sections of text and figures, in one language.
 *
 * @param name the name of its source, and of its file
 * @param source the content of its source, with the texts of the language
 */
record Article(String name, Language language, JsonNode source) {
    private static final Set<String> SECTION_KEYS = Set.of("name", "heading", "before", "figure", "claims", "after");

    static List<String> names() {
        return Bundle.text("play/sources/articles/index.txt").lines().toList();
    }

    static Article read(String name, Language language) {
        return new Article(name, language, language.select(Sources.yaml("articles/" + name + ".yaml")));
    }

    String title() {
        return source.required("title").asString();
    }

    String summary() {
        return source.required("summary").asString();
    }

    /**
     * Returns the title and all sections as HTML.
     *
     * @throws IllegalArgumentException if texts and claims do not match
     */
    String html() {
        StringBuilder html = new StringBuilder("<h1>" + escaped(title()) + "</h1>\n");
        source.required("sections").forEach(section -> html.append(html(section)));
        return html.toString();
    }

    private String html(JsonNode section) {
        String id = section.required("name").asString();
        if (!SECTION_KEYS.containsAll(section.propertyNames())) {
            throw new IllegalArgumentException("section " + id + " has an unknown key: " + section.propertyNames());
        }
        Prose prose = new Prose(id, section.path("claims"), language);
        String heading = section.has("heading")
                ? "<h2><a href=\"#" + id + "\">"
                        + escaped(section.get("heading").asString()) + "</a></h2>\n"
                : "";
        String html = "<section id=\"" + id + "\">\n" + heading
                + prose.html(section.path("before").asString(""))
                + (section.has("figure") ? figure(section) : "")
                + "<div class=\"explanation\">\n"
                + prose.html(section.path("after").asString("")) + "</div>\n</section>\n";
        if (!prose.unstated().isEmpty()) {
            throw new IllegalArgumentException(
                    "the text (" + language.key + ") of section " + id + " does not state " + prose.unstated());
        }
        return html;
    }

    private String figure(JsonNode section) {
        ObjectNode figure = (ObjectNode) section.get("figure").deepCopy();
        figure.set("name", section.get("name"));
        figure.put("article", name);
        figure.set("claims", section.required("claims"));
        if (figure.has("scenario") && section.equals(source.at("/sections/0"))) {
            figure.set("first", FirstRun.of(figure));
        }
        for (JsonNode row : figure.path("board")) {
            ((ObjectNode) row)
                    .put("scenario", Sources.bundled(row.required("bundled").asString()));
        }
        return Html.figure(figure);
    }
}
