package comparison;

import static comparison.Steps.*;

import java.security.*;
import java.util.*;

/** Random numbers from known seeds, and hashed collections. */
public final class Chance {
    private Chance() {}

    public static void main(String... names) {
        run(Chance.class, names);
    }

    static void seeded() throws Exception {
        print(new Random(42).nextInt());
        print(new SplittableRandom(42).nextInt());
        print(java.util.random.RandomGenerator.of("L64X128MixRandom") != null);
        print(java.util.random.RandomGeneratorFactory.of("Xoshiro256PlusPlus")
                .create(42)
                .nextInt());
        SecureRandom s = SecureRandom.getInstance("SHA1PRNG");
        s.setSeed(1);
        print("seeded SHA1PRNG " + s.nextInt());
        List<Integer> l = new ArrayList<>(List.of(1, 2, 3, 4, 5));
        Collections.shuffle(l, new Random(1));
        print(l);
        print(UUID.nameUUIDFromBytes(new byte[] {1}));
    }

    static void secure() throws Exception {
        result("strong", () -> SecureRandom.getInstanceStrong().nextInt() != 0);
        result("generateSeed", () -> new SecureRandom().generateSeed(4).length);
        result("getSeed", () -> SecureRandom.getSeed(4).length);
        result("uuid", () -> UUID.randomUUID().version());
        result("drbg", () -> SecureRandom.getInstance("DRBG").nextInt() != 0);
        result("nextBytes params", () -> {
            byte[] b = new byte[8];
            SecureRandom r = SecureRandom.getInstance("DRBG");
            r.nextBytes(b, null);
            return 1;
        });
        attempt("null", () -> new SecureRandom().nextBytes(null));
        result(
                "key",
                () -> javax.crypto.KeyGenerator.getInstance("AES").generateKey().getEncoded().length);
        result("range", () -> {
            int n = new SecureRandom().nextInt(10);
            return n >= 0 && n < 10;
        });
        result("double", () -> new SecureRandom().nextDouble() < 1);
        result("stream", () -> new SecureRandom().ints(3).count());
    }

    static void threadLocalRandom() throws Exception {
        var r = java.util.concurrent.ThreadLocalRandom.current();
        attempt("setSeed", () -> r.setSeed(1));
        attempt("bound 0", () -> r.nextInt(0));
        print(r == java.util.concurrent.ThreadLocalRandom.current());
    }

    static void hashOrder() {
        print(new HashSet<>(List.of("a", "b", "c", "d")));
        print(new IdentityHashMap<>().size());
        Object o = new Object();
        print((o.hashCode() == System.identityHashCode(o)) + " " + (o.hashCode() == o.hashCode()) + " "
                + (System.identityHashCode(null)));
        class H {
            public int hashCode() {
                return 7;
            }
        }
        H h = new H();
        print(h.hashCode() + " " + (System.identityHashCode(h) == 7));
    }
}
