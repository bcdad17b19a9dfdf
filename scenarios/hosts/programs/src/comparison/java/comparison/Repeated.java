package comparison;

import static comparison.Steps.*;

import java.io.*;
import java.nio.file.*;
import java.util.*;
import java.util.concurrent.*;

/** Programs that print something else in each run on the JDK, and always the same with one seed. */
public final class Repeated {
    private Repeated() {}

    public static void main(String... names) {
        run(Repeated.class, names);
    }

    static void calendar() {
        print(Calendar.getInstance().getTimeInMillis());
    }

    static void lastModified() throws Exception {
        File f = new File("a");
        new FileOutputStream(f).close();
        print(f.lastModified());
        print(Files.getLastModifiedTime(f.toPath()));
    }

    static void age() throws Exception {
        File f = new File("a");
        new FileOutputStream(f).close();
        print("age in days " + (System.currentTimeMillis() - f.lastModified()) / 86_400_000);
    }

    static void enumOrder() {
        print(new HashSet<>(Arrays.asList(TimeUnit.values())));
    }

    static void classOrder() {
        print(new HashSet<>(Arrays.asList(String.class, Integer.class, List.class, Map.class, Set.class, Long.class)));
    }

    static void ownEnumOrder() {
        print(new HashSet<>(Arrays.asList(E.values())));
    }

    enum E {
        A,
        B,
        C,
        D,
        F,
        G,
        H
    }

    static void property() {
        print(System.getProperty("x.y"));
        System.setProperty("x.y", "" + new Random().nextInt(100));
    }

    static void lambdaName() {
        Runnable r = () -> {};
        print(r);
    }

    static void generatedNames() {
        Runnable lambda = () -> {};
        Object proxy = java.lang.reflect.Proxy.newProxyInstance(
                Repeated.class.getClassLoader(), new Class<?>[] {Runnable.class}, (p, m, a) -> "x");
        System.out.println(lambda + " " + proxy.getClass());
        new IllegalStateException(proxy.getClass().getName()).printStackTrace(System.out);
    }

    static void objectString() {
        print(new Object());
    }

    static void pid() {
        print(ProcessHandle.current().pid());
    }

    static void memory() {
        print(Runtime.getRuntime().freeMemory());
    }

    static void env() {
        print(System.getProperty("user.name")
                + Runtime.getRuntime().availableProcessors()
                + TimeZone.getDefault().getID()
                + Locale.getDefault());
    }

    static void charsetOrder() {
        print(new HashSet<>(
                List.of(java.nio.charset.StandardCharsets.UTF_8, java.nio.charset.StandardCharsets.US_ASCII)));
    }

    static void localeThreads() throws Exception {
        ConcurrentHashMap<Thread, Integer> m = new ConcurrentHashMap<>();
        for (int i = 0; i < 6; i++) m.put(new Thread(() -> {}, "t" + i), i);
        print(m.values());
    }

    static void uuid() {
        print(UUID.randomUUID());
    }

    static void secure() throws Exception {
        print(java.security.SecureRandom.getInstanceStrong().nextInt());
        print(Arrays.toString(new java.security.SecureRandom().generateSeed(4)));
        print(Arrays.toString(java.security.SecureRandom.getSeed(4)));
    }

    static void secureSeed() throws Exception {
        print(Arrays.toString(new java.security.SecureRandom().generateSeed(4)));
    }

    static void rsaKey() throws Exception {
        print(java.security.KeyPairGenerator.getInstance("EC")
                .generateKeyPair()
                .getPublic()
                .hashCode());
    }

    static void splittable() {
        print(new SplittableRandom().nextInt() + " "
                + java.util.random.RandomGenerator.getDefault().nextInt() + " "
                + java.util.random.RandomGeneratorFactory.of("L128X256MixRandom")
                        .create()
                        .nextInt());
    }

    static void mathRandom() {
        print(Math.random() + " " + StrictMath.random());
    }

    static void setOf() {
        print(Set.of(1, 2, 3, 4, 5, 6, 7));
        print(Map.of("a", 1, "b", 2, "c", 3).keySet());
    }

    static void stream() {
        print(java.util.stream.IntStream.range(0, 1000)
                .parallel()
                .boxed()
                .collect(java.util.stream.Collectors.toCollection(ConcurrentLinkedQueue::new))
                .toString()
                .hashCode());
    }

    static void upTime() {
        print(java.lang.management.ManagementFactory.getRuntimeMXBean().getStartTime());
    }

    static void cpuTime() {
        print(java.lang.management.ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime());
    }

    static void env2() {
        print(System.getenv().size() + " " + new File(".").getAbsolutePath());
    }

    static void fsSpace() throws Exception {
        print(new File(".").getUsableSpace());
    }

    static void dateString() {
        print(new Date() + " " + String.format("%tF", Calendar.getInstance()) + " "
                + new java.text.SimpleDateFormat("yyyy-MM-dd").format(new Date()));
    }

    static void timeOfLog() {
        print(new java.util.logging.LogRecord(java.util.logging.Level.INFO, "x").getInstant());
    }

    static void ntime() {
        print(java.time.InstantSource.system().instant() + " " + java.time.Year.now() + " "
                + java.time.chrono.JapaneseDate.now() + " "
                + Calendar.getInstance(new Locale("th", "TH")).get(Calendar.DAY_OF_YEAR));
    }

    static void cores() throws Exception {
        int n = Runtime.getRuntime().availableProcessors();
        ExecutorService e = Executors.newFixedThreadPool(n);
        List<String> order = Collections.synchronizedList(new ArrayList<>());
        for (int i = 0; i < 12; i++) {
            int k = i;
            e.submit(() -> {
                sleep(3);
                order.add("" + k);
            });
        }
        e.shutdown();
        e.awaitTermination(5, TimeUnit.SECONDS);
        print("the last task was " + order.get(11));
    }
}
