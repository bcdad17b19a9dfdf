package dev.orrery.scenarios.config;

import java.util.List;
import java.util.stream.Stream;

/**
 * A node of a structured file. The name of a list element is its index.
 *
 * @param value the scalar value; empty for a mapping, a list or null
 * @param line the line of the file on which the value starts
 * @param isBlock whether the value is a YAML block that keeps its line breaks
 */
record Tree(String name, String value, int line, boolean isBlock, List<Tree> children) {
    static final int MAX_DEPTH = 64;

    static Tree of(String name, int line, List<Tree> children) {
        return new Tree(name, "", line, false, children);
    }

    /** Returns the last child with a name, or an empty node. */
    Tree get(String child) {
        return children.stream()
                .filter(each -> each.name.equals(child))
                .reduce(of(child, line, List.of()), (first, last) -> last);
    }

    /** Returns this node and all nodes below it. */
    Stream<Tree> all() {
        return Stream.concat(Stream.of(this), children.stream().flatMap(Tree::all));
    }

    boolean isElement() {
        return name.matches("[0-9]+");
    }
}
