package dev.orrery.scenarios.placement;

import dev.orrery.algorithms.hashing.Algorithm;
import dev.orrery.algorithms.hashing.NamedAlgorithm;
import dev.orrery.reports.input.TextDecoder;
import dev.orrery.reports.input.UnreadableFileException;
import dev.orrery.reports.log.LogOptions;
import dev.orrery.reports.nodes.LoggedNodes;
import dev.orrery.reports.nodes.NodeFile;
import dev.orrery.reports.nodes.NodeFileException;
import dev.orrery.reports.nodes.NodeGroup;
import dev.orrery.reports.nodes.PlainList;
import dev.orrery.reports.text.TextFile;
import dev.orrery.scenarios.output.FolderException;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Reads the value of {@code --nodes} or {@code --then}: a list of nodes, a number of nodes, or a file. */
public final class NodeList {
    private static final String FILE = "@";
    private static final int MAX_MEGABYTES = 32;

    /** A comment. It may be in any encoding, since the load balancers do not read it either. */
    private static final Pattern COMMENT = Pattern.compile("(?<![^\\s;])#[^\r\n]*");

    private NodeList() {}

    /**
     * Reads the nodes and their settings.
     *
     * @param algorithm the algorithm, if it is already known
     * @param upstream the value of {@code --upstream}
     * @param preferred the upstream to select if the file has it and the option is absent
     * @throws IllegalArgumentException if a node in the option is invalid
     * @throws UnreadableFileException if a line of the file is invalid
     */
    public static NodeGroup read(
            String text, @Nullable NamedAlgorithm algorithm, @Nullable String upstream, String preferred)
            throws FolderException, UnreadableFileException {
        String name = fileName(text);
        if (name == null) {
            return PlainList.inline(text, algorithm == Algorithm.KAFKA, algorithm == Algorithm.TWEMPROXY);
        }
        String content = content(name);
        try {
            return NodeFile.read(content, upstream, preferred);
        } catch (NodeFileException invalid) {
            throw new UnreadableFileException(name, content, invalid.line(), 1, String.valueOf(invalid.getMessage()));
        } catch (IllegalArgumentException invalid) {
            throw new IllegalArgumentException(name + ": " + invalid.getMessage(), invalid);
        }
    }

    /** Returns the name of the file, or else the name of the option, to start a message with. */
    static String origin(String option, String text) {
        return Objects.requireNonNullElse(fileName(text), option);
    }

    /** Returns the file that a value names, or null if it is a list or a count. A mistyped file name must not become a node. */
    private static @Nullable String fileName(String text) {
        if (text.startsWith(FILE)) {
            return text.substring(1);
        }
        boolean exists = !text.contains(",") && !PlainList.isCount(text) && new File(text).isFile();
        return exists || text.matches("[^,=]+\\.(txt|conf|cfg|ya?ml|csv|list)") ? text : null;
    }

    /** Reads the servers that a log names. The log is read again for its requests, so it cannot be a pipe. */
    static NodeGroup logged(KeyFile log, LogOptions options, @Nullable String backend)
            throws FolderException, UnreadableFileException {
        Path path = log.path();
        if (path == null || (Files.exists(path) && !Files.isRegularFile(path) && !Files.isDirectory(path))) {
            throw new IllegalArgumentException(
                    "the servers cannot be taken from a pipe: add --nodes, or save the log to a file");
        }
        try (InputStream in = log.open()) {
            return LoggedNodes.read(in, options, backend);
        } catch (IOException failed) {
            throw log.unreadable(failed);
        } catch (IllegalArgumentException invalid) {
            throw new IllegalArgumentException(log.name() + ": " + invalid.getMessage(), invalid);
        }
    }

    private static String content(String name) throws FolderException {
        try (InputStream in = Files.newInputStream(Path.of(name))) {
            byte[] bytes = TextFile.bytes(in, MAX_MEGABYTES << 20);
            if (bytes.length > MAX_MEGABYTES << 20) {
                throw new IllegalArgumentException(name + " is larger than " + MAX_MEGABYTES
                        + " MB, the limit for a node file. Did you mean --keys?");
            }
            return TextDecoder.decode(bytes, COMMENT);
        } catch (IOException failed) {
            throw FolderException.of("read", Path.of(name), failed);
        }
    }
}
