package dev.orrery.reports.text;

import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Writes HTML and SVG as well-formed XML, which any XML parser can check.
 *
 * <p>Text is escaped, so a scenario named {@code </script>} does no harm. Only elements, styles and scripts of this program are
 * written as they are. Characters that XML does not allow are replaced by U+FFFD.
 *
 * <pre>{@code
 * new Markup().open("p", "class", "note").text("1 < 2").close();
 * }</pre>
 */
public final class Markup {
    private final StringBuilder out = new StringBuilder();
    private final Deque<String> open = new ArrayDeque<>();

    /** Writes the document type declaration of HTML; must be called first. */
    public Markup documentType() {
        out.append("<!DOCTYPE html>\n");
        return this;
    }

    /**
     * Begins an element.
     *
     * @param attributes names and values in turn; an attribute whose value is empty is left out
     */
    public Markup open(String name, String... attributes) {
        tag(name, attributes);
        out.append('>');
        open.push(name);
        return this;
    }

    /** Ends the innermost open element; throws a {@link java.util.NoSuchElementException} if there is none. */
    public Markup close() {
        out.append("</").append(open.pop()).append('>');
        return this;
    }

    /** Writes an element without content, such as {@code rect}. */
    public Markup empty(String name, String... attributes) {
        tag(name, attributes);
        out.append("/>");
        return this;
    }

    /** Writes an element that contains only text. */
    public Markup element(String name, String text, String... attributes) {
        return open(name, attributes).text(text).close();
    }

    /** Writes text. */
    public Markup text(String text) {
        escape(text);
        return this;
    }

    /** Writes a line break, to keep the source readable. */
    public Markup line() {
        out.append('\n');
        return this;
    }

    /** Writes a style sheet of this program. */
    public Markup style(String css) {
        if (css.indexOf('<') >= 0 || css.indexOf('&') >= 0) {
            throw new IllegalArgumentException("a style sheet must not contain < or &");
        }
        out.append("<style>\n").append(css).append("</style>\n");
        return this;
    }

    /** Writes a script of this program, as a CDATA section whose marks are comments to the browser. */
    public Markup script(String javaScript) {
        if (javaScript.contains("]]>") || javaScript.contains("</script") || javaScript.contains("<!--")) {
            throw new IllegalArgumentException("a script must not contain ]]>, </script or <!--");
        }
        out.append("<script>").append(scriptText(javaScript)).append("</script>\n");
        return this;
    }

    /** Returns the content of the element that {@link #script} writes, of which a content security policy needs the hash. */
    public static String scriptText(String javaScript) {
        return "/*<![CDATA[*/\n" + javaScript + "/*]]>*/";
    }

    /**
     * Writes data for scripts.
     *
     * @param attributes names and values in turn
     * @param text without {@code <} and {@code &}
     */
    public Markup data(String type, String text, String... attributes) {
        if (text.indexOf('<') >= 0 || text.indexOf('&') >= 0) {
            throw new IllegalArgumentException("data must not contain < or &");
        }
        out.append("<script type=\"").append(type).append('"');
        attributes(attributes);
        out.append('>').append(text).append("</script>\n");
        return this;
    }

    /** Writes elements of this program without escaping. */
    public Markup raw(String elements) {
        out.append(elements);
        return this;
    }

    /** Returns and removes the text written so far, so that a long page can be written in parts. */
    public String take() {
        String text = out.toString();
        out.setLength(0);
        return text;
    }

    /** Appends other markup; throws an {@link IllegalStateException} if it has open elements. */
    public Markup append(Markup other) {
        out.append(other);
        return this;
    }

    /** Returns the text that {@link #text} has escaped. */
    public static String unescape(String escaped) {
        return escaped.replace("&lt;", "<")
                .replace("&gt;", ">")
                .replace("&quot;", "\"")
                .replace("&#39;", "'")
                .replace("&amp;", "&");
    }

    /** Formats a coordinate with at most two decimals. */
    public static String number(double value) {
        long hundredths = Math.round(value * 100);
        StringBuilder text = new StringBuilder();
        if (hundredths < 0) {
            text.append('-');
            hundredths = -hundredths;
        }
        text.append(hundredths / 100);
        long rest = hundredths % 100;
        if (rest != 0) {
            text.append('.').append(rest / 10);
            if (rest % 10 != 0) {
                text.append(rest % 10);
            }
        }
        return text.toString();
    }

    /** Returns the text; throws an {@link IllegalStateException} if an element is still open. */
    @Override
    public String toString() {
        if (!open.isEmpty()) {
            throw new IllegalStateException("<" + open.peek() + "> is still open");
        }
        return out.toString();
    }

    private void tag(String name, String... attributes) {
        out.append('<').append(name);
        attributes(attributes);
    }

    private void attributes(String... attributes) {
        for (int i = 0; i < attributes.length; i += 2) {
            if (!attributes[i + 1].isEmpty()) {
                out.append(' ').append(attributes[i]).append("=\"");
                escape(attributes[i + 1]);
                out.append('"');
            }
        }
    }

    private void escape(String text) {
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            switch (c) {
                case '<' -> out.append("&lt;");
                case '>' -> out.append("&gt;");
                case '&' -> out.append("&amp;");
                case '"' -> out.append("&quot;");
                case '\'' -> out.append("&#39;");
                default -> {
                    if (Character.isSurrogate(c)) {
                        boolean pair = Character.isHighSurrogate(c)
                                && i + 1 < text.length()
                                && Character.isLowSurrogate(text.charAt(i + 1));
                        if (pair) {
                            out.append(c).append(text.charAt(++i));
                        } else {
                            out.append('\uFFFD');
                        }
                    } else {
                        out.append(isOfXml(c) ? c : '\uFFFD');
                    }
                }
            }
        }
    }

    private static boolean isOfXml(char c) {
        return c >= ' ' ? c < '\uFFFE' && !(c >= 0x7F && c <= 0x9F) : c == '\n' || c == '\t' || c == '\r';
    }
}
