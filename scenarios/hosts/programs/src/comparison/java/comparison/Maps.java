package comparison;

import static comparison.Steps.*;

import java.util.*;
import java.util.concurrent.*;
import java.util.concurrent.atomic.*;
import java.util.function.*;

/** Maps whose functions wait. */
public final class Maps {
    private Maps() {}

    public static void main(String... names) {
        run(Maps.class, names);
    }

    static ConcurrentHashMap<String, Integer> map() {
        return new ConcurrentHashMap<>(Map.of("n", 0));
    }

    static void race(String name, Consumer<ConcurrentHashMap<String, Integer>> other) throws Exception {
        ConcurrentHashMap<String, Integer> m = map();
        int[] calls = {0};
        Thread a = start(() -> m.compute("n", (k, v) -> {
            calls[0]++;
            sleep(300);
            return v == null ? -1 : v + 1;
        }));
        sleep(100);
        other.accept(m);
        a.join();
        print(name + " during compute -> " + m + ", function called " + calls[0] + " times");
    }

    static void computeAndPut() throws Exception {
        race("put 100", m -> m.put("n", 100));
        race("replace 0 by 100", m -> m.replace("n", 0, 100));
        race("remove", m -> m.remove("n"));
        race("replaceAll +100", m -> m.replaceAll((k, v) -> v + 100));
        race("merge +100", m -> m.merge("n", 100, Integer::sum));
        race("clear", Map::clear);
        race("putAll 100", m -> m.putAll(Map.of("n", 100)));
    }

    static void absentAndPut() throws Exception {
        ConcurrentHashMap<String, Integer> m = new ConcurrentHashMap<>();
        Thread a = start(() -> print("computeIfAbsent gives "
                + m.computeIfAbsent("k", k -> {
                    sleep(300);
                    return 1;
                })));
        sleep(100);
        print("putIfAbsent gives " + m.putIfAbsent("k", 2));
        a.join();
        print(m);
    }

    static void nested() throws Exception {
        ConcurrentHashMap<String, Integer> m = new ConcurrentHashMap<>();
        result("same key", () -> m.computeIfAbsent("a", k -> m.computeIfAbsent("a", j -> 1)));
    }

    static void changedInside() throws Exception {
        HashMap<String, Integer> h = new HashMap<>();
        result(
                "HashMap changed by its function",
                () -> h.computeIfAbsent("a", k -> {
                    h.put("b", 1);
                    return 1;
                }));
        TreeMap<String, Integer> tr = new TreeMap<>();
        result(
                "TreeMap changed by its function",
                () -> tr.computeIfAbsent("a", k -> {
                    tr.put("b", 1);
                    return 1;
                }));
    }

    static void edge() throws Exception {
        ConcurrentHashMap<String, Integer> m = map();
        result("null key", () -> m.computeIfAbsent(null, k -> 1));
        result("null function", () -> m.compute("a", null));
        result("null value", () -> m.merge("a", null, Integer::sum));
        result("function gives null", () -> m.compute("n", (k, v) -> null));
        print(m);
        result(
                "throws",
                () -> m.computeIfAbsent("x", k -> {
                    throw new IllegalStateException("x");
                }));
        print(m);
        result("immutable", () -> Map.of("a", 1).computeIfAbsent("a", k -> 1));
        result("HashMap null key", () -> new HashMap<String, Integer>().computeIfAbsent(null, k -> 1));
        AtomicInteger calls = new AtomicInteger();
        HashMap<String, Integer> own = new HashMap<>() {
            @Override
            public Integer computeIfAbsent(String k, Function<? super String, ? extends Integer> f) {
                calls.incrementAndGet();
                return super.computeIfAbsent(k, f);
            }
        };
        ((Map<String, Integer>) own).computeIfAbsent("a", k -> 1);
        print("own method called " + calls);
        LinkedHashMap<String, Integer> lru = new LinkedHashMap<>(4, .7f, true);
        lru.put("a", 1);
        lru.put("b", 2);
        ((Map<String, Integer>) lru).computeIfAbsent("a", k -> 3);
        print(lru);
    }

    static void newKeySet() throws Exception {
        ConcurrentHashMap<String, LongAdder> m = new ConcurrentHashMap<>();
        List<Thread> l = new ArrayList<>();
        for (int i = 0; i < 20; i++)
            l.add(start(() -> {
                for (int k = 0; k < 50; k++)
                    m.computeIfAbsent("k" + k % 5, x -> new LongAdder()).increment();
            }));
        for (Thread t : l) t.join();
        print(new TreeMap<>(m));
    }

    static void forEachParallel() throws Exception {
        ConcurrentHashMap<Integer, Integer> m = new ConcurrentHashMap<>();
        for (int i = 0; i < 1000; i++) m.put(i, i);
        print(m.reduceValuesToInt(1, x -> x, 0, Integer::sum));
    }

    static void caches() throws Exception {
        Map<String, String> cache = new ConcurrentHashMap<>();
        Function<String, String> f = k -> {
            sleep(100);
            return k + "!";
        };
        Thread a = start(() -> cache.computeIfAbsent("a", f)), b = start(() -> cache.computeIfAbsent("b", f));
        print(duration(() -> {
                    a.join();
                    b.join();
                })
                != null);
        result("get while computing", () -> {
            Thread c = start(() -> cache.computeIfAbsent("c", f));
            sleep(30);
            String g = cache.get("c");
            c.join();
            return g + " " + cache.size();
        });
    }
}
