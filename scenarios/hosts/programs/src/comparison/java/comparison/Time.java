package comparison;

import static comparison.Steps.*;

import java.time.*;
import java.time.format.*;
import java.time.temporal.*;
import java.util.*;
import java.util.concurrent.*;
import java.util.concurrent.atomic.*;

/** Clocks, timers, schedules and calendars. */
public final class Time {
    private Time() {}

    public static void main(String... names) {
        run(Time.class, names);
    }

    static long round(long nanos) {
        return (nanos + 20_000_000) / 100_000_000 * 100;
    }

    static void fixedRateWithOverrun() throws Exception {
        ScheduledExecutorService s = Executors.newScheduledThreadPool(1);
        List<Long> at = Collections.synchronizedList(new ArrayList<>());
        long begin = System.nanoTime();
        var f = s.scheduleAtFixedRate(
                () -> {
                    at.add(round(System.nanoTime() - begin));
                    sleep(at.size() == 1 ? 220 : 0);
                },
                100,
                100,
                TimeUnit.MILLISECONDS);
        sleep(620);
        f.cancel(false);
        print(at + " " + f.isCancelled() + " " + f.isDone());
        s.shutdown();
    }

    static void fixedDelayDrifts() throws Exception {
        ScheduledExecutorService s = Executors.newScheduledThreadPool(1);
        List<Long> at = Collections.synchronizedList(new ArrayList<>());
        long begin = System.nanoTime();
        s.scheduleWithFixedDelay(
                () -> {
                    at.add(round(System.nanoTime() - begin));
                    sleep(100);
                },
                0,
                100,
                TimeUnit.MILLISECONDS);
        sleep(550);
        s.shutdown();
        print(at + " " + s.awaitTermination(1, TimeUnit.SECONDS));
    }

    static void scheduleAfterShutdown() throws Exception {
        ScheduledThreadPoolExecutor s = new ScheduledThreadPoolExecutor(1);
        AtomicInteger ran = new AtomicInteger();
        s.schedule(ran::incrementAndGet, 100, TimeUnit.MILLISECONDS);
        s.scheduleAtFixedRate(ran::incrementAndGet, 100, 100, TimeUnit.MILLISECONDS);
        s.shutdown();
        print(s.awaitTermination(2, TimeUnit.SECONDS) + " " + ran);
        ScheduledThreadPoolExecutor t = new ScheduledThreadPoolExecutor(1);
        t.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
        t.schedule(ran::incrementAndGet, 100, TimeUnit.MILLISECONDS);
        t.shutdown();
        print(t.awaitTermination(0, TimeUnit.SECONDS) + " " + ran + " "
                + t.shutdownNow().size());
    }

    static void scheduledFailure() throws Exception {
        ScheduledExecutorService s = Executors.newSingleThreadScheduledExecutor();
        AtomicInteger ran = new AtomicInteger();
        var f = s.scheduleAtFixedRate(
                () -> {
                    if (ran.incrementAndGet() == 2) {
                        throw new IllegalStateException("broken");
                    }
                },
                10,
                10,
                TimeUnit.MILLISECONDS);
        attempt("get", f::get);
        sleep(50);
        print(ran);
        s.shutdown();
    }

    static void removeOnCancel() throws Exception {
        ScheduledThreadPoolExecutor s = new ScheduledThreadPoolExecutor(1);
        var f = s.schedule(() -> {}, 1, TimeUnit.HOURS);
        print(f.getDelay(TimeUnit.MINUTES) >= 59);
        f.cancel(false);
        print(s.getQueue().size());
        s.setRemoveOnCancelPolicy(true);
        s.schedule(() -> {}, 1, TimeUnit.HOURS).cancel(false);
        print(s.getQueue().size() + " " + s.shutdownNow().size());
    }

    static void timerTasks() throws Exception {
        Timer t = new Timer("ticks", true);
        List<Long> at = Collections.synchronizedList(new ArrayList<>());
        long begin = System.nanoTime();
        TimerTask task = new TimerTask() {
            public void run() {
                at.add(round(System.nanoTime() - begin));
                if (at.size() == 3) {
                    cancel();
                }
            }
        };
        t.scheduleAtFixedRate(task, new Date(System.currentTimeMillis() + 100), 100);
        sleep(600);
        print(at + " " + task.cancel() + " " + t.purge());
        attempt("again", () -> t.schedule(task, 1));
        t.cancel();
        attempt(
                "cancelled",
                () -> t.schedule(
                        new TimerTask() {
                            public void run() {}
                        },
                        1));
    }

