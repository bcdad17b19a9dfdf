package dev.orrery.algorithms.lock.suzukikasami;

import static dev.orrery.algorithms.Assertions.holds;

import dev.orrery.algorithms.lock.LockRules;
import dev.orrery.algorithms.lock.peer.Peer;
import dev.orrery.algorithms.lock.queue.Lease;
import dev.orrery.algorithms.lock.suzukikasami.SuzukiKasamiMessage.Inquiry;
import dev.orrery.algorithms.lock.suzukikasami.SuzukiKasamiMessage.Promise;
import dev.orrery.algorithms.lock.suzukikasami.SuzukiKasamiMessage.Token;
import dev.orrery.algorithms.lock.suzukikasami.SuzukiKasamiMessage.TokenRequest;
import dev.orrery.sim.node.Host;
import dev.orrery.sim.node.Message;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.node.StatePanel;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A peer with its array RN, and the token if it has it. The numbers of requests include the number of the boot, so that they increase
 * across crashes. A restarted peer waits for a lease before it takes part, since its client may still be in the critical section.
 */
final class SuzukiKasamiPeer extends Peer {
    private static final int BOOT_SHIFT = 32;
    private static final long ENTRIES = 1L << BOOT_SHIFT;

    private final List<NodeId> all;
    private final Lease lease;
    private final int self;
    private final Regeneration regeneration;
    /** RN: the last known request of each peer. */
    private final long[] requested;
    /** The last request of this peer that was served. */
    private long served;

    private boolean seeking;
    private @Nullable Token token;

    SuzukiKasamiPeer(Host host, List<NodeId> all, Lease lease, long tokenTimeout, LockRules rules) {
        super(host, all, lease);
        this.all = all;
        this.lease = lease;
        self = host.self().index();
        requested = new long[all.size()];
        regeneration = new Regeneration(host, this, others(), tokenTimeout, rules);
    }

    @Override
    protected void booted(long boot) {
        requested[self] = (boot - 1) << BOOT_SHIFT;
        served = requested[self];
        regeneration.open(() -> {
            if (boot > 1) {
                host().after("restart-delay", lease.nanos(), this::run);
                return;
            }
            if (self == 0) {
                token = new Token(0, 0, all.stream().map(peer -> 0L).toList(), List.of());
            }
            run();
        });
    }

    @Override
    protected void request() {
        seeking = true;
        if (token != null) {
            enterWithToken();
            return;
        }
        requested[self]++;
        others().forEach(other -> host().send(other, new TokenRequest(requested[self])));
        regeneration.startTimeout();
    }

    private void enterWithToken() {
        Token held = token;
        if (held == null || !seeking || isInside()) {
            return;
        }
        regeneration.stopTimeout();
        seeking = false;
        token = new Token(held.generation(), held.entries() + 1, held.served(), held.queue());
        enter(held.generation() * ENTRIES + held.entries() + 1);
    }

    @Override
    protected void exit() {
        served = requested[self];
        Token held = token;
        if (held != null) {
            List<Long> lastServedOf = new ArrayList<>(held.served());
            lastServedOf.set(self, served);
            pass(held, lastServedOf);
        }
    }

    /** Returns the queue with the peers appended whose requests are outstanding, starting with the next peer. */
    private List<Integer> withOutstanding(List<Long> lastServedOf, List<Integer> queue) {
        List<Integer> longer = new ArrayList<>(queue);
        // The token may have been damaged on its way.
        longer.removeIf(peer -> peer < 0 || peer >= all.size());
        for (int step = 1; step < all.size(); step++) {
            int peer = (self + step) % all.size();
            if (!longer.contains(peer) && requested[peer] > lastServedOf.get(peer)) {
                longer.add(peer);
            }
        }
        return longer;
    }

    /** Passes the token to the first peer in the queue, or keeps it if the queue is empty. */
    private void pass(Token held, List<Long> lastServedOf) {
        holds(!isInside(), "the token stays with the peer in the critical section");
        for (int peer = 0; peer < requested.length; peer++) {
            // A restarted peer refuses a token that was in flight before its crash.
            lastServedOf.set(peer, Math.max(lastServedOf.get(peer), requested[peer] >>> BOOT_SHIFT << BOOT_SHIFT));
        }
        List<Integer> queue = withOutstanding(lastServedOf, held.queue());
        if (queue.isEmpty()) {
            token = new Token(held.generation(), held.entries(), lastServedOf, queue);
            return;
        }
        token = null;
        List<Integer> rest = queue.subList(1, queue.size());
        host().send(all.get(queue.get(0)), new Token(held.generation(), held.entries(), lastServedOf, rest));
    }

    @Override
    public void describe(StatePanel panel) {
        super.describe(panel);
        Token held = token;
        if (held != null) {
            panel.highlight("token", held);
        }
        panel.show("requested", Arrays.stream(requested).boxed().toList());
    }

    @Override
    protected void receiveFromPeer(NodeId from, Message message) {
        if (!(message instanceof SuzukiKasamiMessage known)) {
            return;
        }
        switch (known) {
            case TokenRequest request -> tokenRequested(from, request.sequence());
            case Token arrived -> tokenArrived(arrived);
            case Inquiry inquiry -> regeneration.inquiredBy(from, inquiry);
            case Promise promise -> regeneration.promisedBy(from, promise);
        }
    }

    /** Handles another peer's request for the token. */
    void tokenRequested(NodeId from, long sequence) {
        int peer = from.index();
        requested[peer] = Math.max(requested[peer], sequence);
        Token held = token;
        if (held != null && !isInside() && !seeking) {
            pass(held, new ArrayList<>(held.served()));
        }
    }

    /** Handles a token. Duplicates are refused: they are older than a later token, or the token is still here. */
    private void tokenArrived(Token arrived) {
        if (!regeneration.accepts(arrived) || token != null || isStale(arrived)) {
            host().note("token-refused", "generation", arrived.generation());
            return;
        }
        token = arrived;
        for (int peer = 0; peer < requested.length; peer++) {
            requested[peer] = Math.max(requested[peer], arrived.served().get(peer));
        }
        enterWithToken();
    }

    /** Whether a token is a duplicate: it has served this peer's latest request already. */
    private boolean isStale(Token arrived) {
        return !seeking
                || arrived.served().get(self) >= requested[self]
                || arrived.served().get(self) < served;
    }

    /** Creates a regenerated token from the state in the peers' promises. */
    void takeRegenerated(long generation, Map<NodeId, Promise> promises) {
        List<Long> lastServedOf = new ArrayList<>();
        for (NodeId peer : all) {
            Promise known = promises.get(peer);
            lastServedOf.add(known == null ? served : known.served());
            if (known != null) {
                requested[peer.index()] = Math.max(requested[peer.index()], known.sequence());
            }
        }
        token = new Token(generation, 0, lastServedOf, List.of());
        enterWithToken();
    }

    /** Raises the generation of the token that this peer has. */
    void renewToken(long generation) {
        Token held = token;
        if (held != null && held.generation() < generation) {
            token = new Token(generation, held.entries(), held.served(), held.queue());
        }
    }

    boolean hasToken() {
        return token != null;
    }

    /** Whether this peer waits for the token. */
    boolean lacksToken() {
        return seeking && token == null;
    }

    long lastRequest() {
        return requested[self];
    }

    long lastServed() {
        return served;
    }
}
