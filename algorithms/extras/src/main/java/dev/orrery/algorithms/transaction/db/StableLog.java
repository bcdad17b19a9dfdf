package dev.orrery.algorithms.transaction.db;

import dev.orrery.algorithms.transaction.db.DbLog.Entry;

/** The records of transactions that outlive a server: on its disk, or in the log of a replicated group. */
public interface StableLog {

    /** Appends a record, which is durable after the next {@link #sync}. */
    void append(Entry entry);

    /** Makes all earlier records durable, and then calls an action; never, if this server no longer may write. */
    void sync(Runnable then);

    /** Calls an action once it is certain that no other server has taken over; never, if one has. */
    void confirm(Runnable then);
}
