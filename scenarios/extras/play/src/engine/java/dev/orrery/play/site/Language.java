package dev.orrery.play.site;

import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** A language of the site. In the sources, each text is a mapping with a key for each language. */
enum Language {
    ENGLISH("en", "en", "English", ".html"),
    CHINESE("zh", "zh-Hans", "中文", ".zh.html");

    final String key;
    /** The value of HTML's attribute {@code lang}. */
    final String tag;

    final String ownName;
    private final String ending;

    Language(String key, String tag, String ownName, String ending) {
        this.key = key;
        this.tag = tag;
        this.ownName = ownName;
        this.ending = ending;
    }

    /** Returns the name of a page's file. */
    String file(String page) {
        return page + ending;
    }

    /**
     * Returns a source with the texts of this language only.
     *
     * @throws IllegalArgumentException if a text lacks a language, or has another key
     */
    JsonNode select(JsonNode source) {
        if (source.isArray()) {
            ArrayNode list = JsonNodeFactory.instance.arrayNode();
            source.forEach(element -> list.add(select(element)));
            return list;
        }
        if (!source.isObject()) {
            return source;
        }
        long texts = Stream.of(values()).filter(one -> source.has(one.key)).count();
        if (texts == 0) {
            ObjectNode mapping = JsonNodeFactory.instance.objectNode();
            source.properties().forEach(field -> mapping.set(field.getKey(), select(field.getValue())));
            return mapping;
        }
        if (texts != values().length || source.size() != texts) {
            throw new IllegalArgumentException(source + " must have the keys en and zh, and no others");
        }
        return source.get(key);
    }
}
