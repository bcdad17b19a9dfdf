package dev.orrery.reports.balance;

import dev.orrery.algorithms.hashing.Placement;
import dev.orrery.reports.nodes.NodeGroup;
import dev.orrery.reports.text.Format;
import dev.orrery.scenarios.log.LogField;
import dev.orrery.scenarios.log.LoggedRequest;
import dev.orrery.scenarios.log.RequestReader;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** A filter for the logged requests of one upstream or backend. It also compares the logged servers with the predicted servers. */
public final class BackendFilter {
    private static final int MAX_COMPARED = 100_000;
    private static final double MIN_AGREEMENT = 0.99;

    private final NodeGroup group;
    private final Set<String> servers;
    private final @Nullable Placement placement;
    private final boolean keepsAll;
    private long kept;
    private long skipped;
    private long unknown;
    private long compared;
    private long predicted;
    private boolean isBlind;

    /**
     * Creates a filter for one pass over a log.
     *
     * @param placement the placement that the balancer uses, or null if the key alone does not decide the server
     * @param keepsAll whether to accept every request, because an earlier pass {@linkplain #rejectedAll found none}
     */
    public BackendFilter(NodeGroup group, @Nullable Placement placement, boolean keepsAll) {
        this.group = group;
        this.placement = placement;
        this.keepsAll = keepsAll;
        servers = group.rules().backends().stream()
                .map(backend -> backend.server().name())
                .collect(Collectors.toSet());
    }

    boolean accepts(LoggedRequest request, String key, RequestReader log) {
        if (keepsAll || servers.isEmpty()) {
            return true;
        }
        String server = request.server();
        boolean hasPool = log.has(LogField.POOL) && !group.name().isEmpty();
        if ((log.has(LogField.SERVER) && server.isEmpty())
                || (hasPool ? !request.pool().equals(group.name()) : group.isForeign(server))) {
            skipped++;
            return false;
        }
        kept++;
        isBlind = !hasPool && server.isEmpty();
        if (!servers.contains(server)) {
            unknown += hasPool || isBlind ? 0 : 1;
        } else if (placement != null && !key.isEmpty() && compared < MAX_COMPARED) {
            compared++;
            long hash = placement.hash(key.getBytes(StandardCharsets.ISO_8859_1));
            predicted += placement.owner(hash).name().equals(server) ? 1 : 0;
        }
        return true;
    }

    /** Returns whether the log has requests, but only for other servers. */
    public boolean rejectedAll() {
        return skipped > 0 && kept == 0;
    }

    List<String> notes() {
        List<String> notes = new ArrayList<>();
        if (skipped > 0) {
            notes.add("skipped " + Format.count(skipped, "request") + " that did not go to " + group.title());
        }
        if (compared > 0 && predicted >= MIN_AGREEMENT * compared) {
            notes.add(agreement());
        }
        return notes;
    }

    List<String> warnings() {
        List<String> warnings = new ArrayList<>();
        if (keepsAll) {
            warnings.add(
                    "no request went to " + group.title() + ", so the result shows what it would do with all requests");
        }
        if (isBlind && group.sharesLog()) {
            warnings.add("all requests were counted, although the configuration does not send them all to "
                    + group.title() + ". Filter the log, or add the server to its format ($upstream_addr in nginx)");
        }
        if (unknown > 0) {
            warnings.add("counted " + Format.count(unknown, "request")
                    + " for addresses that the configuration does not list."
                    + " If they belong to another upstream, filter the log");
        }
        if (predicted < MIN_AGREEMENT * compared) {
            warnings.add(agreement() + ". Look for a rewrite, a server that was down, or a changed configuration");
        }
        return warnings;
    }

    private String agreement() {
        return "the predicted server is the logged server for " + Format.count(predicted) + " of "
                + Format.count(compared, "request");
    }
}
