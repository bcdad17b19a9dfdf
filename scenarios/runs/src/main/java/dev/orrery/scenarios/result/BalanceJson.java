package dev.orrery.scenarios.result;

import static dev.orrery.reports.document.Codec.DECIMAL;
import static dev.orrery.reports.document.Codec.FLAG;
import static dev.orrery.reports.document.Codec.INDEX;
import static dev.orrery.reports.document.Codec.NUMBER;
import static dev.orrery.reports.document.Codec.TEXT;
import static dev.orrery.reports.document.Codec.list;
import static dev.orrery.reports.document.Codec.object;

import dev.orrery.reports.document.Codec;
import dev.orrery.reports.document.Keys;
import dev.orrery.sim.exhibit.BackendLoad;
import dev.orrery.sim.exhibit.LoadBalance;
import dev.orrery.sim.exhibit.LoadBalance.Change;
import dev.orrery.sim.exhibit.LoadBalance.Load;
import dev.orrery.sim.exhibit.LoadBalance.Peak;
import dev.orrery.sim.exhibit.LoadBalance.Server;
import java.util.Locale;

/** The load balance of a ring, as a part of {@code result.json}. The metrics come first, and readers compute them from the rest. */
final class BalanceJson {
    private static final Codec<Server> SERVER = object(keys -> new Server(
            keys.key("name", Server::name, TEXT),
            keys.key("weight", Server::weight, INDEX),
            keys.key("member", Server::member, FLAG),
            keys.key("ownershipBillionths", Server::ownership, NUMBER),
            keys.key("keys", Server::keys, NUMBER),
            keys.key("requests", Server::requests, NUMBER),
            keys.key("fairRequests", Server::fairRequests, NUMBER)));

    private static final Codec<Change> CHANGE = object(keys -> new Change(
            keys.key("name", Change::name, TEXT),
            keys.key("replicas", Change::replicas, NUMBER),
            keys.key("moved", Change::moved, NUMBER),
            keys.key("minimum", Change::minimum, NUMBER),
            keys.key("incomplete", Change::isIncomplete, FLAG)));

    static final Codec<BackendLoad> BACKEND = object(keys -> new BackendLoad(
            keys.key("name", BackendLoad::name, TEXT),
            keys.key("requests", BackendLoad::requests, NUMBER),
            keys.key("failures", BackendLoad::failures, NUMBER),
            keys.key("unfinished", BackendLoad::unfinished, NUMBER),
            keys.key("hits", BackendLoad::hits, NUMBER),
            keys.key("misses", BackendLoad::misses, NUMBER),
            keys.key("meanNanos", BackendLoad::meanNanos, NUMBER),
            keys.key("p50Nanos", BackendLoad::p50Nanos, NUMBER),
            keys.key("p99Nanos", BackendLoad::p99Nanos, NUMBER),
            keys.optional("atLeastFrom", BackendLoad::atLeastFrom, NUMBER)));

    static final Codec<LoadBalance> BALANCE = object(BalanceJson::balance);

    private BalanceJson() {}

    private static LoadBalance balance(Keys<LoadBalance> keys) {
        for (Load load : Load.values()) {
            keys.written(
                    load.name().toLowerCase(Locale.ROOT),
                    balance -> balance.peak(load).map(Peak::ratio).orElse(null),
                    DECIMAL);
        }
        keys.written("movedPercent", LoadBalance::movedPercent, DECIMAL);
        return new LoadBalance(
                keys.key("item", LoadBalance::item, TEXT),
                keys.key("servers", LoadBalance::servers, list(SERVER)),
                keys.key("changes", LoadBalance::changes, list(CHANGE)));
    }
}
