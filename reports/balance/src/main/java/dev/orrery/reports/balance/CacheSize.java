package dev.orrery.reports.balance;

import dev.orrery.reports.text.Format;
import dev.orrery.scenarios.language.keys.Sizes;

/** The size of each node's cache, as a number of keys or bytes. */
public record CacheSize(long amount, boolean isBytes) {
    private static final long MAX = 1L << 50;

    /**
     * Parses a number of keys, or a size such as {@code 64MiB}.
     *
     * @throws IllegalArgumentException if the text is neither
     */
    public static CacheSize parse(String text) {
        boolean isBytes = text.matches("\\d{1,18} ?[A-Za-z]+");
        long amount = isBytes ? Sizes.parse(text) : text.matches("\\d{1,18}") ? Long.parseLong(text) : 0;
        if (amount < 1 || amount > MAX) {
            throw new IllegalArgumentException(
                    "--cache-size must be a number of keys, such as 10000, or a size from 1B to 1024TiB, such as 64MiB, not '"
                            + text + "'");
        }
        return new CacheSize(amount, isBytes);
    }

    @Override
    public String toString() {
        return isBytes ? Format.bytes(amount) : Format.count(amount, "key");
    }
}
