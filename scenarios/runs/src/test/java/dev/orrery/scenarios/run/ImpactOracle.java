package dev.orrery.scenarios.run;

import static java.util.Objects.requireNonNull;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.LongStream;

/** The impact table as the metrics reference defines it, calculated from the text of {@code history.edn} without any of Orrery's code. */
final class ImpactOracle {
    private static final long SECOND = 1_000_000_000;
    private static final long NEVER = Long.MAX_VALUE;
    private static final long DELAY = 70_000_000;
    private static final Pattern EVENT =
            Pattern.compile(":time (\\d+), :type :(\\w+), :process :?(\\w+), :f :([\\w-]+)(.*)");

    private record Call(long from, long to, boolean succeeded, boolean open) {
        long took() {
            return to - from;
        }
    }

    private record Span(long from, long to) {}

    private final List<Call> calls = new ArrayList<>();
    private final List<Call> noise = new ArrayList<>();
    private final List<Call> stillSlow = new ArrayList<>();
    private final List<Span> faults = new ArrayList<>();
    private final long timeout;
    private final long warmUp;
    private final long end;
    private final long slow;
    private long slowBefore = NEVER;
    private long delayedFrom = NEVER;
    private final List<Long> instants = new ArrayList<>();
    private final boolean endsInOutage;

    /** Reads a history whose requests were sent when they were due. It ignores the faults that started at the given times. */
    ImpactOracle(String history, List<Long> withoutEffect, long timeout, long warmUp, long end) {
        this.timeout = timeout;
        this.warmUp = warmUp;
        this.end = end;
        Map<String, Long> started = new TreeMap<>();
        Map<String, Long> active = new TreeMap<>();
        for (Matcher event = EVENT.matcher(history); event.find(); ) {
            long time = Long.parseLong(event.group(1));
            String f = event.group(4);
            if (f.startsWith("start-")) {
                active.put(f.substring(6), time);
                delayedFrom = f.equals("start-delay") ? time : delayedFrom;
            } else if (f.startsWith("stop-")) {
                faults.add(new Span(requireNonNull(active.remove(f.substring(5))), time));
            } else if (event.group(3).equals("nemesis")) {
                faults.add(new Span(time, time + SECOND));
                instants.add(time);
            } else if (event.group(2).equals("invoke")) {
                started.put(event.group(3), time);
            } else {
                boolean open = event.group(5).contains("open at the end");
                calls.add(new Call(
                        requireNonNull(started.remove(event.group(3))),
                        open ? end : time,
                        event.group(2).equals("ok"),
                        open));
            }
        }
        active.values().forEach(from -> faults.add(new Span(from, NEVER)));
        faults.removeIf(fault -> withoutEffect.contains(fault.from));
        faults.sort(Comparator.comparingLong(Span::from));
        calls.sort(Comparator.comparingLong(Call::from));
        slow = Math.max(SECOND / 10, 10 * percentile(select(calls, Call::succeeded), 50));
        long lastSuccess = select(calls, Call::succeeded).stream()
                .mapToLong(Call::to)
                .max()
                .orElse(0);
        endsInOutage = calls.stream()
                .anyMatch(call -> call.from >= lastSuccess && call.took() >= timeout && end - call.from > timeout);
    }

    /** Returns each period's start, successes, decided requests, p99, outage and recovery (-1 if unknown). The time without a fault is first. */
    List<List<Long>> rows(boolean losesMessages) {
        List<Span> outages = outages();
        findNoise(losesMessages);
        List<Span> periods = periods(outages);
        List<Call> left = new ArrayList<>(calls);
        List<Span> taken = new ArrayList<>();
        List<List<Long>> rows = new ArrayList<>();
        for (int i = periods.size() - 1; i >= 0; i--) {
            Span period = periods.get(i);
            long next = taken.stream()
                    .filter(later -> calls.stream()
                            .anyMatch(call -> call.from >= Math.max(period.to, later.from) && call.from < later.to))
                    .mapToLong(later -> Math.max(later.from, period.to))
                    .reduce(NEVER, Math::min);
            List<Call> inFlight = inFlight(i == 0 ? 0 : periods.get(i - 1).from, period.from);
            boolean isKnown = isKnown(periods, i)
                    || calls.stream()
                            .noneMatch(call -> isHurt(call)
                                    && (call.from >= period.from
                                            ? call.from - SECOND < period.to
                                            : inFlight.contains(call)));
            List<Call> candidates =
                    select(left, call -> inFlight.contains(call) || (call.from >= period.from && call.from < next));
            long harm = isKnown ? reach(candidates, period.from, period.to, next) : period.to;
            long hurtUntil = Math.min(
                    next,
                    select(candidates, call -> call.from < harm && isKnown && isHurt(call)).stream()
                            .mapToLong(Call::to)
                            .reduce(period.from, Math::max));
            List<Span> earlier = periods.subList(0, i);
            List<Span> gaps = select(
                    outages,
                    gap -> gap.to > period.from
                            && gap.from < Math.max(harm, hurtUntil)
                            && !(isUnderWay(gap, period.from)
                                    && earlier.stream().anyMatch(other -> other.to > gap.from)));
            long reach = gaps.stream().mapToLong(Span::to).reduce(harm, Math::max);
            List<Call> own = select(candidates, call -> call.from < reach);
            long lastHurt =
                    select(own, this::isHurt).stream().mapToLong(Call::from).reduce(period.from, Math::max);
            long normal = select(calls, call -> call.from > lastHurt).stream()
                    .mapToLong(Call::from)
                    .reduce(hurtUntil, Math::min);
            long recovery = gaps.stream()
                    .mapToLong(gap -> gap.to - Math.min(gap.from, period.from))
                    .reduce(normal - period.from, Math::max);
            boolean wasSeen = own.stream().anyMatch(this::isHurt)
                    || candidates.stream().anyMatch(call -> call.succeeded && call.from >= period.from);
            rows.add(0, row(period.from, own, gaps, isKnown && wasSeen ? recovery : -1));
            left.removeAll(own);
            outages.removeAll(gaps);
            taken.add(new Span(period.from, reach));
        }
        rows.add(0, row(0, left, outages, -1));
        return rows;
    }

