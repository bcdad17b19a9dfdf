package dev.orrery.scenarios.result;

import static dev.orrery.reports.document.Codec.NUMBER;
import static dev.orrery.reports.document.Codec.TEXT;
import static dev.orrery.reports.document.Codec.list;
import static dev.orrery.reports.document.Codec.object;

import dev.orrery.reports.document.Codec;
import dev.orrery.reports.document.Keys;
import dev.orrery.sim.exhibit.JobRuns;
import dev.orrery.sim.exhibit.JobRuns.Period;
import dev.orrery.sim.exhibit.Leadership;
import dev.orrery.sim.exhibit.LockTerm;
import dev.orrery.sim.exhibit.LockTerm.End;
import dev.orrery.sim.exhibit.LockUsage;
import java.util.Locale;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/** The leaders or job runs of a workload on a lock, as a part of {@code result.json}. Readers compute the metrics from the lists. */
final class LockJson {
    private static final long NEVER = Long.MAX_VALUE;

    private static final Codec<LockTerm> TERM = object(keys -> new LockTerm(
            keys.key("client", LockTerm::client, TEXT),
            keys.key("from", LockTerm::from, NUMBER),
            timeIfAny(keys, "until", LockTerm::until),
            keys.key(
                    "end",
                    LockTerm::end,
                    Codec.word(End.values(), end -> end.name().toLowerCase(Locale.ROOT))),
            timeIfAny(keys, "claimedUntil", LockTerm::claimedUntil)));

    private static final Codec<Period> PERIOD = object(keys -> new Period(
            keys.key("dueAt", Period::dueAt, NUMBER),
            keys.key("clients", Period::clients, list(TEXT)),
            keys.key("completed", Period::completed, NUMBER),
            keys.key("running", Period::running, NUMBER)));

    private LockJson() {}

    static @Nullable LockUsage usage(Keys<RunResult> keys) {
        Leadership leaders = keys.optional(
                "leadership",
                result -> result.lock() instanceof Leadership each ? each : null,
                object(LockJson::leadership));
        JobRuns job = keys.optional(
                "job", result -> result.lock() instanceof JobRuns each ? each : null, object(LockJson::job));
        return leaders == null ? job : leaders;
    }

    private static long timeIfAny(Keys<LockTerm> keys, String name, ToLongFunction<LockTerm> time) {
        Long at = keys.optional(name, term -> time.applyAsLong(term) == NEVER ? null : time.applyAsLong(term), NUMBER);
        return at == null ? NEVER : at;
    }

    private static Leadership leadership(Keys<Leadership> keys) {
        keys.written(
                "takeover",
                leaders -> leaders.longestTakeover(0, NEVER)
                        .map(Leadership.Takeover::nanos)
                        .orElse(null),
                NUMBER);
        keys.written("twoLeaders", leaders -> leaders.twoLeaders(0, NEVER), NUMBER);
        keys.written("twoLeadersSince", leaders -> leaders.twoLeadersSince().orElse(null), NUMBER);
        keys.written(
                "needlessLosses",
                leaders -> (long) leaders.needlessLosses(0, NEVER).size(),
                NUMBER);
        return new Leadership(
                keys.key("terms", Leadership::terms, list(TERM)), keys.key("endedAt", Leadership::endedAt, NUMBER));
    }

    private static JobRuns job(Keys<JobRuns> keys) {
        keys.written("runs", JobRuns::runs, NUMBER);
        keys.written("completedRuns", JobRuns::completed, NUMBER);
        keys.written("duplicateRuns", JobRuns::duplicates, NUMBER);
        keys.written("missedPeriods", JobRuns::missed, NUMBER);
        return new JobRuns(keys.key("periods", JobRuns::periods, list(PERIOD)));
    }
}
