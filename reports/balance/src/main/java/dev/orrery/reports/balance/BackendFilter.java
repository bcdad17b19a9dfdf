package dev.orrery.reports.balance;

import static dev.orrery.reports.balance.LoggedServers.MIN_AGREEMENT;

import dev.orrery.algorithms.hashing.Placement;
import dev.orrery.reports.input.Anomalies;
import dev.orrery.reports.log.LogField;
import dev.orrery.reports.log.LoggedRequest;
import dev.orrery.reports.log.Memo;
import dev.orrery.reports.log.RequestKind;
import dev.orrery.reports.log.RequestReader;
import dev.orrery.reports.nodes.Caveat;
import dev.orrery.reports.nodes.NodeGroup;
import dev.orrery.reports.nodes.NodeGroup.Reach;
import dev.orrery.reports.text.Format;
import dev.orrery.sim.history.ControlCharacters;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** A filter for the logged requests of one upstream or backend. It also compares the logged servers with the predicted servers. */
final class BackendFilter {
    private static final int MAX_COMPARED = 100_000;

    private final NodeGroup group;
    private final Map<String, String> servers;
    private final @Nullable Placement placement;
    private final boolean keepsAll;
    private final long maxCompared;

    /** The servers in the log, by their configured names if they have one. */
    final LoggedServers logged = new LoggedServers();

    /** The number of requests for addresses that the configuration does not list. */
    private long unlisted;

    /** The configured name for a logged server, or else the logged name. */
    final Memo<String> serverOf;

    private long kept;
    private long skipped;
    private long hashed;
    private long unrouted;
    private long keyless;

    /**
     * Creates a filter for one pass over a log.
     *
     * @param keepsAll whether to accept every request, because an earlier pass {@linkplain #rejectedAll found none}
     */
    BackendFilter(ChosenPlacement chosen, boolean keepsAll) {
        group = chosen.group();
        boolean keyDecides =
                chosen.isConfigured() && !chosen.assumed() && !group.rules().boundsLoad();
        placement = keyDecides ? chosen.placement() : null;
        this.keepsAll = keepsAll;
        // A rule that is not modelled may apply only late in the log.
        maxCompared = group.caveats().isEmpty() ? MAX_COMPARED : Long.MAX_VALUE;

        servers = group.loggedNames();
        serverOf = new Memo<>(name -> servers.getOrDefault(name, ControlCharacters.escape(name)));
    }

    boolean accepts(LoggedRequest request, String key, RequestReader log) {
        if (keepsAll || servers.isEmpty()) {
            return true;
        }
        String server = serverOf.of(request.server());
        boolean hasPool = log.has(LogField.POOL) && !group.name().isEmpty();
        boolean isBlind = !hasPool && !log.has(LogField.SERVER);
        Reach reach = isBlind && log.has(LogField.URL)
                ? group.reach(String.valueOf(log.field("url")), request.status())
                : Reach.YES;
        // A client's rate limit says nothing about the pool.
        boolean isRejected = request.kind() == RequestKind.REJECTED
                && !request.status().equals("429")
                && !group.name().isEmpty()
                && log.pool().equals(group.name());
        boolean reachedNoServer =
                request.kind() == RequestKind.ANSWERED_BY_PROXY || request.kind() == RequestKind.REJECTED;
        if (reach == Reach.NO
                || (reachedNoServer && !isRejected)
                || (hasPool ? !request.pool().equals(group.name()) : group.isForeign(server))) {
            skipped++;
            return false;
        }
        kept++;
        keyless += key.isEmpty() ? 1 : 0;
        unrouted += reach == Reach.MAYBE ? 1 : 0;
        if (!server.isEmpty()) {
            logged.add(server, owner(key));
        }
        if (!servers.containsKey(server) && !hasPool && !isBlind && !isRejected) {
            unlisted++;
        }
        return true;
    }

    private @Nullable String owner(String key) {
        if (placement == null || key.isEmpty() || hashed++ >= maxCompared) {
            return null;
        }
        return placement
                .owner(placement.hash(key.getBytes(StandardCharsets.ISO_8859_1)))
                .name();
    }

    /**
     * The servers of a configuration, once the log has shown their addresses.
     *
     * @param names the configured name of each logged address that had none
     */
    record Resolved(ChosenPlacement chosen, Map<String, String> names) {}

