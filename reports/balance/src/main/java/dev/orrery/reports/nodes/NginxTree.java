package dev.orrery.reports.nodes;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A directive of an nginx configuration, with the directives in its block. The root stands for the file. */
final class NginxTree {
    private static final int MAX_DEPTH = 100;

    final String name;
    final Line line;
    final List<NginxTree> children = new ArrayList<>();
    private final @Nullable NginxTree parent;

    private NginxTree(String name, Line line, @Nullable NginxTree parent) {
        this.name = name;
        this.line = line;
        this.parent = parent;
    }

    static NginxTree of(List<Line> tokens) {
        NginxTree root = new NginxTree("", new Line(1, ""), null);
        NginxTree block = root;
        int start = 0;
        for (int end = 0; end < tokens.size(); end++) {
            String token = tokens.get(end).text();
            if (token.equals("}")) {
                block = block.parent == null ? root : block.parent;
                start = end + 1;
            } else if (token.equals(";") || token.equals("{")) {
                String text =
                        tokens.subList(start, end).stream().map(Line::text).collect(Collectors.joining(" "));
                Line first = tokens.get(start);
                NginxTree directive = new NginxTree(first.text(), new Line(first.number(), text), block);
                block.children.add(directive);
                if (token.equals("{") && block.outwards().count() > MAX_DEPTH) {
                    throw first.error("blocks are nested more than " + MAX_DEPTH + " deep. Is a '}' missing?");
                }
                block = token.equals("{") ? directive : block;
                start = end + 1;
            }
        }
        return root;
    }

    /** Returns all directives inside this block, in the order of the file. */
    Stream<NginxTree> descendants() {
        return children.stream().flatMap(child -> Stream.concat(Stream.of(child), child.descendants()));
    }

    /** Returns this directive, and the blocks around it up to the root. */
    private Stream<NginxTree> outwards() {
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
