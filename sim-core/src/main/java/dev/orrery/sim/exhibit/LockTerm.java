package dev.orrery.sim.exhibit;

/**
 * The period in which one client held a lock. Times are in virtual nanoseconds.
 *
 * @param client the name of the holder
 * @param from the time at which the client acquired the lock
 * @param until the time at which the holder released the lock or failed, or {@link Long#MAX_VALUE} if it is still working. A pause or a
 *     partition counts as a failure from its start, unless the holder recovered with its lease intact
 * @param end the reason why the term ended
 * @param claimedUntil the time until which the client considered itself the holder, or {@link Long#MAX_VALUE} if it still does
 */
public record LockTerm(String client, long from, long until, End end, long claimedUntil) {

    /** The ways in which a term ends. */
    public enum End {
        /** The holder is still working. */
        NONE("still holds the lock"),
        RELEASED("released the lock"),
        /** The holder was stopped cleanly, and released the lock without finishing its work. */
        STOPPED("was stopped"),
        KILLED("went down"),
        PAUSED("was paused"),
        /** The holder could not reach the protected resource. */
        PARTITIONED("was partitioned"),
        /** The holder lost its lease while it could reach the protected resource but not a majority of the lock servers. */
        DISCONNECTED("could not reach the lock service"),
        /** The lease expired although the holder was running and not partitioned. */
        EXPIRED("lost its lease");

        private final String phrase;

        End(String phrase) {
            this.phrase = phrase;
        }

        /** Returns a phrase that follows the holder's name in a sentence, such as {@code released the lock}. */
        public String phrase() {
            return phrase;
        }
    }

    /**
     * Returns the time at which the holder stopped working, in virtual nanoseconds. A holder that is partitioned from the lock service
     * keeps working until it detects that its lease has expired.
     */
    public long workedUntil() {
        return end == End.DISCONNECTED ? claimedUntil : until;
    }

    /** Returns whether a fault or an expired lease ended the term. */
    public boolean failed() {
        return end != End.NONE && end != End.RELEASED;
    }
}
