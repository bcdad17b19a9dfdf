package dev.orrery.scenarios.run;

import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.language.InputNotes;
import dev.orrery.scenarios.language.Overrides;
import dev.orrery.scenarios.language.keys.ScenarioWriter;
import dev.orrery.sim.schedule.Schedule;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;

/**
 * A scenario and its text, which is part of a trace, so that a trace is enough to reproduce the run.
 *
 * @param scenario the parsed scenario
 * @param text the text of the whole file
 * @param sha256 the hash of the text in UTF-8, in lower-case hexadecimal digits
 */
public record Subject(Scenario scenario, String text, String sha256) {

    /** Creates a subject with the hash of its text. */
    public static Subject of(Scenario scenario, String text) {
        return new Subject(scenario, text, hash(text.getBytes(StandardCharsets.UTF_8)));
    }

    /**
     * Creates a subject in whose text some values were set.
     *
     * @param scenario the scenario with these values
     * @param text the text without them
     */
    public static Subject of(Scenario scenario, String text, Overrides overrides) {
        return overrides.isEmpty()
                ? of(scenario, text)
                : of(
                        scenario,
                        Overrides.in(text).and(overrides).comments()
                                + InputNotes.comments(InputNotes.in(text))
                                + ScenarioWriter.write(scenario));
    }

    /** Returns the values that were set in the scenario's file. */
    public Overrides overrides() {
        return Overrides.in(text);
    }

    /** Returns a note for each value that came from a data file. */
    public List<String> inputs() {
        return InputNotes.in(text);
    }

    /** Returns a changed scenario, whose text still names the values that were set. */
    public Subject with(Scenario other) {
        return of(other, overrides().comments() + InputNotes.comments(inputs()) + ScenarioWriter.write(other));
    }

    /** Returns the same scenario, and its text, with another scheduler. */
    public Subject scheduled(Schedule schedule) {
        return schedule.equals(scenario.schedule()) ? this : with(scenario.withSchedule(schedule));
    }

    /** Returns the SHA-256 hash of some bytes in hexadecimal. */
    public static String hash(byte[] bytes) {
        try {
            byte[] hash = MessageDigest.getInstance("SHA-256").digest(bytes);
            return HexFormat.of().formatHex(hash);
        } catch (NoSuchAlgorithmException impossible) {
            throw new IllegalStateException("every Java has SHA-256", impossible);
        }
    }
}
