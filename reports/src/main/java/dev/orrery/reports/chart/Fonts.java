package dev.orrery.reports.chart;

import dev.orrery.scenarios.output.RunFolder;
import dev.orrery.sim.runtime.TemporaryFiles;
import java.awt.Font;
import java.awt.font.FontRenderContext;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Properties;
import org.jspecify.annotations.Nullable;

/** The bundled fonts. Java loads them only after it has started its font system, which normally requires fontconfig and a system font. */
record Fonts(Font regular, Font strong) {
    private static final String REGULAR = "Inter-Regular.otf";
    private static final String CONFIGURATION = "sun.awt.fontconfig";
    private static final String HOME = "user.home";

    private static @Nullable Fonts loaded;
    private static @Nullable String failure;

    /** An exception thrown if Java cannot draw text on this machine. The message has the cause and the fix. */
    static final class UnavailableException extends IllegalStateException {
        private static final long serialVersionUID = 1;

        UnavailableException(String message, @Nullable Throwable cause) {
            super(message, cause);
        }
    }

    /**
     * Returns the fonts, which are loaded once.
     *
     * @throws UnavailableException if Java cannot draw text
     */
    static synchronized Fonts get() {
        if (loaded == null && failure == null) {
            String home = System.getProperty(HOME, "");
            try {
                // The home of a user without a passwd entry is "?", and Java would create its font cache in the working
                // directory.
                System.setProperty(HOME, new File(home).isAbsolute() ? home : "/dev/null");
                loaded = load(extract(REGULAR), extract("Inter-SemiBold.otf"));
            } catch (UnavailableException failed) {
                failure = failed.getMessage();
                throw failed;
            } catch (IOException | RuntimeException | LinkageError | InternalError failed) {
                failure =
                        "Java cannot draw text on this machine; install libfreetype6 and libharfbuzz0b (Debian, Ubuntu) or"
                                + " freetype and harfbuzz (Fedora, Alpine), and use a Java with the module java.desktop";
                throw new UnavailableException(failure, failed);
            } finally {
                System.setProperty(HOME, home);
            }
        }
        if (loaded == null) {
            throw new UnavailableException(Objects.requireNonNull(failure), null);
        }
        return loaded;
    }

    private static Fonts load(Path regular, Path strong) throws IOException {
        try {
            return new Fonts(read(regular), read(strong));
        } catch (IOException | InternalError noSystemFonts) {
            // This is only the second choice, because system fonts have characters that the bundled font lacks.
            Properties only = new Properties();
            only.setProperty("version", "1");
            only.setProperty("sequence.allfonts", "default");
            only.setProperty("allfonts.default", "Inter");
            only.setProperty("filename.Inter", regular.toString());
            System.setProperty(
                    CONFIGURATION,
                    temporary(".properties", out -> only.store(out, null)).toString());
            return new Fonts(read(regular), read(strong));
        }
    }

    private static Font read(Path file) throws IOException {
        try {
            Font font = Font.createFont(Font.TRUETYPE_FONT, file.toFile());
            // Measuring loads the native libraries, so a missing library is detected before any chart is drawn.
            Objects.requireNonNull(font.getStringBounds("0", new FontRenderContext(null, true, true)));
            return font;
        } catch (Exception failed) {
            // Catching FontFormatException would keep this class from loading without java.desktop.
            throw new IOException("cannot load " + file, failed);
        }
    }

    private static Path extract(String name) {
        return temporary(".otf", out -> {
            try (InputStream font = Objects.requireNonNull(Fonts.class.getResourceAsStream(name), name)) {
                font.transferTo(out);
            }
        });
    }

    private static Path temporary(String ending, RunFolder.Bytes content) {
        try {
            Path file = TemporaryFiles.create("font", ending);
            try (OutputStream out = Files.newOutputStream(file)) {
                content.writeTo(out);
            }
            return file;
        } catch (IOException failed) {
            throw new UnavailableException(
                    "Java cannot write the font to the temporary directory " + System.getProperty("java.io.tmpdir")
                            + "; choose another directory with JAVA_TOOL_OPTIONS=-Djava.io.tmpdir=DIR",
                    failed);
        }
    }
}
