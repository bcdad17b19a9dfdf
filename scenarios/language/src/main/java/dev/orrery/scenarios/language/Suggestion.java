package dev.orrery.scenarios.language;

import java.util.Collection;
import java.util.Comparator;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Suggestions for mistyped words. Words are compared by the restricted Damerau–Levenshtein distance (optimal string
 * alignment): the number of letters that were left out, added, changed, or swapped with their neighbour. F. J. Damerau, A
 * technique for computer detection and correction of spelling errors, CACM 7(3), 1964.
 */
public final class Suggestion {

    private static final int MAX_DISTANCE = 2;

    /** A version at the end of a name, as in {@code etcd-3.5}. */
    private static final Pattern VERSION = Pattern.compile("-[0-9.]+$");

    private Suggestion() {}

    /**
     * Returns the candidate nearest to a word; the first one if several are equally near. The distance must be at most 2,
     * and less than half of the word; a word of two letters may lack a third one. If none is that near, returns the shortest candidate
     * that begins with the word, provided that the word has three letters or more, or the candidate with a number at its end, as that of a version, of
     * which the word begins with the rest.
     */
    public static Optional<String> nearest(String word, Collection<String> candidates) {
        if (!candidates.contains(word) && candidates.contains(hyphenated(word))) {
            return Optional.of(hyphenated(word));
        }
        String best = null;
        int least = word.length() == 2 ? 2 : Math.min(MAX_DISTANCE, (word.length() - 1) / 2) + 1;
        for (String candidate : candidates) {
            boolean isComparable = word.length() != 2 || candidate.length() == 3 || candidate.equals(word);
            if (isComparable && Math.abs(candidate.length() - word.length()) < least) {
                int distance = distance(word, candidate);
                if (distance < least) {
                    best = candidate;
                    least = distance;
                }
            }
        }
        return best == null ? longer(word, candidates) : Optional.of(best);
    }

    /** Returns a word such as {@code restartAfter}, {@code restart_after} or {@code :restart-after} as {@code restart-after}. */
    public static String hyphenated(String word) {
        StringBuilder words = new StringBuilder();
        for (int i = word.startsWith(":") ? 1 : 0; i < word.length(); i++) {
            char letter = word.charAt(i);
            if (i > 0 && Character.isUpperCase(letter) && Character.isLowerCase(word.charAt(i - 1))) {
                words.append('-');
            }
            words.append(letter == '_' ? '-' : Character.toLowerCase(letter));
        }
        return words.toString();
    }

    private static Optional<String> longer(String word, Collection<String> candidates) {
        return candidates.stream()
                .filter(candidate -> word.length() >= 3 && candidate.startsWith(word))
                .min(Comparator.comparingInt(String::length))
                .or(() -> candidates.stream()
                        .filter(candidate -> isOtherVersion(word, candidate))
                        .findFirst());
    }

    private static boolean isOtherVersion(String word, String candidate) {
        String name = VERSION.matcher(candidate).replaceFirst("");
        return !name.equals(candidate) && word.startsWith(name);
    }

    /** Returns the number of letters to insert, delete, change or swap. */
    public static int distance(String one, String other) {
        int[][] distance = new int[one.length() + 1][other.length() + 1];
        for (int i = 0; i <= one.length(); i++) {
            for (int j = 0; j <= other.length(); j++) {
                distance[i][j] = i == 0 || j == 0 ? i + j : step(distance, one, i, other, j);
            }
        }
        return distance[one.length()][other.length()];
    }

    private static int step(int[][] distance, String one, int i, String other, int j) {
        int change = one.charAt(i - 1) == other.charAt(j - 1) ? 0 : 1;
        int least = Math.min(distance[i - 1][j - 1] + change, Math.min(distance[i - 1][j], distance[i][j - 1]) + 1);
        boolean swapped =
                i > 1 && j > 1 && one.charAt(i - 1) == other.charAt(j - 2) && one.charAt(i - 2) == other.charAt(j - 1);
        return swapped ? Math.min(least, distance[i - 2][j - 2] + 1) : least;
    }
}
