package dev.orrery.scenarios.cli.output;

import dev.orrery.reports.text.Format;
import dev.orrery.reports.text.TextLayout;
import dev.orrery.scenarios.result.RunResult;
import dev.orrery.sim.exhibit.JobRuns;
import dev.orrery.sim.exhibit.Leadership;
import dev.orrery.sim.exhibit.Leadership.Takeover;
import dev.orrery.sim.exhibit.LockTerm;
import dev.orrery.sim.exhibit.LockUsage;
import dev.orrery.sim.time.Durations;
import java.util.List;

/** The lines of a run's summary with the metrics of a leader election or a scheduled job. */
final class LockSummary {
    private static final long ALWAYS = Long.MAX_VALUE;

    private LockSummary() {}

    static List<String> lines(RunResult result) {
        LockUsage usage = result.lock();
        if (usage instanceof JobRuns job) {
            return List.of(TextLayout.field(
                    "job",
                    Format.count(job.runs(), "run") + " started and " + job.completed() + " completed"
                            + (job.running() == 0 ? "" : " (" + job.running() + " still running)") + " in "
                            + Format.count(job.periods().size(), "period") + ": "
                            + Format.count(job.duplicates(), "duplicate run") + ", "
                            + Format.count(job.missed(), "missed period")));
        }
        if (!(usage instanceof Leadership leaders)) {
            return List.of();
        }
        if (leaders.terms().isEmpty()) {
            return List.of(TextLayout.field("leader", "no client acquired the lock"));
        }
        boolean serversElect = result.reports().roles().stream()
                .anyMatch(change -> change.role().equals("leader"));
        return List.of(
                TextLayout.field("takeover", takeover(leaders, serversElect)),
                TextLayout.field("two leaders", twoLeaders(leaders)),
                TextLayout.field("lease", losses(leaders.needlessLosses(0, ALWAYS))));
    }

    private static String twoLeaders(Leadership leaders) {
        long longest = leaders.twoLeaders(0, ALWAYS);
        String upTo = "for up to " + Durations.brief(longest);
        return leaders.twoLeadersSince()
                .map(since -> "from " + Durations.format(since / 1_000_000 * 1_000_000) + " until the run ended"
                        + (longest > leaders.endedAt() - since ? ", and earlier " + upTo : ""))
                .orElse(longest == 0 ? "never" : upTo);
    }

    private static String takeover(Leadership leaders, boolean serversElect) {
        int count = leaders.takeovers(0, ALWAYS).size();
        return leaders.longestTakeover(0, ALWAYS)
                .map(longest -> describe(longest) + (count > 1 ? " (the longest of " + count + ")" : ""))
                .orElse(
                        serversElect
                                ? "not measured: no elected client failed. To target that client, use the role"
                                        + " holder (leader is a Raft server)"
                                : "not measured: no leader failed");
    }

    private static String describe(Takeover takeover) {
        LockTerm failed = takeover.failed();
        String time = Durations.brief(takeover.nanos());
        String cause = failed.client() + " " + failed.end().phrase() + " at " + Durations.brief(failed.until());
        return takeover.successor() == null
                ? "at least " + time + ": " + cause + ", and the run ended without a new leader"
                : time + ": " + cause + ", and " + takeover.successor() + " became leader";
    }

    private static String losses(List<LockTerm> losses) {
        if (losses.isEmpty()) {
            return "no unnecessary loss";
        }
        LockTerm first = losses.get(0);
        return losses.size() + (losses.size() == 1 ? " unnecessary loss: " : " unnecessary losses, the first: ")
                + first.client() + " was healthy when it lost the lock at " + Durations.brief(first.until());
    }
}
