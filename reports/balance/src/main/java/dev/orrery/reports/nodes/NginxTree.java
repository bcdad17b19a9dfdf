package dev.orrery.reports.nodes;

import dev.orrery.reports.input.NginxTokens;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A directive of an nginx configuration, with the directives in its block. The root stands for the file. */
final class NginxTree {
    private static final int MAX_DEPTH = 100;

    final String name;
    final Line line;
    final List<NginxTree> children = new ArrayList<>();

    /** The delimiter after the directive's words; empty at the end of the file. */
    final String delimiter;

    /** Whether the directive's block still lacks its closing brace. */
    boolean isOpen;

    private final @Nullable NginxTree parent;

    private NginxTree(Line line, String delimiter, @Nullable NginxTree parent) {
        this.name = line.word(0);
        this.line = line;
        this.delimiter = delimiter;
        this.isOpen = isBlock();
        this.parent = parent;
    }

    static NginxTree of(String file) {
        String text = file.replaceAll("\r\n?", "\n");
        NginxTree root = new NginxTree(new Line(1, ""), "", null);
        NginxTree block = root;
        List<String> words = new ArrayList<>();
        int number = 1;
        int counted = 0;
        for (MatchResult token : NginxTokens.of(text)) {
            while (words.isEmpty() && counted < token.start()) {
                number += text.charAt(counted++) == '\n' ? 1 : 0;
            }
            if (List.of(";", "{", "}").contains(token.group())) {
                block = block.add(new Line(number, String.join(" ", words)), token.group());
                words.clear();
            } else {
                words.add(token.group().replace('\n', ' '));
            }
        }
        block.add(new Line(number, String.join(" ", words)), "");
        return root;
    }

    /** Adds a directive to this block, and returns the block that the next directive belongs to. */
    private NginxTree add(Line words, String end) {
        NginxTree directive = new NginxTree(words, end, this);
        if (directive.isBlock() && outwards().count() > MAX_DEPTH) {
            throw words.error("blocks are nested more than " + MAX_DEPTH + " deep. Is a '}' missing?");
        }
        if (directive.isBlock() || !words.text().isEmpty()) {
            children.add(directive);
        }
        if (end.equals("}") && parent != null) {
            isOpen = false;
            return parent;
        }
        return directive.isBlock() ? directive : this;
    }

    boolean isBlock() {
        return delimiter.equals("{");
    }

    /** Returns all directives inside this block, in the order of the file. */
    Stream<NginxTree> descendants() {
        return children.stream().flatMap(child -> Stream.concat(Stream.of(child), child.descendants()));
    }

    /** Returns this directive, and the blocks around it up to the root. */
    Stream<NginxTree> outwards() {
        return Stream.iterate(this, each -> each != null, each -> each.parent);
    }

    /** Returns the server block that this directive is or belongs to; empty outside of such a block. */
    Optional<NginxTree> server() {
        return outwards()
                .filter(each -> each.name.equals("server") && !each.children.isEmpty())
                .findFirst();
    }

    /** Returns the directives with a name that are directly in this block. */
    List<NginxTree> named(String wanted) {
        return children.stream().filter(child -> child.name.equals(wanted)).toList();
    }

    /** Returns the innermost setting that applies here. */
    Optional<Line> inherited(String setting) {
        return outwards()
                .flatMap(block -> block.named(setting).stream())
                .findFirst()
                .map(found -> found.line);
    }

    /** Returns whether this is a directive such as {@code proxy_pass}. */
    boolean isPass() {
        return name.matches("(proxy|fastcgi|uwsgi|scgi|grpc|memcached)_pass");
    }
}
