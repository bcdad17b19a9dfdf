package dev.orrery.scenarios.placement;

import dev.orrery.algorithms.hashing.BoundedLoads;
import dev.orrery.algorithms.hashing.Member;
import dev.orrery.algorithms.hashing.Placement;
import dev.orrery.algorithms.hashing.RedisSlots;
import dev.orrery.reports.balance.Replication;
import dev.orrery.sim.history.ControlCharacters;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Prints the nodes of keys. Each line of the output is a key, followed by its nodes with tabs between; for
 * Redis, also by its slot and the part of the key that is hashed. Control characters are escaped, and all other bytes
 * are unchanged.
 *
 * @param hashed whether the keys are hashes, written as numbers
 */
public record KeyPlacementOutput(Placement placement, Replication replication, boolean hashed, OutputStream out) {
    private static final String HEXADECIMAL = "0x";

    /** The UTF-8 sequences that may be control characters. They are found as bytes, because a key need not be valid UTF-8. */
    private static final Pattern POSSIBLE_CONTROL =
            Pattern.compile("\\p{Cntrl}|\\xc2[\\x80-\\x9f]|\\xe2[\\x80-\\xbf]{2}");

    /** A source of keys. */
    @FunctionalInterface
    public interface Keys {
        /** Returns the next key, or null after the last one. */
        byte @Nullable [] next() throws IOException;
    }

    /** Prints each key with its nodes, and returns a summary of their shares. */
    public String printNodes(Keys keys) throws IOException {
        KeyTally tally = new KeyTally(placement.members());
        if (placement instanceof BoundedLoads) {
            // The node of a key depends on the number of keys, so they are placed together.
            List<byte[]> all = readAll(keys);
            int[] owners = owners(placement, all);
            for (int i = 0; i < owners.length; i++) {
                List<Member> node = List.of(placement.members().get(owners[i]));
                tally.add(all.get(i), node, 0);
                print(all.get(i), node);
            }
        } else {
            for (byte[] key = keys.next(); key != null; key = keys.next()) {
                List<Member> nodes = replication.nodes(placement, hash(placement, key));
                tally.add(key, nodes, 0);
                print(key, nodes);
            }
        }
        return tally.summary(false);
    }

    /** Prints each key or replica that another placement moves, with the old and the new node, and returns a summary. */
    public String printMoves(Keys keys, Placement next) throws IOException {
        List<byte[]> all = readAll(keys);
        IntFunction<List<Member>> before = nodes(placement, all);
        IntFunction<List<Member>> after = nodes(next, all);
        KeyTally tally = new KeyTally(next.members());
        for (int i = 0; i < all.size(); i++) {
            List<Member> had = before.apply(i);
            List<Member> has = after.apply(i);
            List<Member> lost = without(had, has);
            List<Member> gained = without(has, had);
            tally.add(all.get(i), has, gained.size());
            for (int move = 0; move < gained.size(); move++) {
                print(all.get(i), List.of(move < lost.size() ? lost.get(move) : had.get(0), gained.get(move)));
            }
        }
        return tally.summary(true);
    }

    private IntFunction<List<Member>> nodes(Placement by, List<byte[]> keys) {
        if (replication.count() > 1) {
            return key -> replication.nodes(by, hash(by, keys.get(key)));
        }
        int[] owners = owners(by, keys);
        return key -> List.of(by.members().get(owners[key]));
    }

    private static List<Member> without(List<Member> nodes, List<Member> others) {
        return nodes.stream()
                .filter(node -> others.stream().noneMatch(other -> other.name().equals(node.name())))
                .toList();
    }

    private int[] owners(Placement by, List<byte[]> keys) {
        return by.locateAll(keys.stream().mapToLong(key -> hash(by, key)).toArray());
    }

    private long hash(Placement by, byte[] key) {
        if (!hashed) {
            return by.hash(key);
        }
        String number = new String(key, StandardCharsets.ISO_8859_1).strip();
        try {
            return number.startsWith(HEXADECIMAL)
                    ? Long.parseUnsignedLong(number, HEXADECIMAL.length(), number.length(), 16)
                    : Long.parseUnsignedLong(number);
        } catch (NumberFormatException noNumber) {
            throw new IllegalArgumentException(
                    "'" + number + "' is not a hash: use an integer from 0 to 2^64-1, in decimal or with 0x in"
                            + " hexadecimal",
                    noNumber);
        }
    }

    private void print(byte[] key, List<Member> nodes) throws IOException {
        out.write(escaped(key));
        for (Member node : nodes) {
            out.write('\t');
            out.write(node.name().getBytes(StandardCharsets.UTF_8));
        }
        if (placement instanceof RedisSlots) {
            out.write(("\t" + RedisSlots.slot(key) + "\t").getBytes(StandardCharsets.UTF_8));
            out.write(escaped(RedisSlots.hashed(key)));
        }
        out.write('\n');
    }

    private static byte[] escaped(byte[] key) {
        for (byte unit : key) {
            if (unit < ' ' || unit > '~') {
                return POSSIBLE_CONTROL
                        .matcher(new String(key, StandardCharsets.ISO_8859_1))
                        .replaceAll(found -> Matcher.quoteReplacement(escapedSequence(found.group())))
                        .getBytes(StandardCharsets.ISO_8859_1);
            }
        }
        return key;
    }

    private static String escapedSequence(String bytes) {
        String character = new String(bytes.getBytes(StandardCharsets.ISO_8859_1), StandardCharsets.UTF_8);
        String escaped = ControlCharacters.escape(character);
        return escaped.equals(character) ? bytes : escaped;
    }

    private static List<byte[]> readAll(Keys keys) throws IOException {
        List<byte[]> all = new ArrayList<>();
        for (byte[] key = keys.next(); key != null; key = keys.next()) {
            all.add(key);
        }
        return all;
    }
}
