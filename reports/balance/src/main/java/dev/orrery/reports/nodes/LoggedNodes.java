package dev.orrery.reports.nodes;

import dev.orrery.algorithms.hashing.Member;
import dev.orrery.algorithms.hashing.Members;
import dev.orrery.algorithms.hashing.Server;
import dev.orrery.reports.input.TextStream;
import dev.orrery.reports.log.LogDetector;
import dev.orrery.reports.log.LogOptions;
import dev.orrery.reports.log.LoggedRequest;
import dev.orrery.reports.log.RequestReader;
import dev.orrery.sim.history.ControlCharacters;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** A reader that takes the servers from an access log. Their weights and their policy are unknown. */
public final class LoggedNodes {
    private LoggedNodes() {}

    /**
     * Reads the servers of one backend, and gives them equal weights.
     *
     * @param wanted the backend that the user chose, or null
     * @throws IllegalArgumentException if the file names no servers, or the choice of the backend is unclear
     */
    public static NodeGroup read(InputStream file, LogOptions options, @Nullable String wanted) throws IOException {
        SortedMap<String, SortedSet<String>> backends = serversByBackend(TextStream.open(file), options);
        if (backends.isEmpty()) {
            throw new IllegalArgumentException("found no server in this file. Add --nodes"
                    + " with your configuration or a list such as a,b,c, or log the server ($upstream_addr in nginx)."
                    + " For a custom log format, add --log-format");
        }
        String name = wanted == null ? backends.firstKey() : wanted;
        SortedSet<String> servers = backends.get(name);
        if (servers == null || (wanted == null && backends.size() > 1)) {
            throw new IllegalArgumentException(
                    backends.lastKey().isEmpty()
                            ? "this log does not name its backends: omit --backend, or add --nodes with your configuration"
                            : "choose the servers with --backend NAME. This log has "
                                    + String.join(", ", backends.keySet()));
        }
        NodeGroup group = new NodeGroup(null, name.isEmpty() ? "the logged pool" : "the logged backend", name);
        group.listed =
                Members.named(servers.stream().map(ControlCharacters::escape).toArray(String[]::new));
        for (Member node : group.listed) {
            group.rules.backends.add(new ProxyRules.Backend(new Server(node.name(), 1, true), List.of()));
        }
        group.unhashed = "an unknown policy";
        group.remarks.add("assumed equal weights and no idle server");
        return group;
    }

    /** Returns the servers of each backend. The backend's name is empty if the log lacks it. */
    private static SortedMap<String, SortedSet<String>> serversByBackend(TextStream input, LogOptions options)
            throws IOException {
        SortedMap<String, SortedSet<String>> backends = new TreeMap<>();
        if (options.format() == null && !LogDetector.isTextOrJsonLog(input, options)) {
            return backends;
        }
        RequestReader log = RequestReader.open(input, options);
        for (LoggedRequest request = log.next(); request != null; request = log.next()) {
            if (!request.server().isEmpty()) {
                backends.computeIfAbsent(request.pool(), _ -> new TreeSet<>()).add(request.server());
            }
        }
        return backends;
    }
}