    private List<Span> periods(List<Span> outages) {
        List<Span> periods = new ArrayList<>();
        for (Span fault : faults) {
            Span last = periods.isEmpty() ? new Span(-1, -1) : periods.get(periods.size() - 1);
            if ((fault.from < last.to && (fault.from < last.from + SECOND || staysHurt(fault.from)))
                    || outages.stream().anyMatch(gap -> gap.from < last.to && isUnderWay(gap, fault.from))) {
                periods.set(periods.size() - 1, new Span(last.from, Math.max(last.to, fault.to)));
            } else {
                periods.add(fault);
            }
        }
        return periods;
    }

    private boolean isUnderWay(Span gap, long time) {
        return time < gap.to && time - gap.from >= Math.min(slow, SECOND);
    }

    private void findNoise(boolean losesMessages) {
        long first = faults.isEmpty() ? 0 : faults.get(0).from;
        List<Call> before = select(calls, call -> call.from >= first / 2 && call.to < first);
        slowBefore = before.size() < 10
                ? NEVER
                : Math.max(SECOND / 10, 10 * percentile(select(before, Call::succeeded), 50));
        for (int i = 0; i < calls.size(); i++) {
            if (2 * calls.get(i).took() >= Math.min(slow, slowBefore)
                    && !before.isEmpty()
                    && calls.get(i).took() > 1.5 * percentile(before, 100)
                    && calls.get(i).took() > 1.5 * percentile(normalBeforeTheLastFault(calls.get(i).from), 100)
                    && calls.subList(Math.max(0, i - 10), i).stream().anyMatch(this::isHurt)) {
                stillSlow.add(calls.get(i));
            }
        }
        List<Call> single = select(select(calls, this::isHurt), call -> {
            int index = calls.indexOf(call);
            return select(calls.subList(Math.max(0, index - 10), Math.min(calls.size(), index + 11)), this::isHurt)
                            .size()
                    == 1;
        });
        if (losesMessages
                || single.stream()
                        .anyMatch(call -> call.from >= first / 2
                                && faults.stream()
                                        .allMatch(fault -> call.to < fault.from
                                                || (instants.contains(fault.from)
                                                        ? call.from - SECOND >= fault.from
                                                        : call.from - Math.max(SECOND, fault.to - fault.from)
                                                                >= fault.to)))) {
            noise.addAll(single);
        }
    }

    private List<Call> normalBeforeTheLastFault(long time) {
        long start = select(faults, fault -> fault.from <= time).stream()
                .mapToLong(Span::from)
                .max()
                .orElse(0);
        return select(calls, call -> call.from >= start - SECOND && call.to < start && !isHurt(call));
    }

    private boolean isKnown(List<Span> periods, int index) {
        for (int i = index;
                i > 0 && hurtIn((periods.get(i - 1).from + periods.get(i).from) / 2, periods.get(i).from) > 0;
                i--) {
            long earlierEnd = periods.get(i - 1).to;
            if (earlierEnd > periods.get(index).from
                    && calls.stream()
                            .noneMatch(call -> isHurt(call)
                                    && call.from - SECOND >= earlierEnd
                                    && call.from < periods.get(index).to)) {
                return false;
            }
        }
        return hurtIn(periods.get(0).from / 2, periods.get(0).from) == 0;
    }

    private int hurtIn(long from, long until) {
        return select(
                        calls,
                        call -> call.from >= from
                                && isHurt(call)
                                && (call.to < until || until - call.from >= Math.min(slow, slowBefore)))
                .size();
    }

    private boolean staysHurt(long time) {
        double before = waits(time).average().orElse(0);
        double after = waits(time + SECOND).average().orElse(0);
        return 10L * hurtIn(time - SECOND, time) > Math.max(10, waits(time).count())
                && after < 1.5 * before
                && before < 1.5 * after;
    }

