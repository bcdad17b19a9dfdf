package dev.orrery.scenarios.config;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.api.lowlevel.Compose;
import org.snakeyaml.engine.v2.common.ScalarStyle;
import org.snakeyaml.engine.v2.exceptions.Mark;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.NodeTuple;
import org.snakeyaml.engine.v2.nodes.ScalarNode;
import org.snakeyaml.engine.v2.nodes.SequenceNode;

/** The parser for YAML. Unlike a scenario, a configuration file may have several documents, anchors, merge keys and tags. */
final class YamlSyntax {
    private static final int MAX_NODES = 200_000;
    private static final String TOO_COMPLEX =
            "the YAML is nested too deeply or has too many values; specify a file with only the product's configuration";

    private final Source source;
    private int nodes;

    private YamlSyntax(Source source) {
        this.source = source;
    }

    /** Returns the documents. */
    static List<Tree> parse(Source source) {
        LoadSettings settings =
                LoadSettings.builder().setMaxAliasesForCollections(MAX_NODES).build();
        // The products' parsers accept a tab before a value or a comment, but this parser does not.
        String text = source.text().replaceAll("(?<=\\S)[ \\t]*\\t", " ").replaceAll("(?m)^[ \\t]+$", "");
        YamlSyntax syntax = new YamlSyntax(source);
        List<Tree> documents = new ArrayList<>();
        try {
            new Compose(settings).composeAllFromString(text).forEach(root -> documents.add(syntax.tree("", root, 0)));
        } catch (YamlEngineException invalid) {
            int line = invalid instanceof MarkedYamlEngineException marked
                    ? marked.getProblemMark().map(Mark::getLine).orElse(0)
                    : 0;
            throw source.error(
                    line,
                    "invalid YAML; indent with spaces, and check the colons and quotes here and in the line above");
        } catch (StackOverflowError tooDeep) {
            throw source.error(0, TOO_COMPLEX);
        }
        return documents;
    }

    private Tree tree(String name, Node node, int depth) {
        int index = node.getStartMark().map(Mark::getLine).orElse(0);
        if (++nodes > MAX_NODES || depth > Tree.MAX_DEPTH) {
            throw source.error(index, TOO_COMPLEX);
        }
        List<Tree> children = new ArrayList<>();
        switch (node) {
            case ScalarNode scalar -> {
                if (!scalar.isPlain() || !scalar.getValue().matches("|~|null|Null|NULL")) {
                    boolean isBlock = scalar.getScalarStyle() == ScalarStyle.LITERAL;
                    String value = scalar.getValue().isEmpty() ? LineSyntax.EMPTY : scalar.getValue();
                    return new Tree(name, value, source.line(isBlock ? index + 1 : index), isBlock, children);
                }
            }
            case SequenceNode list ->
                list.getValue().forEach(item -> children.add(tree(String.valueOf(children.size()), item, depth + 1)));
            case MappingNode mapping -> {
                for (NodeTuple entry : mapping.getValue()) {
                    String key = entry.getKeyNode() instanceof ScalarNode scalar ? scalar.getValue() : "";
                    children.add(tree(key, entry.getValueNode(), depth + 1));
                }
            }
            default -> {}
        }
        return Tree.of(name, source.line(index), merged(children));
    }

    /** Replaces each merge key with the entries that the mapping does not define itself. */
    private static List<Tree> merged(List<Tree> entries) {
        List<Tree> all = new ArrayList<>(entries);
        all.removeIf(entry -> entry.name().equals("<<"));
        Set<String> names = new HashSet<>(all.stream().map(Tree::name).toList());
        entries.stream()
                .filter(entry -> entry.name().equals("<<"))
                .flatMap(merge -> merge.children().stream())
                .flatMap(each -> (each.isElement() ? each.children() : List.of(each)).stream())
                .filter(each -> names.add(each.name()))
                .forEach(all::add);
        return all;
    }
}
