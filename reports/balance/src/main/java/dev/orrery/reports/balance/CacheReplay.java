package dev.orrery.reports.balance;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.orrery.reports.keys.FingerprintIndex;
import dev.orrery.reports.keys.KeyCounts;
import dev.orrery.reports.log.LoggedRequest;
import dev.orrery.reports.text.Format;
import dev.orrery.scenarios.language.keys.Sizes;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The requests of a file in their order, as far as a cache needs them. */
public final class CacheReplay {
    /** The unit in which nginx charges a cached file against {@code max_size} on the usual file systems, in bytes. */
    private static final long BLOCK = 4096;

    /** The usual bytes that nginx stores before the body: its own header, the key and the response headers. */
    private static final long HEADER = 600;

    /**
     * The outcome of some requests, as fractions of them.
     *
     * @param cold the misses in caches that were not full yet, which earlier traffic might have prevented
     */
    record Result(double hitRate, double cold) {
        boolean isLowerBound() {
            return cold > 0.01;
        }

        /** Returns whether a longer warm-up could prevent over a tenth of the misses, so that the origin load is unknown. */
        boolean isTooCold() {
            return isLowerBound() && cold > (1 - hitRate) / 10;
        }

        String text() {
            return (isLowerBound() ? ">=" : "") + Format.percent(hitRate);
        }
    }

    /** A request apart from its key, with its start and its duration in nanoseconds. */
    record Visit(long start, long nanos, long bytes, boolean isCacheable, String server) {
        /** A line of a list of keys. */
        static final Visit LISTED = new Visit(LoggedRequest.UNKNOWN, -1, 0, true, "");
    }

    /** The size as the user wrote it. */
    final String text;

    final long size;
    final boolean isBytes;
    int requests;

    /** Whether the times are exact enough to show which requests overlap. */
    boolean hasTimes = true;

    /** The number of distinct entries. */
    int entries;

    /** The logged servers, in order of first appearance. The name is empty if the log has none. */
    final List<String> servers = new ArrayList<>();

    private int[] entryOf = new int[1024];
    private int[] serverOf = new int[1024];

    /** The start of each request, in nanoseconds. */
    private long[] starts = new long[1024];

    /** The nanoseconds that the first request for each entry took, which was nearly always a miss. */
    private long[] missNanos = new long[1024];

    /** The hashed key of each entry. As in {@code KeyCounts}, keys are numbered in order of first appearance. */
    private int[] keyOf = new int[1024];

    /** The space that each entry needs, in keys or blocks. */
    private long[] sizes = new long[1024];

    private long totalSize;
    private boolean hasBytes;
    private final FingerprintIndex entryNumbers = new FingerprintIndex();
    private final FingerprintIndex keyNumbers = new FingerprintIndex();
    private final Map<String, Integer> serverNumbers = new LinkedHashMap<>();
    private final BitSet uncacheable = new BitSet();

    /** Creates an empty replay for caches of a size such as {@code 10000} keys or {@code 64MiB}. */
    public CacheReplay(String text) {
        this.text = text;
        isBytes = text.matches("\\d{1,9} ?[A-Za-z]+");
        size = isBytes ? Sizes.parse(text) : text.matches("\\d{1,12}") ? Long.parseLong(text) : 0;
        if (capacity(size) < 1 || size > 1L << 47) {
            throw new IllegalArgumentException(
                    "--cache-size must be a number of keys, or from 4KiB to 128TiB, not '" + text + "'");
        }
    }

    /** Converts a size in keys or bytes to the unit of the entries. */
    long capacity(long someSize) {
        return isBytes ? someSize / BLOCK : someSize;
    }

    /**
     * Appends a request. An entry's size is its largest response, because a 304 or a 206 is not the whole entry.
     *
     * @param url the URL if it can distinguish the responses for one key, and otherwise null
     */
    void add(String key, @Nullable String url, Visit visit) {
        int entry = number(entryNumbers, url == null ? key : key + " " + url);
        if (requests == entryOf.length) {
            entryOf = Arrays.copyOf(entryOf, 2 * requests);
            serverOf = Arrays.copyOf(serverOf, 2 * requests);
            starts = Arrays.copyOf(starts, 2 * requests);
        }
        if (entry == sizes.length) {
            sizes = Arrays.copyOf(sizes, 2 * entry);
            keyOf = Arrays.copyOf(keyOf, 2 * entry);
            missNanos = Arrays.copyOf(missNanos, 2 * entry);
        }
        if (entry == entries) {
            missNanos[entry] = visit.nanos;
            keyOf[entries++] = url == null ? entry : number(keyNumbers, key);
        }
        long needed = Math.max(sizes[entry], isBytes ? Math.ceilDiv(Math.max(0, visit.bytes) + HEADER, BLOCK) : 1);
        totalSize += needed - sizes[entry];
        sizes[entry] = needed;
        hasBytes |= visit.bytes > 0;
        hasTimes &= visit.start != LoggedRequest.UNKNOWN && visit.nanos >= 0;
        starts[requests] = visit.start;
        uncacheable.set(requests, !visit.isCacheable);
        serverOf[requests] = serverNumbers.computeIfAbsent(visit.server, first -> {
            servers.add(first);
            return servers.size() - 1;
        });
        entryOf[requests++] = entry;
    }

    private static int number(FingerprintIndex numbers, String text) {
        return numbers.numberOf(FingerprintIndex.fingerprint(text.getBytes(ISO_8859_1)));
    }

    /** Throws an {@link IllegalArgumentException} if the file does not allow a replay. */
    void check(KeyCounts keys) {
        if (requests != keys.requests()) {
            throw new IllegalArgumentException("--cache-size needs a line for each request, not counts");
        } else if (isBytes && !hasBytes) {
            throw new IllegalArgumentException(
                    "--cache-size in bytes needs an access log with sizes; give a number of keys");
        } else if (isSorted()) {
            throw new IllegalArgumentException(
                    "--cache-size needs the requests in their real order, but this file is sorted by key");
        }
    }

    /** Returns whether several entries repeat, but only directly after themselves. */
    private boolean isSorted() {
        return entries > 2
                && requests >= 2 * entries
                && IntStream.range(1, requests).allMatch(request -> entryOf[request] >= entryOf[request - 1]);
    }

    /** Returns whether the entries so far would fill a number of caches. */
    boolean fills(int caches) {
        return totalSize / caches >= capacity(size);
    }

    int entryOf(int request) {
        return entryOf[request];
    }

    int keyOf(int request) {
        return keyOf[entryOf[request]];
    }

    /** Returns the position of a request's server among the {@link #servers}. */
    int serverOf(int request) {
        return serverOf[request];
    }

    long sizeOf(int entry) {
        return sizes[entry];
    }

    /** Returns the time from which a cache has the entry that a request missed. */
    long storedAt(int request) {
        return starts[request] + missNanos[entryOf[request]];
    }

    /** Returns whether a request started before a time, as far as the log shows. */
    boolean startsBefore(int request, long time) {
        return hasTimes && starts[request] < time;
    }

    boolean isCacheable(int request) {
        return !uncacheable.get(request);
    }
}
