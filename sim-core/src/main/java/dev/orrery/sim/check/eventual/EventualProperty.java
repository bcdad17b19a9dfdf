package dev.orrery.sim.check.eventual;

import dev.orrery.sim.check.HistoryWatch;
import dev.orrery.sim.check.certificate.Anomaly;
import dev.orrery.sim.history.ControlCharacters;
import dev.orrery.sim.history.Operation;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A property of one kind of object that is weaker than linearizability. */
interface EventualProperty {

    /** The name of the property, as results and {@code --level} use it. */
    String name();

    /**
     * Checks the history of one object.
     *
     * @throws IllegalArgumentException for an operation that such an object does not have
     */
    Finding check(ObjectHistory object);

    /** The evidence for a pass, given the sum of {@link Finding.Kept#count} over all objects. */
    String evidence(long count);

    /** Creates a watch for the violations that show before the end of a run; null if there are none. */
    default @Nullable HistoryWatch watch() {
        return null;
    }

    /** Returns why a history with this positive count has not tested the property, or null if it has. */
    default @Nullable String notExercised(long count) {
        return null;
    }

    /** The result for one object. */
    sealed interface Finding {

        /**
         * The property holds.
         *
         * @param count the number of facts that were checked; 0 if there was nothing to check
         * @param isOnlyLastRead whether the last read stood in for final reads, because the history marks none
         */
        record Kept(long count, boolean isOnlyLastRead) implements Finding {
            Kept(long count) {
                this(count, false);
            }
        }

        /** The history does not show whether the property holds. */
        record Undecided(String why) implements Finding {}

        /**
         * The property is violated.
         *
         * @param operations the operations that show it, the illegal one first
         */
        record Broken(Anomaly anomaly, String sentence, List<Operation> operations) implements Finding {
            /** Copies the list, and keeps the sentence in one line, whatever values it quotes. */
            public Broken {
                sentence = ControlCharacters.escape(sentence);
                operations = List.copyOf(operations);
            }
        }
    }
}