    private LongStream waits(long until) {
        return select(calls, call -> call.from >= until - SECOND && call.from < until).stream()
                .mapToLong(call -> call.succeeded && call.to < until ? call.took() : until - call.from);
    }

    private List<Call> inFlight(long since, long time) {
        long limit = Math.min(slow, slowBefore);
        List<Call> completed = select(calls, call -> call.from >= since && call.to < time);
        return !completed.isEmpty() && completed.get(completed.size() - 1).took() >= limit
                ? List.of()
                : select(
                        calls,
                        call -> call.from >= since && call.from < time && call.to >= time && time - call.from < limit);
    }

    private long reach(List<Call> candidates, long from, long reach, long next) {
        long last = select(candidates, call -> call.from < reach && isHurt(call)).stream()
                .mapToLong(Call::from)
                .max()
                .orElse(-1);
        long quiet = last < 0 ? 0 : firstGood(candidates, Math.max(from, last), SECOND);
        long proof = SECOND;
        long previous = from;
        for (Call call : select(candidates, call -> call.from >= from && call.from < reach && isHurt(call))) {
            proof = Math.max(proof, 2 * (call.from - previous));
            previous = call.from;
        }
        long limit = firstGood(
                candidates,
                select(candidates, call -> call.from < reach && isHurt(call)).stream()
                        .mapToLong(Call::to)
                        .reduce(reach, Math::max),
                proof);
        List<Call> more = select(candidates, call -> isHurt(call) && call.from >= reach && call.from < limit);
        return !more.isEmpty() ? reach(candidates, from, more.get(0).from + 1, next) : quiet == NEVER ? next : reach;
    }

    private long firstGood(List<Call> some, long after, long wait) {
        return select(some, call -> call.succeeded && !isHurt(call) && call.from - wait >= after).stream()
                .mapToLong(Call::from)
                .min()
                .orElse(NEVER);
    }

    private List<Span> outages() {
        List<Span> gaps = new ArrayList<>();
        long[] times = LongStream.concat(
                        LongStream.of(warmUp, end),
                        select(calls, call -> call.succeeded && call.to > warmUp).stream()
                                .mapToLong(Call::to))
                .sorted()
                .toArray();
        for (int i = 1; i < times.length; i++) {
            long from = times[i - 1];
            long to = times[i];
            List<Call> waiting = select(calls, call -> call.to > from && call.from <= to);
            if (!waiting.isEmpty()) {
                long failedUntil = select(waiting, call -> call.to < to).stream()
                        .mapToLong(Call::to)
                        .max()
                        .orElse(NEVER);
                long resumed = select(waiting, call -> call.to >= to).stream()
                        .mapToLong(Call::from)
                        .min()
                        .orElse(to);
                boolean wasIdle = resumed - failedUntil >= to - resumed && to - resumed < slow;
                gaps.add(new Span(Math.max(from, waiting.get(0).from), wasIdle ? failedUntil : to));
            }
        }
        gaps.removeIf(gap -> gap.to - gap.from < Math.min(slow, SECOND));
        gaps.removeIf(gap -> gap.to - gap.from < 10 * DELAY
                && select(
                                faults,
                                fault -> fault.from < gap.to
                                        && (instants.contains(fault.from) ? fault.from : fault.to) > gap.from - SECOND)
                        .stream()
                        .map(Span::from)
                        .toList()
                        .equals(List.of(delayedFrom)));
        return gaps;
    }

    private List<Long> row(long from, List<Call> all, List<Span> gaps, long recovery) {
        List<Call> due = select(all, call -> call.from >= warmUp && call.from < end);
        List<Call> good = select(due, Call::succeeded);
        long median = percentile(good, 50);
        long max = percentile(good, 100);
        List<Call> timed = select(
                due,
                call -> call.succeeded || call.took() >= timeout || call.took() > (isDecided(call) ? median : max));
        return List.of(
                from,
                (long) select(good, call -> call.took() <= timeout).size(),
                (long) select(due, this::isDecided).size(),
                percentile(timed, 99),
                gaps.stream().mapToLong(gap -> gap.to - gap.from).max().orElse(0),
                recovery);
    }

    private boolean isDecided(Call call) {
        return !call.open || call.took() > timeout || endsInOutage;
    }

    private boolean isHurt(Call call) {
        return !noise.contains(call)
                && (call.took() >= Math.min(slow, slowBefore)
                        || stillSlow.contains(call)
                        || call.took() > timeout
                        || (!call.succeeded && isDecided(call)));
    }

    private static long percentile(List<Call> some, int percent) {
        return some.isEmpty()
                ? 0
                : some.stream().mapToLong(Call::took).sorted().toArray()[(some.size() * percent + 99) / 100 - 1];
    }

    private static <T> List<T> select(List<T> all, Predicate<T> condition) {
        return all.stream().filter(condition).toList();
    }
}
