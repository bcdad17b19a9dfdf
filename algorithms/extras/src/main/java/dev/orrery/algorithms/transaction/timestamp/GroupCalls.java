package dev.orrery.algorithms.transaction.timestamp;

import dev.orrery.algorithms.multiraft.Groups;
import dev.orrery.algorithms.statemachine.LeaderSearch;
import dev.orrery.sim.collection.IntArrays;
import dev.orrery.sim.node.Host;
import dev.orrery.sim.node.Message;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.node.Reply;
import dev.orrery.sim.node.Response;
import dev.orrery.sim.node.Timer;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * The requests of a server to the leaders of groups. Each goes to the member that led last, and then to the next, until it is answered. If no
 * member answers in time, it waits longer, until answers are quick again.
 */
final class GroupCalls {
    private static final long PAUSE_NANOS = 5_000_000;
    private static final int MAX_PATIENCE = 4;

    private final Host host;
    private final Groups groups;
    private final long timeoutNanos;
    private final BiConsumer<GroupRequest, Reply> here;
    /** By group, the search for its leader. */
    private final List<LeaderSearch> leaders;
    /** By group, the number of timeouts for which an answer is awaited. */
    private final int[] patience;
    /** By group, the number of timeouts since its latest answer. */
    private final int[] silent;

    /** @param here handles a request on this server, which needs no message */
    GroupCalls(Host host, Groups groups, long timeoutNanos, BiConsumer<GroupRequest, Reply> here) {
        this.host = host;
        this.groups = groups;
        this.timeoutNanos = timeoutNanos;
        this.here = here;
        leaders = groups.all().stream()
                .map(members -> new LeaderSearch(() -> members, host.random()))
                .toList();
        patience = IntArrays.filled(leaders.size(), 1);
        silent = new int[leaders.size()];
    }

    /** Returns the number of groups. */
    int groups() {
        return leaders.size();
    }

    /**
     * Sends a request. One to a group that does not exist is never answered.
     *
     * @param isWanted returns whether to try again after a failure
     * @param then called at most once
     */
    void call(GroupRequest request, BooleanSupplier isWanted, Consumer<GroupAnswer> then) {
        int group = request.group();
        if (group < 0 || group >= leaders.size()) {
            // A message was damaged on its way, and no group can answer.
            return;
        }
        LeaderSearch leader = leaders.get(group);
        NodeId server = leader.target();
        leader.requestSent(server);
        long askedAt = host.clock().monotonic();
        long awaited = patience[group] * timeoutNanos;
        Response response = new Response() {
            @Override
            public void answered(Message answer) {
                if (answer instanceof GroupAnswer.NotLeader) {
                    tryNext();
                } else {
                    silent[group] = 0;
                    if (patience[group] > 1 && host.clock().monotonic() - askedAt < awaited / 4) {
                        patience[group] /= 2;
                    }
                    then.accept((GroupAnswer) answer);
                }
            }

            @Override
            public void failed(Failure failure) {
                if (failure == Failure.TIMED_OUT
                        && ++silent[group] >= 2 * groups.members(group).size()) {
                    silent[group] = 0;
                    patience[group] = Math.min(2 * patience[group], MAX_PATIENCE);
                }
                tryNext();
            }

            private void tryNext() {
                leader.leave(server);
                if (isWanted.getAsBoolean()) {
                    host.after("try-next-member", PAUSE_NANOS, () -> call(request, isWanted, then));
                }
            }
        };
        if (server.equals(host.self())) {
            new LocalCall(response).start(request, awaited);
        } else {
            host.request(server, request, awaited, response);
        }
    }

    /** A request that is handled on this server. */
    private final class LocalCall {
        private final Response response;
        private final Timer timeout;
        private boolean isOver;

        LocalCall(Response response) {
            this.response = response;
            timeout = host.timer("request-timeout", () -> {
                isOver = true;
                response.failed(Response.Failure.TIMED_OUT);
            });
        }

        void start(GroupRequest request, long awaited) {
            timeout.set(awaited);
            here.accept(request, answer -> {
                if (!isOver) {
                    isOver = true;
                    timeout.cancel();
                    response.answered(answer);
                }
            });
        }
    }
}
