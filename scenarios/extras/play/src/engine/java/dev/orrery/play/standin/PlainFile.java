package dev.orrery.play.standin;

import dev.orrery.reports.input.TextStream;
import java.io.InputStream;
import java.util.List;

/** The stand-in for decompression in {@link TextStream}. A page opens no user's files, so it needs no gzip library. */
public final class PlainFile {
    private PlainFile() {}

    /** Returns a file unchanged, without a head. */
    public static TextStream open(InputStream file) {
        return new TextStream(file, "", List.of());
    }
}
