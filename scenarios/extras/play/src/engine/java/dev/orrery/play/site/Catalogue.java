package dev.orrery.play.site;

import static dev.orrery.play.site.Html.escaped;

import dev.orrery.scenarios.library.Library;
import java.util.List;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;

/** The lists of the site as HTML: articles, lessons, and bundled scenarios. */
final class Catalogue {
    private Catalogue() {}

    static String articles(List<Article> articles) {
        return articles.stream()
                .map(article -> "<li><a href=\"" + article.language().file(article.name()) + "\"><img src=\""
                        + article.name() + ".png\" alt=\"\" loading=\"lazy\" width=\"1200\" height=\"630\"><b>"
                        + escaped(article.title()) + "</b> " + escaped(article.summary()) + "</a></li>\n")
                .collect(Collectors.joining("", "<ul class=\"articles\">\n", "</ul>\n"));
    }

    static String lessons() {
        return PagePacker.lessonNames().stream()
                .map(name -> "<li><a href=\"play.html?lesson=" + name + "\">" + name.replace('-', ' ') + "</a></li>\n")
                .collect(Collectors.joining("", "<ul class=\"lessons\" lang=\"en\">\n", "</ul>\n"));
    }

    /** Returns the bundled scenarios by topic, each with a figure. Studies are left out: they are not single runs. */
    static String gallery() {
        StringBuilder html = new StringBuilder();
        for (Library.Topic topic : Library.topics()) {
            String cards = topic.names().stream()
                    .filter(Library.namesForBrowser()::contains)
                    .map(Catalogue::card)
                    .collect(Collectors.joining());
            if (!cards.isEmpty()) {
                html.append("<details class=\"topic\"" + (html.isEmpty() ? " open" : "") + "><summary lang=\"en\">"
                        + escaped(topic.title()) + "</summary>\n" + cards + "</details>\n");
            }
        }
        return html.toString();
    }

    private static String card(String name) {
        String scenario = Sources.bundled(name);
        JsonNode figure = JsonNodeFactory.instance
                .objectNode()
                .put("article", "gallery")
                .put("name", name)
                .put("bundled", scenario)
                .set("views", JsonNodeFactory.instance.arrayNode().add("overview"));
        String description = Sources.YAML.readTree(scenario).path("description").asString("");
        return "<section id=\"" + name + "\"><h2 lang=\"en\"><a href=\"#" + name + "\">" + name
                + "</a></h2><p lang=\"en\">" + escaped(description) + "</p>" + Html.figure(figure) + "</section>\n";
    }
}