    static void timerDiesByAnException() throws Exception {
        Timer t = new Timer(true);
        t.schedule(
                new TimerTask() {
                    public void run() {
                        throw new IllegalStateException("x");
                    }
                },
                10);
        sleep(100);
        attempt(
                "later",
                () -> t.schedule(
                        new TimerTask() {
                            public void run() {}
                        },
                        1));
    }

    static void delayQueue() throws Exception {
        record Due(long at, String name) implements Delayed {
            public long getDelay(TimeUnit u) {
                return u.convert(at - System.nanoTime(), TimeUnit.NANOSECONDS);
            }

            public int compareTo(Delayed o) {
                return Long.compare(at, ((Due) o).at);
            }
        }
        DelayQueue<Due> q = new DelayQueue<>();
        print(duration(() -> {
            long now = System.nanoTime();
            q.add(new Due(now + 200_000_000, "late"));
            q.add(new Due(now + 100_000_000, "early"));
            print(q.poll() + " " + q.size());
            print(q.take().name);
        }));
        print(duration(() -> print(q.take().name)));
    }

    static void clocks() {
        Clock c = Clock.fixed(Instant.EPOCH, ZoneOffset.UTC);
        print(LocalDateTime.now(c) + " " + Clock.offset(c, Duration.ofHours(1)).instant() + " "
                + Clock.tick(c, Duration.ofMinutes(1)).millis());
        Instant a = Instant.now();
        sleep(100);
        print(Math.round(Duration.between(a, Instant.now()).toMillis() / 100.0) + " "
                + (Clock.tickSeconds(ZoneOffset.UTC).instant().getNano() == 0));
        print(Math.abs(System.currentTimeMillis() - Instant.now().toEpochMilli()) < 1000);
        print(Math.abs(new Date().getTime() - Calendar.getInstance().getTimeInMillis()) < 1000);
        print(ChronoUnit.DAYS.between(LocalDate.now(), LocalDate.now(ZoneOffset.UTC)));
    }

    static void monotonic() {
        long last = System.nanoTime();
        boolean back = false;
        for (int i = 0; i < 10_000; i++) {
            long next = System.nanoTime();
            back |= next < last;
            last = next;
        }
        print(back);
    }

    static void spinUntilTimeHasPassed() {
        long begin = System.nanoTime();
        while (System.nanoTime() - begin < 20_000_000) {
            Thread.onSpinWait();
        }
        print("20 ms");
        long end = System.currentTimeMillis() + 20;
        while (System.currentTimeMillis() < end) {}
        print("20 ms more");
    }

    static void formats() {
        ZonedDateTime t = ZonedDateTime.of(2026, 3, 29, 1, 30, 0, 0, ZoneId.of("Europe/Berlin"));
        print(t.plusHours(1) + " " + t.plusDays(1).toInstant());
        print(DateTimeFormatter.RFC_1123_DATE_TIME.format(t) + " " + DateTimeFormatter.ISO_WEEK_DATE.format(t));
        print(DateTimeFormatter.ofPattern("EEE d MMM yyyy", Locale.US).format(t));
        print(t.with(TemporalAdjusters.lastDayOfMonth()).getDayOfWeek());
        attempt("parse", () -> LocalDate.parse("2026-02-30"));
    }

    static void nextMidnight() {
        LocalDateTime now = LocalDateTime.of(2026, 1, 31, 23, 59, 59);
        print(Duration.between(now, now.toLocalDate().plusDays(1).atStartOfDay()));
    }

    static void tokenExpiry() {
        Instant until = Instant.now().plusMillis(150);
        int valid = 0;
        while (Instant.now().isBefore(until)) {
            valid++;
            sleep(60);
        }
        print(valid);
    }

    static void sleepsOfAllKinds() {
        print(duration(() -> Thread.sleep(100)));
        print(duration(() -> Thread.sleep(99, 999_999)));
        print(duration(() -> Thread.sleep(Duration.ofMillis(100))));
        print(duration(() -> TimeUnit.MILLISECONDS.sleep(100)));
        print(duration(() -> TimeUnit.SECONDS.sleep(0)));
        print(duration(() -> TimeUnit.SECONDS.sleep(-1)));
        attempt("negative", () -> Thread.sleep(-1));
    }

    static void delayedExecutor() throws Exception {
        Executor later = CompletableFuture.delayedExecutor(100, TimeUnit.MILLISECONDS);
        print(duration(
                () -> print(CompletableFuture.supplyAsync(() -> "done", later).get())));
        print(duration(() -> print(CompletableFuture.supplyAsync(() -> 1)
                .thenCompose(n -> CompletableFuture.supplyAsync(() -> n + 1, later))
                .get())));
    }
}
