package dev.orrery.play.standin;

import org.teavm.jso.JSBody;

/** Stands for {@link java.text.Normalizer}. */
public final class Normalizer {
    private Normalizer() {}

    /** Stands for {@link java.text.Normalizer.Form}; its names are also those of JavaScript. */
    public enum Form {
        NFD,
        NFC,
        NFKD,
        NFKC
    }

    public static String normalize(CharSequence text, Form form) {
        return normalize(text.toString(), form.name());
    }

    @JSBody(
            params = {"text", "form"},
            script = "return text.normalize(form);")
    private static native String normalize(String text, String form);
}
