package dev.orrery.junit;

import dev.orrery.scenarios.coverage.ClassFile;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * Finds calls that would let two runs of one seed differ, such as those of the wall clock, in the classes of servers and clients and
 * in the classes of their packages that they use. They are read from the class files, because such a call rarely changes a short run.
 */
final class ForbiddenCalls {
    private static final String CLOCK = "read the time from Host.clock()";
    private static final String RANDOM = "get random numbers from Host.random()";
    private static final String THREADS = "set a timer with Host.after, because all handlers run on one thread";

    /** The forbidden methods and classes, and what to do instead. After {@code ()} only a call without arguments is forbidden. */
    private static final Map<String, String> INSTEAD = new LinkedHashMap<>();

    static {
        for (String call : new String[] {
            "java.lang.System.currentTimeMillis",
            "java.lang.System.nanoTime",
            "java.time.Instant.now()",
            "java.time.LocalDateTime.now()",
            "java.time.OffsetDateTime.now()",
            "java.time.ZonedDateTime.now()",
            "java.util.Date.<init>()"
        }) {
            INSTEAD.put(call, CLOCK);
        }
        for (String call : new String[] {
            "java.lang.Math.random",
            "java.util.Random.<init>()",
            "java.util.SplittableRandom.<init>()",
            "java.security.SecureRandom.<init>",
            "java.util.UUID.randomUUID",
            "java.util.concurrent.ThreadLocalRandom.current"
        }) {
            INSTEAD.put(call, RANDOM);
        }
        for (String call : new String[] {
            "java.lang.Thread.<init>",
            "java.lang.Thread.sleep",
            "java.lang.Thread.ofVirtual",
            "java.lang.Thread.startVirtualThread",
            "java.util.Timer.<init>",
            "java.util.concurrent.Executors",
            "java.util.concurrent.ThreadPoolExecutor.<init>",
            "java.util.concurrent.CompletableFuture.runAsync",
            "java.util.concurrent.CompletableFuture.supplyAsync"
        }) {
            INSTEAD.put(call, THREADS);
        }
    }

    /** Runs programs whose threads and clocks are simulated. */
    private static final String PROGRAMS = "dev.orrery.programs.";

    private ForbiddenCalls() {}

    /**
     * Returns a line for each forbidden call.
     *
     * @param test the test, whose own code may call anything
     * @param allowed calls that are not returned, such as {@code java.lang.System.nanoTime}
     */
    static Set<String> in(Collection<Class<?>> classes, Class<?> test, List<String> allowed) {
        Set<String> found = new TreeSet<>();
        Set<String> seen =
                new LinkedHashSet<>(List.of(test.getName(), test.getNestHost().getName()));
        Deque<String> left = new ArrayDeque<>();
        classes.stream()
                .map(Class::getName)
                .filter(name -> !name.startsWith(PROGRAMS))
                .filter(seen::add)
                .forEach(left::add);
        Set<String> packages = new LinkedHashSet<>();
        classes.forEach(each -> packages.add(each.getPackageName()));
        while (!left.isEmpty()) {
            String name = left.remove();
            for (String call : ClassFile.of(name, test.getClassLoader()).calls()) {
                String owner = call.substring(0, call.lastIndexOf('.'));
                String instead = INSTEAD.getOrDefault(call, INSTEAD.get(owner));
                String readable = call.replaceFirst("(\\.<init>)?(\\(\\))?$", "");
                if (instead != null && !allowed.contains(readable)) {
                    found.add(name + " uses " + readable + ": " + instead);
                }
                int end = owner.lastIndexOf('.');
                if (end > 0 && packages.contains(owner.substring(0, end)) && seen.add(owner)) {
                    left.add(owner);
                }
            }
        }
        return found;
    }
}
