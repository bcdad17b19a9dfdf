package dev.orrery.scenarios.language;

import java.util.Collection;
import java.util.Locale;
import java.util.Optional;

/** Error messages about unknown words on the command line, with a similar word that exists. */
public final class UnknownWord {

    private UnknownWord() {}

    /** Returns an error message that ends in the unknown word, and in the most similar known one if there is one. */
    public static String message(String error, String word, Collection<String> known) {
        Optional<String> similar = Suggestion.nearest(word, known)
                .or(() -> Suggestion.nearest(word.toUpperCase(Locale.ROOT), known))
                .or(() -> Suggestion.nearest(word.toLowerCase(Locale.ROOT), known));
        return message(error, word, similar);
    }

    /** Returns an error message that ends in the unknown word, and in a word to write instead if there is one. */
    public static String message(String error, String word, Optional<String> similar) {
        return error + " '" + word + "'"
                + similar.map(suggestion -> ", did you mean '" + suggestion + "'?")
                        .orElse("");
    }
}
