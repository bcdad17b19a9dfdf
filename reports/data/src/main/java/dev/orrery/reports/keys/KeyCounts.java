package dev.orrery.reports.keys;

import dev.orrery.reports.input.InvalidLineException;
import dev.orrery.reports.text.Format;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.function.ToLongFunction;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The distinct keys of a file, with the requests and bytes of each. Keys are numbered from 0 in order of first appearance.
 *
 * <p>Keys are told apart by a 64-bit hash. Among ten million keys, two are confused with a probability of 3 in a million.
 */
public final class KeyCounts {
    /** The maximum number of distinct keys. */
    public static final int MAX_KEYS = 10_000_000;

    private static final long MEMORY_FOR_KEY_TEXT = 64L << 20;
    private static final int BATCH = 128;

    @SuppressWarnings("ArrayRecordComponent") // Requests are never compared.
    private record Request(byte[] key, long count, long bytes, long line) {}

    private final KeyStore keys = new KeyStore(MEMORY_FOR_KEY_TEXT);
    private final KeyReader source;
    private long[] requests = new long[1024];
    private long[] bytes;
    private long totalRequests;
    private long totalBytes;

    private KeyCounts(KeyReader source) {
        this.source = source;
        this.bytes = new long[source.hasBytes() ? requests.length : 0];
    }

    /**
     * Reads a file.
     *
     * @param field see {@link KeyFields#key()}
     * @throws InvalidLineException if the file is invalid or ambiguous, or has no keys or too many
     */
    public static KeyCounts read(Path file, @Nullable String field) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            return read(KeyReader.open(in, KeyFields.of(field)));
        }
    }

    /**
     * Reads all remaining keys of a reader.
     *
     * @throws InvalidLineException if a line is invalid, or there are no keys or too many
     */
    public static KeyCounts read(KeyReader reader) throws IOException {
        return read(reader, MAX_KEYS);
    }

    static KeyCounts read(KeyReader reader, int maxKeys) throws IOException {
        KeyCounts counts = new KeyCounts(reader);
        FingerprintIndex index = new FingerprintIndex();
        List<Request> batch = new ArrayList<>();
        long[] fingerprints = new long[BATCH];
        int[] numbers = new int[BATCH];
        do {
            batch.clear();
            while (batch.size() < BATCH && reader.next()) {
                byte[] key = reader.key();
                fingerprints[batch.size()] = FingerprintIndex.fingerprint(key);
                batch.add(new Request(
                        key, reader.entry().requests(), reader.entry().bytes(), reader.line()));
            }
            index.numbersOf(fingerprints, batch.size(), numbers);
            for (int i = 0; i < batch.size(); i++) {
                if (numbers[i] == maxKeys) {
                    throw new InvalidLineException(
                            batch.get(i).line(),
                            "the file has more than " + Format.count(maxKeys)
                                    + " distinct keys, which is the limit; use only part of it, such as the lines"
                                    + " before this one");
                }
                counts.add(numbers[i], batch.get(i));
            }
        } while (batch.size() == BATCH);
        if (counts.totalRequests == 0) {
            throw new InvalidLineException(
                    1, String.join("; ", "the file has no requests for any key", counts.description()));
        }
        return counts;
    }

    private void add(int number, Request request) throws IOException {
        if (number == keys.size()) {
            keys.add(request.key());
            if (number == requests.length) {
                requests = Arrays.copyOf(requests, Math.min(MAX_KEYS, 2 * number));
                bytes = hasBytes() ? Arrays.copyOf(bytes, requests.length) : bytes;
            }
        }
        requests[number] += request.count();
        totalRequests += request.count();
        if (hasBytes()) {
            bytes[number] += request.bytes();
            totalBytes += request.bytes();
        }
        if (Math.max(totalRequests, totalBytes) > Long.MAX_VALUE / 1000) {
            throw new InvalidLineException(
                    request.line(), "the requests or bytes add up to more than 9 × 10^15; check their columns");
        }
    }

    /**
     * Merges the keys that have the same part, such as a hash tag, into one key. Returns this object if no keys are merged.
     */
    public KeyCounts groupedBy(UnaryOperator<byte[]> part) {
        boolean[] differs = {false};
        keys.forEach((key, index) -> differs[0] |= !Arrays.equals(key, part.apply(key)));
        if (!differs[0]) {
            return this;
        }
        KeyCounts groups = new KeyCounts(source);
        FingerprintIndex numbers = new FingerprintIndex();
        keys.forEach((key, index) -> {
            byte[] group = part.apply(key);
            try {
                groups.add(
                        numbers.numberOf(FingerprintIndex.fingerprint(group)),
                        new Request(group, requests[index], bytes(index), 0));
            } catch (IOException failed) {
                throw new IllegalStateException("cannot group the keys", failed);
            }
        });
        return groups.size() == size() ? this : groups;
    }

    /** Returns the number of distinct keys, at least 1. */
    public int size() {
        return keys.size();
    }

    /** Returns the bytes of a key. */
    public byte[] key(int index) {
        return keys.get(index);
    }

    /** Returns a key decoded as UTF-8. */
    public String text(int index) {
        return new String(key(index), StandardCharsets.UTF_8);
    }

    /** Returns the number of requests for all keys, at least 1. */
    public long requests() {
        return totalRequests;
    }

    /** Returns the number of requests for a key. */
    public long requests(int index) {
        return requests[index];
    }

    /** Returns whether the file has the sizes of requests. */
    public boolean hasBytes() {
        return bytes.length > 0;
    }

    /** Returns the bytes that all requests for a key transferred; 0 if the file does not say. */
    public long bytes(int index) {
        return hasBytes() ? bytes[index] : 0;
    }

    /** Returns the hash of each key. */
    public long[] hashes(ToLongFunction<byte[]> function) {
        long[] hashes = new long[size()];
        keys.forEach((key, index) -> hashes[index] = function.applyAsLong(key));
        return hashes;
    }

    /** Returns the indices of the most requested keys, in descending order of requests and then in file order. */
    public int[] hottest(int count) {
        Comparator<Integer> coldestFirst =
                Comparator.<Integer>comparingLong(key -> requests[key]).thenComparing(Comparator.reverseOrder());
        PriorityQueue<Integer> hot = new PriorityQueue<>(coldestFirst);
        for (int key = 0; key < size() && count > 0; key++) {
            if (hot.size() < count) {
                hot.add(key);
            } else if (requests[key] > requests[hot.element()]) {
                hot.remove();
                hot.add(key);
            }
        }
        return hot.stream().sorted(coldestFirst.reversed()).mapToInt(key -> key).toArray();
    }

    /** Returns what was detected, such as {@code access log, key: url (gzip)}. */
    public String description() {
        return source.description();
    }

    /** Returns the reasons why these counts may not be the file's load, each with a fix. With any of them, nothing can pass. */
    public List<String> doubts() {
        return source.doubts(totalRequests);
    }

    /** Returns the warnings about lines that were skipped or look suspicious. */
    public List<String> warnings() {
        return source.warnings();
    }
}
