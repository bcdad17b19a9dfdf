package dev.orrery.scenarios.samples;

import dev.orrery.reports.keys.KeyCounts;
import dev.orrery.scenarios.language.Problem;
import dev.orrery.scenarios.language.form.Flow;
import dev.orrery.sim.check.Counted;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The keys of a file that a workload uses: all of them if they fit into a scenario. Otherwise the most requested keys keep their requests, and
 * a sample of the other keys shares the remaining requests. So hot keys get the same fraction of the load as in the file.
 *
 * @param names the keys, starting with the most requested
 * @param requests the requests for each key, which add up to the requests in the file
 * @param distinct the number of distinct keys in the file
 * @param description the detected format of the file
 * @param warnings what was skipped or sampled
 * @param doubts the reasons why the requests may not be the file's load, each with a fix
 */
public record KeySample(
        List<String> names,
        List<Long> requests,
        int distinct,
        String description,
        List<String> warnings,
        List<String> doubts) {
    /** The maximum number of keys. */
    public static final int MAX_KEYS = 10_000;

    /** The maximum size of the names in YAML. It leaves room in the 1 MiB that a scenario may have. */
    static final int MAX_BYTES = 768 << 10;

    /** Copies the lists. */
    public KeySample {
        names = List.copyOf(names);
        requests = List.copyOf(requests);
        warnings = List.copyOf(warnings);
        doubts = List.copyOf(doubts);
    }

    /** Selects the keys. */
    public static KeySample of(KeyCounts counts) throws MeasurementException {
        for (int limit = Math.min(MAX_KEYS, counts.size()); limit > 0; limit = limit * 3 / 4) {
            int[] hottest = counts.hottest(limit == counts.size() ? limit : limit / 2);
            Map<Integer, Long> chosen = choose(counts, hottest, limit - hottest.length);
            List<String> names = new ArrayList<>();
            long bytes = 0;
            for (int key : chosen.keySet()) {
                String name = name(counts, key);
                names.add(name);
                bytes += Flow.text(name).getBytes(StandardCharsets.UTF_8).length;
            }
            if (bytes > MAX_BYTES) {
                continue;
            }
            List<String> warnings = new ArrayList<>(counts.warnings());
            if (limit < counts.size()) {
                warnings.add("the file has " + Counted.of(counts.size(), "distinct key") + ", but a run has at most "
                        + Counted.of(MAX_KEYS, "key") + " and " + (MAX_BYTES >> 10) + " KiB of names: it uses the "
                        + Counted.of(hottest.length, "most requested key") + ", and a sample of "
                        + Counted.of(names.size() - hottest.length, "key") + " gets all other requests");
            }
            return new KeySample(
                    names,
                    List.copyOf(chosen.values()),
                    counts.size(),
                    counts.description(),
                    warnings,
                    counts.doubts());
        }
        throw new MeasurementException("a key is longer than " + (MAX_BYTES >> 10) + " KiB");
    }

    /** Returns the requests by key. Each sampled key takes over the requests of the keys that were skipped before it. */
    private static Map<Integer, Long> choose(KeyCounts counts, int[] hottest, int sampled) {
        Map<Integer, Long> chosen = new LinkedHashMap<>();
        BitSet isHot = new BitSet();
        long left = counts.requests();
        for (int key : hottest) {
            isHot.set(key);
            left -= counts.requests(key);
            if (counts.requests(key) > 0) {
                chosen.put(key, counts.requests(key));
            }
        }
        int slots = sampled;
        long collected = 0;
        for (int key = isHot.nextClearBit(0); left > 0; key = isHot.nextClearBit(key + 1)) {
            collected += counts.requests(key);
            if (collected > (left - 1) / slots) {
                chosen.put(key, collected);
                left -= collected;
                collected = 0;
                slots--;
            }
        }
        return chosen;
    }

    private static String name(KeyCounts counts, int key) throws MeasurementException {
        String name = counts.text(key);
        if (name.isEmpty()) {
            throw new MeasurementException("a key is empty: remove the requests that have no key");
        }
        if (!Arrays.equals(name.getBytes(StandardCharsets.UTF_8), counts.key(key))) {
            throw new MeasurementException("the key " + Problem.quoted(name) + " is not UTF-8: save the file as UTF-8");
        }
        return name;
    }
}
