package dev.orrery.algorithms.transaction.timestamp;

import dev.orrery.algorithms.raft.group.GroupMember.OwnCommands;
import dev.orrery.algorithms.transaction.timestamp.GroupRequest.TakeTimestamp;
import dev.orrery.sim.node.Clock;
import dev.orrery.sim.node.Reply;

/** The source of timestamps with {@code time: oracle}, during one term of a group's leader. Each is greater than all before it. */
final class TimestampOracle {
    private final Clock clock;
    private final OwnCommands commands;
    private final SavedBound bound;
    private long last;

    /** @param last a timestamp that no earlier leader has exceeded */
    TimestampOracle(Clock clock, OwnCommands commands, SavedBound bound, long last) {
        this.clock = clock;
        this.commands = commands;
        this.bound = bound;
        this.last = last;
    }

    void answer(TakeTimestamp request, Reply reply) {
        if (request.begins()) {
            // A leader that was replaced would place the transaction before some that are over.
            commands.confirm(() -> give(request.atLeast(), reply));
        } else {
            give(request.atLeast(), reply);
        }
    }

    private void give(long atLeast, Reply reply) {
        long number = Math.max(Math.max(last + 1, clock.wall()), atLeast);
        last = number;
        bound.cover(number, () -> reply.with(new GroupAnswer.Timestamp(number)));
    }
}
