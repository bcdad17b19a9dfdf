package dev.orrery.play.site;

import static dev.orrery.play.site.Html.escaped;

import dev.orrery.reports.figure.StyleSheet;
import dev.orrery.scenarios.play.PlaySite;
import dev.orrery.scenarios.version.Version;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;

/** The files of the site, except the workbench: the first page, the articles and the gallery in each language, and their scripts. */
public final class SitePacker {
    private static final String SOURCES = "play/sources/";

    private final Map<String, byte[]> files = new LinkedHashMap<>();

    /** The parts that are the same in all pages. */
    private final Map<String, String> common = new LinkedHashMap<>();

    private SitePacker() {}

    /** Writes the files, and the list of them that {@link PlaySite} reads, below a folder. */
    public static void pack(CompiledEngine engine, Path folder) throws IOException {
        SitePacker site = new SitePacker();
        site.addCommon(engine);
        for (Language language : Language.values()) {
            site.addPages(language);
        }
        Path target = Files.createDirectories(folder.resolve(PlaySite.FILES));
        for (Map.Entry<String, byte[]> file : site.files.entrySet()) {
            Files.write(target.resolve(file.getKey()), file.getValue());
        }
        Files.write(folder.resolve(PlaySite.LIST), site.files.keySet());
    }

    private void addCommon(CompiledEngine engine) {
        JsonNode parts = JsonNodeFactory.instance
                .arrayNode()
                .add(engine.workerScripts())
                .add(engine.module())
                .add(engine.addressForOldBrowsers());
        // A script, since a page that is opened from a file cannot fetch anything else.
        common.put("engine", add("engine.js", "\"use strict\";\nengine.load(..." + parts + ");\n"));
        common.put("script", add("site.js", Bundle.withoutComments(Bundle.scripts(SOURCES + "scripts.txt"))));
        common.put("policy", CompiledEngine.policy());
        common.put("style", StyleSheet.text() + Bundle.text(SOURCES + "site.css"));
        common.put("version", Version.current().stamp());
        for (String name : Article.names()) {
            files.put(name + ".png", Bundle.bytes(SOURCES + "previews/" + name + ".png"));
        }
    }

    private void addPages(Language language) {
        JsonNode words = language.select(Sources.yaml("words.yaml"));
        List<Article> articles = Article.names().stream()
                .map(name -> Article.read(name, language))
                .toList();
        for (Article article : articles) {
            List<Article> others =
                    articles.stream().filter(other -> !other.equals(article)).toList();
            addPage(article, words, heading(words, "moreArticles") + Catalogue.articles(others));
        }
        addPage(
                Article.read("index", language),
                words,
                heading(words, "articles")
                        + Catalogue.articles(articles)
                        + heading(words, "lessons")
                        + Catalogue.lessons());
        addPage(Article.read("gallery", language), words, Catalogue.gallery());
    }

    private static String heading(JsonNode words, String key) {
        return "<h2>" + escaped(words.required(key).asString()) + "</h2>\n";
    }

    private void addPage(Article article, JsonNode words, String lists) {
        Language language = article.language();
        Map<String, String> parts = new LinkedHashMap<>(common);
        for (String key : List.of("gallery", "workbench", "footer", "noscript", "print")) {
            parts.put(key, escaped(words.required(key).asString()));
        }
        parts.put("language", language.tag);
        parts.put("title", escaped(article.title()));
        parts.put("summary", escaped(article.summary()));
        parts.put(
                "preview",
                files.containsKey(article.name() + ".png")
                        ? article.name()
                        : Article.names().get(0));
        parts.put("home-file", language.file("index"));
        parts.put("gallery-file", language.file("gallery"));
        parts.put("translations", translations(article));
        parts.put("words", Html.data(words));
        parts.put("content", article.html() + lists);
        add(language.file(article.name()), Bundle.fill(SOURCES + "page.html", parts));
    }

    private static String translations(Article article) {
        return Stream.of(Language.values())
                .filter(other -> other != article.language())
                .map(other -> "<a href=\"" + other.file(article.name()) + "\" hreflang=\"" + other.tag + "\" lang=\""
                        + other.tag + "\">" + other.ownName + "</a>")
                .collect(Collectors.joining());
    }

    /** Adds a file, and returns its address. */
    private String add(String name, String content) {
        files.put(name, content.getBytes(StandardCharsets.UTF_8));
        return Bundle.address(name, content);
    }
}
