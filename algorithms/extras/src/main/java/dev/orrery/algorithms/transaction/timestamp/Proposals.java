package dev.orrery.algorithms.transaction.timestamp;

import dev.orrery.algorithms.encoding.EncodedList;
import dev.orrery.algorithms.raft.group.GroupMember.OwnCommands;
import dev.orrery.algorithms.transaction.lock.TransactionId;
import dev.orrery.algorithms.transaction.timestamp.GroupRequest.Prewrite;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The commands of a group's leader to its {@link VersionStore}. */
final class Proposals {
    private final OwnCommands commands;

    Proposals(OwnCommands commands) {
        this.commands = commands;
    }

    /** @param then called with the result of the command when it was applied; never, if this server no longer leads */
    void prewrite(Prewrite request, long timestamp, Consumer<Boolean> then) {
        Object value = new EncodedList(
                List.of(request.decider(), timestamp, request.writes(), request.timestamp(), request.participants()));
        commands.propose(
                VersionStore.PREWRITE, request.transaction().state(), value, answer -> then.accept((Boolean) answer));
    }

    /** See {@link #prewrite}. */
    void confirm(TransactionId transaction, long timestamp, boolean prevents, Consumer<Boolean> then) {
        commands.propose(
                VersionStore.CONFIRM,
                transaction.state(),
                List.of(timestamp, prevents),
                answer -> then.accept((Boolean) answer));
    }

    /**
     * Ends a transaction without an outcome.
     *
     * @param then called with the outcome; with null if there is none, since this is a parallel commit whose intents may all be in place
     */
    void abortUnlessStaged(TransactionId transaction, Consumer<@Nullable Long> then) {
        commands.propose(
                VersionStore.ABORT_UNLESS_STAGED, transaction.state(), List.of(), answer -> then.accept((Long) answer));
    }

    /** See {@link #prewrite}. */
    void end(TransactionId transaction, long timestamp, Consumer<Long> then) {
        commands.propose(
                VersionStore.END, transaction.state(), List.of(timestamp), answer -> then.accept((Long) answer));
    }

    /** See {@link #prewrite}. */
    void saveBound(String name, long bound, long collectTo, Consumer<Long> then) {
        commands.propose(
                VersionStore.SAVE_BOUND, name, List.of(bound, collectTo), answer -> then.accept((Long) answer));
    }
}
