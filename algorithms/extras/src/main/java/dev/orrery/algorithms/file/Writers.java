package dev.orrery.algorithms.file;

import dev.orrery.algorithms.encoding.ByteReader;
import dev.orrery.algorithms.encoding.ByteWriter;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/**
 * The clients that may write to open files, at most one for each file. Each has a fencing token, greater than all earlier ones. A client that is
 * silent for longer than its lease loses the right to write, and its token is refused from then on.
 */
final class Writers {
    private final FileRules rules;
    /** By file: the token of its writer. */
    private final Map<Long, Long> tokens = new TreeMap<>();
    /** By file: the token that was revoked last. */
    private final Map<Long, Long> revoked = new TreeMap<>();

    private long lastToken;

    Writers(FileRules rules) {
        this.rules = rules;
    }

    /** Returns the tokens of all writers by file. */
    Map<Long, Long> tokens() {
        return Collections.unmodifiableMap(tokens);
    }

    boolean isOpen(long file) {
        return tokens.containsKey(file);
    }

    /** Returns the token of a new writer. */
    long open(long file) {
        tokens.put(file, ++lastToken);
        return lastToken;
    }

    boolean mayWrite(long file, long token) {
        long last = revoked.getOrDefault(file, 0L);
        return rules.refusesRevokedToken() ? token > last : token >= last;
    }

    void close(long file) {
        tokens.remove(file);
    }

    void revoke(long file, long token) {
        if (tokens.remove(file, token)) {
            revoked.put(file, token);
        }
    }

    /** Forgets a file that was removed. */
    void remove(long file) {
        tokens.remove(file);
        revoked.remove(file);
    }

    /** Encodes the state, as nothing if no file was ever opened. */
    void write(ByteWriter out) {
        if (lastToken > 0) {
            out.putLong(lastToken);
            out.putMap(tokens, out::putLong, out::putLong);
            out.putMap(revoked, out::putLong, out::putLong);
        }
    }

    void read(ByteReader in) {
        tokens.clear();
        revoked.clear();
        lastToken = in.hasMore() ? in.getLong() : 0;
        if (lastToken > 0) {
            in.forEach(() -> tokens.put(in.getLong(), in.getLong()));
            in.forEach(() -> revoked.put(in.getLong(), in.getLong()));
        }
    }
}
