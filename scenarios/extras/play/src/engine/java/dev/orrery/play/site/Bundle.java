package dev.orrery.play.site;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The scripts, styles and templates on the class path, by their names below {@code dev/orrery}. */
public final class Bundle {
    private static final Pattern PLACE = Pattern.compile("\\{\\{([a-z-]+)}}");

    private Bundle() {}

    static byte[] bytes(String name) {
        try (InputStream stream =
                Bundle.class.getResourceAsStream(name.startsWith("/") ? name : "/dev/orrery/" + name)) {
            if (stream == null) {
                throw new IllegalStateException("missing resource " + name);
            }
            return stream.readAllBytes();
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    static String text(String name) {
        return new String(bytes(name), StandardCharsets.UTF_8);
    }

    /** Joins the scripts that a file lists, one a line. */
    static String scripts(String list) {
        return text(list)
                .lines()
                .filter(line -> !line.startsWith("#"))
                .map(Bundle::text)
                .collect(Collectors.joining("\n"));
    }

    /** Removes the comments that fill whole lines of a script, which readers of the site need not download. */
    static String withoutComments(String script) {
        return script.replaceAll("(?m)^ *(//.*|/\\*\\*(?>(?s:.*?)\\*/))\n", "");
    }

    /** Returns a template with a text in each place, such as {@code {{title}}}. Places without a text stay. */
    static String fill(String template, Map<String, String> parts) {
        return PLACE.matcher(text(template))
                .replaceAll(place -> Matcher.quoteReplacement(parts.getOrDefault(place.group(1), place.group())));
    }

    /** Returns the address of a file with a hash of its content, which keeps a browser from using that of an earlier version. */
    static String address(String file, String content) {
        return file + "?" + HexFormat.of().formatHex(sha256().digest(content.getBytes(StandardCharsets.UTF_8)), 0, 4);
    }

    /** Returns a new SHA-256 digest. */
    public static MessageDigest sha256() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException impossible) {
            throw new IllegalStateException("every Java has SHA-256", impossible);
        }
    }
}
