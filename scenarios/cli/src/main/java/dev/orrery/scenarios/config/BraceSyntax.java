package dev.orrery.scenarios.config;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The parser for formats that nest with braces: JSON, HCL, HOCON and mongosh. It skips words around the objects, such as a prompt. */
final class BraceSyntax {
    private static final Pattern TOKEN = Pattern.compile("(?<comment>(?:#|//).*|/\\*(?s:.*?)(?:\\*/|\\z))"
            + "|\"(?:[^\"\\\\\\n]++|\\\\.)*+\"|'[^'\\n]*+'|`[^`]*+`"
            + "|(?:Number)?(?:Long|Int|Int32|Double)\\(['\"]?(?<number>-?[0-9.]+)['\"]?\\)"
            + "|(?:\\$\\{[^$}\\n]*+}|[^\\s{}\\[\\](),;:=\"'#])++|\\S");

    private record Token(String text, int index) {
        boolean isOneOf(String signs) {
            return text.length() == 1 && signs.contains(text);
        }

        String unquoted() {
            return text.length() > 1 && "\"'`".indexOf(text.charAt(0)) >= 0
                    ? text.substring(1, text.length() - 1).replace("\\n", "\n").replace("\\\"", "\"")
                    : text;
        }
    }

    private final Source source;
    private final List<Token> tokens = new ArrayList<>();
    private int next;

    private BraceSyntax(Source source, int start) {
        this.source = source;
        String text = source.text();
        Matcher token = TOKEN.matcher(text).region(start, text.length());
        int index = 0;
        int counted = 0;
        while (token.find()) {
            for (; counted < token.start(); counted++) {
                index += text.charAt(counted) == '\n' ? 1 : 0;
            }
            if (token.group("comment") == null) {
                tokens.add(new Token(token.group("number") == null ? token.group() : token.group("number"), index));
            }
        }
    }

    /** Returns the entries of all objects in a text. */
    static Tree parse(Source source) {
        BraceSyntax syntax = new BraceSyntax(source, 0);
        List<Tree> entries = syntax.entries(0);
        if (syntax.next < syntax.tokens.size()) {
            throw source.error(syntax.peek().index(), "this brace closes nothing; remove it, or add the opening brace");
        }
        return Tree.of("", source.firstLine(), entries);
    }

    /** Returns the object that starts at an offset of the text. */
    static Tree object(Source source, int start) {
        return new BraceSyntax(source, start).value("", 0);
    }

    private Token peek() {
        return next < tokens.size() ? tokens.get(next) : new Token("", -1);
    }

    private List<Tree> entries(int depth) {
        List<Tree> entries = new ArrayList<>();
        while (next < tokens.size() && !peek().isOneOf("}")) {
            if (peek().isOneOf("{")) {
                entries.addAll(value("", depth).children());
                continue;
            }
            Token key = tokens.get(next++);
            if (key.isOneOf(",;()[]:=")) {
                continue;
            }
            if (peek().isOneOf(":=")) {
                next++;
                entries.add(value(key.unquoted(), depth));
            } else if (peek().isOneOf("{")
                    && peek().index() == key.index()
                    && !key.text().endsWith(">")) {
                entries.add(value(key.unquoted(), depth));
            } else {
                entries.add(new Tree("", key.unquoted(), source.line(key.index()), false, List.of()));
            }
        }
        return entries;
    }

    private Tree value(String name, int depth) {
        Token first = peek();
        int line = source.line(first.index());
        if (depth > Tree.MAX_DEPTH) {
            throw source.error(first.index(), "the brackets are nested too deeply; check that they are closed");
        }
        if (!first.isOneOf("{[")) {
            // All words up to a separator belong to the value, so that 5 * 1000 is not read as 5.
            List<String> words = new ArrayList<>();
            while (next < tokens.size()
                    && peek().index() == first.index()
                    && !peek().isOneOf(",;{}[]")
                    && !startsEntry(words)) {
                words.add(tokens.get(next++).unquoted());
            }
            String value = String.join(" ", words);
            return new Tree(name, value.equals("null") ? "" : value, line, false, List.of());
        }
        next++;
        List<Tree> children = first.isOneOf("{") ? entries(depth + 1) : elements(depth + 1);
        if (!peek().isOneOf(first.isOneOf("{") ? "}" : "]")) {
            throw source.error(first.index(), "the bracket in this line is not closed; add the closing bracket");
        }
        next++;
        // Extended JSON wraps numbers, as in {"$numberLong": "5000"}.
        return children.size() == 1 && children.get(0).name().startsWith("$number")
                ? new Tree(name, children.get(0).value(), line, false, List.of())
                : Tree.of(name, line, children);
    }

    private boolean startsEntry(List<String> words) {
        return !words.isEmpty()
                && next + 1 < tokens.size()
                && tokens.get(next + 1).isOneOf("=");
    }

    private List<Tree> elements(int depth) {
        List<Tree> elements = new ArrayList<>();
        while (next < tokens.size() && !peek().isOneOf("]}")) {
            if (peek().isOneOf(",;")) {
                next++;
            } else {
                elements.add(value(String.valueOf(elements.size()), depth));
            }
        }
        return elements;
    }
}
