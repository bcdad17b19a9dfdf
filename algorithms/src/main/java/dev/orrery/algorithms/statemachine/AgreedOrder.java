package dev.orrery.algorithms.statemachine;

import dev.orrery.sim.check.Witness;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The order in which commands took effect, assembled from the reports of all replicas: the first replica to apply a position
 * determines its command. If replicas disagree, the order does not explain the answers of all.
 */
public final class AgreedOrder implements EffectListener {

    /**
     * The identifier of a command.
     *
     * @param clientId its session
     * @param sequenceNum its number in the session
     */
    public record CommandId(long clientId, long sequenceNum) {
        @Override
        public boolean equals(Object other) {
            return other instanceof CommandId that && clientId == that.clientId && sequenceNum == that.sequenceNum;
        }

        /** Keeps sessions apart, whereas a record's own hash collides as soon as a session has 31 commands. */
        @Override
        public int hashCode() {
            return Long.hashCode(clientId * 0x9E3779B97F4A7C15L + sequenceNum);
        }
    }

    /**
     * The reports of the replicas that {@link #places} does not have yet: client, number in its session, and place, three elements for each
     * command. Hashing waits for the end of the run, when the places are needed.
     */
    private long[] reports = new long[3 * 256];

    private int reported;
    /** Twice the position of each command in the order; for a read, one more than that of the command before it. */
    private final Map<CommandId, Long> places = new LinkedHashMap<>();

    private long latest = Witness.NOWHERE;

    @Override
    public void tookEffect(Command command, long place) {
        if (place > latest) {
            latest = place;
            report(command, 2 * place);
        }
    }

    /** Places a read between the last applied command and the next one. If it is answered twice, the last answer counts. */
    @Override
    public void answeredRead(Command command, long place) {
        report(command, 2 * place + 1);
    }

    private void report(Command command, long place) {
        if (reported == reports.length) {
            reports = Arrays.copyOf(reports, 2 * reported);
        }
        reports[reported++] = command.clientId();
        reports[reported++] = command.sequenceNum();
        reports[reported++] = place;
    }

    /** Returns the position of a command, or {@link Witness#NOWHERE} if it took no effect. */
    public long placeOf(Object name) {
        for (int i = 0; i < reported; i += 3) {
            CommandId id = new CommandId(reports[i], reports[i + 1]);
            long reportedPlace = reports[i + 2];
            if (isRead(reportedPlace)) {
                places.put(id, reportedPlace);
            } else {
                places.putIfAbsent(id, reportedPlace);
            }
        }
        reported = 0;
        Long place = name instanceof CommandId ? places.get(name) : null;
        return place == null ? Witness.NOWHERE : place;
    }

    private static boolean isRead(long place) {
        return place % 2 != 0;
    }
}
