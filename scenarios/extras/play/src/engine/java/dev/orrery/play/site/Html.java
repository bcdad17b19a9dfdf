package dev.orrery.play.site;

import tools.jackson.databind.JsonNode;

/** Texts and data as parts of a page. */
final class Html {
    private Html() {}

    static String escaped(String text) {
        return text.replace("&", "&amp;").replace("<", "&lt;").replace("\"", "&quot;");
    }

    /** Returns JSON that cannot end the element that it is in. */
    static String data(JsonNode json) {
        return json.toString().replace("<", "\\u003c");
    }

    static String figure(JsonNode figure) {
        return "<orrery-figure><script type=\"application/json\">" + data(figure) + "</script></orrery-figure>\n";
    }
}
