package dev.orrery.algorithms.lock.suzukikasami;

import dev.orrery.algorithms.lock.LockRules;
import dev.orrery.algorithms.lock.StableNumber;
import dev.orrery.algorithms.lock.suzukikasami.SuzukiKasamiMessage.Inquiry;
import dev.orrery.algorithms.lock.suzukikasami.SuzukiKasamiMessage.Promise;
import dev.orrery.algorithms.lock.suzukikasami.SuzukiKasamiMessage.Token;
import dev.orrery.sim.node.Host;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.node.Timer;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The replacement of a lost token, which the paper leaves open. A peer that has waited too long sends an inquiry to all others. Each one without the
 * token promises, in stable storage, to refuse tokens older than the new one. When all have promised, the old token is lost or will be refused by
 * all. A peer that has the token does not promise, but raises its generation, so that the others still accept it.
 */
final class Regeneration {
    private final Host host;
    private final SuzukiKasamiPeer peer;
    private final int peers;
    private final List<NodeId> others;
    private final long tokenTimeout;
    private final LockRules rules;
    private final StableNumber stablePromise;
    private final Timer suspicion;
    /** The generation below which tokens are refused. */
    private long promised;
    /** The generation of this peer's pending inquiry, 0 if none. */
    private long inquired;

    private final Map<NodeId, Promise> promises = new TreeMap<>();

    Regeneration(Host host, SuzukiKasamiPeer peer, List<NodeId> others, long tokenTimeout, LockRules rules) {
        this.host = host;
        this.peer = peer;
        this.others = others;
        peers = others.size() + 1;
        this.tokenTimeout = tokenTimeout;
        this.rules = rules;
        stablePromise = new StableNumber(host, "promised");
        suspicion = host.timer("token-timeout", this::suspect);
    }

    /** Recovers the promise of earlier incarnations. */
    void open(Runnable then) {
        stablePromise.open(earlier -> {
            promised = earlier;
            then.run();
        });
    }

    /** Starts the timeout, because the token was requested. */
    void startTimeout() {
        suspicion.set(tokenTimeout);
    }

    /** Stops the timeout, because the token has arrived. */
    void stopTimeout() {
        suspicion.cancel();
    }

    boolean accepts(Token token) {
        return token.generation() >= promised;
    }

    /** Starts an inquiry, because the token is overdue. */
    private void suspect() {
        if (!peer.lacksToken()) {
            return;
        }
        long generation = nextGeneration();
        inquired = 0;
        host.note("token-missed", "generation", generation);
        promise(generation, () -> inquire(generation));
        startTimeout();
    }

    /** Sends the inquiry, unless this peer has promised to refuse that generation in the meantime. */
    private void inquire(long generation) {
        if (generation == promised) {
            inquired = generation;
            promises.clear();
            others.forEach(other -> host.send(other, new Inquiry(generation, peer.lastRequest())));
            regenerateIfPromised();
        }
    }

    /** Returns a generation greater than this peer's promise, and distinct from those of other peers. */
    private long nextGeneration() {
        return (promised / peers + 1) * peers + host.self().index();
    }

    private void promise(long generation, Runnable then) {
        promised = generation;
        stablePromise.set(generation, then);
    }

    void inquiredBy(NodeId from, Inquiry inquiry) {
        if (inquiry.generation() > promised) {
            promise(inquiry.generation(), () -> answer(from, inquiry));
        } else {
            if (inquiry.generation() + peers < promised && !peer.lacksToken()) {
                // The sender would need a timeout for each generation that it has missed.
                host.send(from, new Inquiry(promised, peer.lastRequest()));
            }
            peer.tokenRequested(from, inquiry.sequence());
        }
    }

    /**
     * Answers an inquiry: with a promise, or, if this peer has the token, by raising its generation. It never does both for one
     * generation, so at most one token of it exists. Inquiries older than the promise are ignored.
     */
    private void answer(NodeId from, Inquiry inquiry) {
        if (peer.hasToken()) {
            peer.renewToken(inquiry.generation());
        } else if (inquiry.generation() == promised) {
            host.send(from, new Promise(promised, peer.lastRequest(), peer.lastServed()));
        }
        peer.tokenRequested(from, inquiry.sequence());
    }

    void promisedBy(NodeId from, Promise promise) {
        if (promise.generation() == inquired) {
            promises.put(from, promise);
            regenerateIfPromised();
        }
    }

    private void regenerateIfPromised() {
        long generation = inquired;
        if (peer.lacksToken() && promised == generation && rules.mayRegenerate(promises.size(), others.size())) {
            // The inquiry ends here: this peer may soon be without the token again, having passed it on.
            inquired = 0;
            host.note("token-regenerated", "generation", generation);
            peer.takeRegenerated(generation, promises);
        }
    }
}
