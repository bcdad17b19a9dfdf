package dev.orrery.scenarios.language;

import dev.orrery.reports.input.NotTextException;
import dev.orrery.reports.input.TextDecoder;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Reads a file into a tree of nodes with their places, and reports all YAML that the language does not allow. There are
 * three steps: decoding, the check of characters ({@link CharacterCheck}), and parsing ({@link YamlTree}). A step is
 * skipped if the one before it failed.
 */
public final class YamlReader {

    /** The maximum size of a file in bytes: 1 MiB. */
    public static final int MAX_BYTES = 1 << 20;

    private YamlReader() {}

    /**
     * The result of reading a file.
     *
     * @param source the text, for excerpts in reports
     * @param root the tree, in which invalid parts are kept as far as possible; null if the file could not be parsed
     * @param problems the problems, sorted by place; if there are none, the root is not null
     */
    public record Reading(SourceText source, @Nullable YamlNode root, List<Problem> problems) {
        public Reading {
            problems = List.copyOf(problems);
        }
    }

    /**
     * Reads a file's content.
     *
     * @param name the name of the file in reports
     */
    public static Reading read(String name, byte[] bytes) {
        Problems problems = new Problems(name);
        if (bytes.length > MAX_BYTES) {
            problems.add(ProblemCode.TOO_LARGE, 1, 1, 1, "the file is larger than 1 MiB");
            return new Reading(new SourceText(name, List.of()), null, problems.sorted());
        }
        String text = TextDecoder.decodeLeniently(bytes);
        SourceText source = SourceText.of(name, text);
        YamlNode root = null;
        if (isText(bytes, problems) && CharacterCheck.structureIsReadable(source, problems)) {
            root = YamlTree.read(source, CharacterCheck.withoutSeparatingTabs(text), problems);
        }
        return new Reading(source, root, problems.sorted());
    }

    /** Reads a file's content, and sets some of its values. */
    public static Reading read(String name, byte[] bytes, Overrides overrides) {
        Reading file = read(name, bytes);
        if (file.root() == null) {
            return file;
        }
        Problems problems = new Problems(name);
        YamlNode root = overrides.applyTo(file.root(), file.source(), problems);
        List<Problem> all = new ArrayList<>(file.problems());
        all.addAll(problems.sorted());
        return new Reading(file.source(), root, all);
    }

    /**
     * Reads a text that is part of the program, or that was read before.
     *
     * @throws IllegalArgumentException if the text has any problem
     */
    public static YamlNode parse(String text) {
        Problems problems = new Problems(text);
        YamlNode root = YamlTree.read(SourceText.of(text, text), CharacterCheck.withoutSeparatingTabs(text), problems);
        if (root == null || !problems.sorted().isEmpty()) {
            throw new IllegalArgumentException("'" + text + "' is not YAML: " + problems.sorted());
        }
        return root;
    }

    private static boolean isText(byte[] bytes, Problems problems) {
        try {
            TextDecoder.decode(bytes);
            return true;
        } catch (NotTextException invalid) {
            problems.add(ProblemCode.NOT_TEXT, invalid.line(), invalid.column(), 1, invalid.problem());
            return false;
        }
    }
}
