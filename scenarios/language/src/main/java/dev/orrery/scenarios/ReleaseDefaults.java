package dev.orrery.scenarios;

import java.util.Collections;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The rules by which a scenario generates its faults and its load. A stored run or case keeps the rules of its release, so that it still
 * fails. No key can express them, so a comment in the scenario's text names the release.
 */
public enum ReleaseDefaults {
    /** The rules of 0.1.0 to 0.4.0. */
    UNTIL_0_4("0\\.[1-4]\\.", "0.4.0"),
    /** The rules of 0.5.0. */
    UNTIL_0_5("0\\.5\\.", "0.5.0"),
    /** The rules of 0.6.0. */
    UNTIL_0_6("0\\.6\\.", "0.6.0"),
    /** The rules of 0.7.0. */
    UNTIL_0_7("0\\.7\\.", "0.7.0"),
    /** The documented rules. */
    CURRENT("", "");

    /** Matches the comment, or the header of a saved case. */
    private static final Pattern MARK =
            Pattern.compile("(?m)^# (?:stored with the defaults of|digest: .*,) orrery (\\S+)");

    private final Pattern versions;
    private final String comment;

    ReleaseDefaults(String versions, String last) {
        this.versions = Pattern.compile(versions);
        comment = last.isEmpty() ? "" : "# stored with the defaults of orrery " + last + "\n";
    }

    private static ReleaseDefaults ofVersion(String version) {
        return Stream.of(values())
                .filter(each -> each.versions.matcher(version).lookingAt())
                .findFirst()
                .orElseThrow();
    }

    /** Returns the oldest defaults that a scenario's text is marked with. */
    public static ReleaseDefaults in(String text) {
        ReleaseDefaults oldest = CURRENT;
        for (Matcher mark = MARK.matcher(text); text.contains(" orrery 0.") && mark.find(); ) {
            oldest = Collections.min(List.of(oldest, ofVersion(mark.group(1))));
        }
        return oldest;
    }

    /** Returns a text that a version of Orrery has stored, with the comment if that version needs it. */
    public static String mark(String text, String version) {
        ReleaseDefaults defaults = ofVersion(version);
        return defaults == CURRENT ? text : text + "\n" + defaults.comment;
    }

    /** Returns whether random network faults include the clients and services that take part in the protocol. */
    public boolean partitionsParticipants() {
        return this != UNTIL_0_4;
    }

    /** Returns whether random faults grow with the run and suit programs. Otherwise, they last at most 6.4 s and may be idle. */
    public boolean fitsFaultsToRun() {
        return compareTo(UNTIL_0_5) > 0;
    }

    /** Returns whether the zones take turns to send requests. Otherwise, each zone sends in bursts. */
    public boolean interleavesZones() {
        return compareTo(UNTIL_0_5) > 0;
    }

    /** Returns whether a nemesis generates resets and error responses, and prefers the leader of services. */
    public boolean aimsFaults() {
        return compareTo(UNTIL_0_6) > 0;
    }

    /** Returns whether a nemesis plans a fault in each seed. Otherwise, its first quiet window may outlast the run. */
    public boolean plansFaultInEachSeed() {
        return compareTo(UNTIL_0_7) > 0;
    }

    /** Returns whether each random crash lasts for {@code nemesis.for}. Otherwise, only its period does. */
    public boolean keepsDowntimes() {
        return compareTo(UNTIL_0_7) > 0;
    }

    /** Returns whether a zone's name selects its region in a profile. Otherwise, the order of the servers does. */
    public boolean placesZonesByName() {
        return compareTo(UNTIL_0_7) > 0;
    }

    /** Returns whether a system takes the timeouts of a profile. */
    public boolean takesProfileOptions(String system) {
        return compareTo(UNTIL_0_7) > 0 || !system.matches("raft-lock|raft-lease-lock|lock-db");
    }

    /** Returns the comment that marks a scenario with these defaults; empty for the current defaults. */
    public String comment() {
        return comment;
    }
}
