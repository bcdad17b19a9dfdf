package dev.orrery.sim.explore;

/**
 * A step on a path, which is meaningful independently of the search that found it. Messages are numbered from 1 in the order in which they
 * are sent, including messages sent during boot.
 */
public sealed interface Step {
    /** The delivery of a message. */
    record Deliver(int message) implements Step {}

    /** The delivery of a message that also remains in flight. */
    record Duplicate(int message) implements Step {}

    /** The loss of a message. */
    record Drop(int message) implements Step {}

    /**
     * The firing of a timer.
     *
     * @param node the index of its node
     * @param timer the name of the timer
     * @param ordinal its zero-based index among the pending timers with that name
     */
    record Fire(int node, String timer, int ordinal) implements Step {}

    /** The crash and restart of a node. The node loses its unsynced data and the messages in flight to it. */
    record Crash(int node) implements Step {}

    /** Formats the step for {@link #parse}, such as {@code deliver 3} or {@code fire 0 0 election}. */
    default String text() {
        return switch (this) {
            case Deliver(int message) -> "deliver " + message;
            case Duplicate(int message) -> "duplicate " + message;
            case Drop(int message) -> "drop " + message;
            case Fire(int node, String timer, int ordinal) -> "fire " + node + " " + ordinal + " " + timer;
            case Crash(int node) -> "crash " + node;
        };
    }

    /**
     * Parses a step.
     *
     * @throws IllegalArgumentException if the string is not a valid step
     */
    static Step parse(String text) {
        if (!text.matches("(deliver|duplicate|drop|crash) [0-9]{1,9}|fire [0-9]{1,9} [0-9]{1,9} .+")) {
            throw new IllegalArgumentException(
                    "'" + text + "' is not a step: use a step such as 'deliver 3', 'crash 0' or 'fire 0 0 election'");
        }
        String[] words = text.split(" ", 4);
        int subject = Integer.parseInt(words[1]);
        return switch (words[0]) {
            case "deliver" -> new Deliver(subject);
            case "duplicate" -> new Duplicate(subject);
            case "drop" -> new Drop(subject);
            case "crash" -> new Crash(subject);
            default -> new Fire(subject, words[3], Integer.parseInt(words[2]));
        };
    }
}
