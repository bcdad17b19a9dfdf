package dev.orrery.algorithms.statemachine;

import dev.orrery.algorithms.encoding.ByteReader;
import dev.orrery.algorithms.encoding.ByteWriter;
import dev.orrery.sim.node.Inspectable;
import dev.orrery.sim.random.Mix;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The client sessions, which make commands take effect exactly once (dissertation §6.3). For each session, they store the last
 * applied command and its answer; that is enough, since a client has one pending command at a time.
 *
 * <p>Sessions are part of the replicated state: all replicas have the same ones after the same commands. They never expire, since
 * a run has a bounded number of clients.
 */
public class Sessions implements Inspectable {
    private final StateMachine stateMachine;
    private final EffectListener effects;
    /** A hash table of sessions by client, with open addressing, since one is looked up for every command. */
    private @Nullable Session[] table = new @Nullable Session[16];

    private int size;

    /** Creates an empty set of sessions. */
    public Sessions(StateMachine stateMachine, EffectListener effects) {
        this.stateMachine = stateMachine;
        this.effects = effects;
    }

    private static final class Session {
        final long clientId;
        long sequenceNum;

        @Nullable
        Object answer;

        Session(long clientId) {
            this.clientId = clientId;
        }
    }

    /**
     * Applies a command, unless it was applied before; then its answer is repeated. A command older than its session's last one is
     * ignored, since its client no longer waits for it.
     *
     * @param place its position in the agreed order, at least 0
     * @return the answer; null for an ignored command
     */
    public @Nullable Object apply(Command command, long place) {
        Session session = session(command.clientId());
        if (isNew(command.sequenceNum(), session.sequenceNum)) {
            session.answer = stateMachine.apply(command.f(), command.key(), command.value());
            session.sequenceNum = command.sequenceNum();
            effects.tookEffect(command, place);
        }
        return command.sequenceNum() == session.sequenceNum ? session.answer : null;
    }

    /** Whether a command was not applied before: its number is greater than that of its session's last. */
    protected boolean isNew(long sequenceNum, long lastSequenceNum) {
        return sequenceNum > lastSequenceNum;
    }

    /** Whether a command never changes the state. */
    public boolean isReadOnly(Command command) {
        return stateMachine.isReadOnly(command.f());
    }

    /**
     * Returns the state machine's answer to a read, which needs no session.
     *
     * @param place the position of the last applied command
     */
    public @Nullable Object answer(Command command, long place) {
        effects.answeredRead(command, place);
        return stateMachine.apply(command.f(), command.key(), command.value());
    }

    /**
     * Encodes the sessions and the state machine. Sessions are sorted by client, so that replicas in the same state write the same
     * bytes:
     * {@code count 4 | client 8, sequence number 8, answer | ... | state machine}.
     */
    public byte[] snapshot() {
        ByteWriter out = new ByteWriter();
        out.putInt(size);
        for (Session session : inOrder()) {
            out.putLong(session.clientId);
            out.putLong(session.sequenceNum);
            out.putValue(session.answer);
        }
        out.putBytes(stateMachine.snapshot());
        return out.toByteArray();
    }

    private List<Session> inOrder() {
        List<Session> all = new ArrayList<>();
        for (Session session : table) {
            if (session != null) {
                all.add(session);
            }
        }
        all.sort(Comparator.comparingLong(session -> session.clientId));
        return all;
    }

    /**
     * Replaces the sessions and the state machine's state by those of a snapshot.
     *
     * @param snapshot written by {@link #snapshot}, on this or another replica
     * @throws IllegalArgumentException if it was not; the state is then undefined
     */
    public void restore(byte[] snapshot) {
        table = new @Nullable Session[16];
        size = 0;
        ByteReader.readAll(snapshot, in -> {
            for (int left = in.getInt(); left > 0; left--) {
                Session session = session(in.getLong());
                session.sequenceNum = in.getLong();
                session.answer = in.getValue();
            }
            stateMachine.restore(in.getBytes());
        });
    }

    private Session session(long clientId) {
        int place = place(table, clientId);
        Session session = table[place];
        if (session == null) {
            session = new Session(clientId);
            table[place] = session;
            if (2 * ++size > table.length) {
                grow();
            }
        }
        return session;
    }

    private void grow() {
        @Nullable Session[] larger = new @Nullable Session[2 * table.length];
        for (Session session : table) {
            if (session != null) {
                larger[place(larger, session.clientId)] = session;
            }
        }
        table = larger;
    }

    /** Returns the slot of a client's session, or the free one where it belongs. */
    private static int place(@Nullable Session[] table, long clientId) {
        int mask = table.length - 1;
        int place = (int) Mix.mix64(clientId) & mask;
        while (true) {
            Session session = table[place];
            if (session == null || session.clientId == clientId) {
                return place;
            }
            place = (place + 1) & mask;
        }
    }

    @Override
    public Map<String, Object> inspect() {
        return Collections.singletonMap("", stateMachine);
    }
}
