package dev.orrery.algorithms.transaction.db;

import dev.orrery.algorithms.raft.group.GroupMember.OwnCommands;
import dev.orrery.algorithms.transaction.db.DbLog.Entry;
import java.util.ArrayList;
import java.util.List;

/** The records of the leader of a Raft group, as commands to its own group. Once another server leads, no record is confirmed any more. */
final class ReplicatedLog implements StableLog {
    private final OwnCommands commands;
    private final List<Object> unsent = new ArrayList<>();

    ReplicatedLog(OwnCommands commands) {
        this.commands = commands;
    }

    @Override
    public void append(Entry entry) {
        unsent.add(entry.toValue());
    }

    @Override
    public void sync(Runnable then) {
        List<Object> records = List.copyOf(unsent);
        unsent.clear();
        commands.propose("append", null, records, answer -> then.run());
    }

    @Override
    public void confirm(Runnable then) {
        commands.confirm(then);
    }
}