    /** Resolves the host names, after the last request. The port of an address or the keys that it got show its name. */
    Resolved resolve(ChosenPlacement chosen) {
        Set<String> addresses = new TreeSet<>(logged.requests().keySet());
        addresses.removeIf(servers::containsKey);
        Map<String, String> names = logged.distinctNames(
                addresses, address -> group.hostNameAt(address).or(() -> logged.ownerOfKeys(address)));
        if (names.size() < addresses.size() && areTheServers(addresses, chosen)) {
            unlisted -= logged.requests(addresses);
            return new Resolved(chosen.at(List.copyOf(addresses)), Map.of());
        }
        unlisted -= logged.requests(names.keySet());
        logged.rename(names);
        return new Resolved(chosen, names);
    }

    /** Returns whether addresses can replace host names that do not matter without hashing. nginx makes a server of each address of a name. */
    private boolean areTheServers(Set<String> addresses, ChosenPlacement chosen) {
        int named = chosen.placement().members().size();
        // With fewer addresses than names, a server may be idle. A planned name has an unknown number of addresses.
        boolean areAll = chosen.then() == null ? addresses.size() >= named : addresses.size() == named;
        return chosen.assumed() && areAll && group.hasOnlyEqualHostNames() && logged.areSteadyAddresses();
    }

    private long compared() {
        return logged.compared(servers::containsKey);
    }

    /** Returns whether the log has requests, but only for other servers. */
    boolean rejectedAll() {
        return skipped > 0 && kept == 0;
    }

    /** Returns whether nearly all requests were compared, and each went to the predicted server. */
    boolean confirmsPlacement() {
        return compared() > 0 && logged.predicted() == compared() && compared() >= MIN_AGREEMENT * kept;
    }

    List<String> notes() {
        List<String> notes = new ArrayList<>();
        if (skipped > 0) {
            notes.add("skipped " + Format.count(skipped, "request") + " that did not go to " + group.title());
        }
        if (compared() > 0 && logged.predicted() >= MIN_AGREEMENT * compared()) {
            notes.add(agreement());
        }
        return notes;
    }

    /** Returns the warnings that affect so many requests that the real load may be different. */
    List<Caveat> doubts() {
        List<Caveat> doubts = new ArrayList<>();
        warnings(kept / Anomalies.REQUESTS_PER_STRAY).forEach(warning -> doubts.add(new Caveat(warning, false)));
        if (keyless > kept / Anomalies.REQUESTS_PER_STRAY) {
            String doubt = "the load omits " + Format.count(keyless) + " of " + Format.count(kept, "request")
                    + ", which have no key. To check only the requests with a key, filter the log";
            doubts.add(new Caveat(doubt, true));
        }
        return doubts;
    }

    List<String> warnings(long tolerated) {
        List<String> warnings = new ArrayList<>();
        if (keepsAll) {
            warnings.add(
                    "no request went to " + group.title() + ", so the result shows what it would do with all requests");
        }
        if (unrouted > tolerated) {
            warnings.add("counted " + Format.count(unrouted, "request") + " that may not have reached " + group.title()
                    + ", for example because of a cache, an access rule or another route. Add the server to the log format ($upstream_addr"
                    + " in nginx), or filter the log and give only this part of the configuration");
        }
        if (kept > 0 && group.unlogged() != null) {
            warnings.add(group.unlogged());
        }
        if (unlisted > tolerated) {
            warnings.add("counted " + Format.count(unlisted, "request")
                    + " for addresses that the configuration does not list."
                    + " If they belong to another upstream, filter the log");
        }
        if (logged.predicted() < MIN_AGREEMENT * compared()) {
            warnings.add(agreement() + loggedLoad()
                    + ". Look for a rewrite or a server that was down. If the configuration has changed since,"
                    + " give the old file with --nodes and the new file with --then");
        }
        return warnings;
    }

    private String loggedLoad() {
        Load load = placement == null ? null : Load.of(placement.members(), logged.requests());
        return load == null || load.total() == 0
                ? ""
                : ". In the log, " + load.mostLoaded() + " gets " + Format.times(load.maxOverMean())
                        + " its fair share";
    }

    private String agreement() {
        return "the predicted server is the logged server for " + Format.count(logged.predicted()) + " of "
                + Format.count(compared(), "request");
    }
}
