package dev.orrery.reports.nodes;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HexFormat;

/** The parts of a URL that proxies hash. A key that is not a URL stays unchanged. */
final class Uris {
    private Uris() {}

    /** Removes the scheme and the host, as in nginx's {@code $request_uri}. */
    static byte[] withoutOrigin(byte[] url) {
        String text = url.length > 0 && url[0] == 'h' ? new String(url, ISO_8859_1) : "";
        if (!text.startsWith("http://") && !text.startsWith("https://")) {
            return url;
        }
        int path = text.indexOf('/', "https://".length());
        return (path < 0 ? "/" : text.substring(path)).getBytes(ISO_8859_1);
    }

    /** Returns nginx's {@code $uri}: the decoded path, with merged slashes and without dot segments. */
    static byte[] normalizedPath(byte[] url) {
        String path = new String(withoutOrigin(url), ISO_8859_1);
        if (!path.startsWith("/")) {
            return url;
        }
        StringBuilder text = new StringBuilder();
        int at = 0;
        while (at < path.length() && path.charAt(at) != '#' && path.charAt(at) != '?') {
            boolean escape = path.charAt(at) == '%'
                    && at + 2 < path.length()
                    && HexFormat.isHexDigit(path.charAt(at + 1))
                    && HexFormat.isHexDigit(path.charAt(at + 2));
            text.append(escape ? (char) HexFormat.fromHexDigits(path, at + 1, at + 3) : path.charAt(at));
            at += escape ? 3 : 1;
        }
        Deque<String> segments = new ArrayDeque<>();
        boolean directory = false;
        for (String segment : text.toString().split("/", -1)) {
            directory = segment.isEmpty() || segment.equals(".") || segment.equals("..");
            if (segment.equals("..")) {
                segments.pollLast();
            } else if (!directory) {
                segments.add(segment);
            }
        }
        return ("/" + String.join("/", segments) + (directory && !segments.isEmpty() ? "/" : "")).getBytes(ISO_8859_1);
    }
}
