package dev.orrery.reports.log;

/**
 * The parts of an HTTP request line. Missing parts are empty.
 *
 * @param target the URL as it was sent, which has a scheme and a host in HTTP/2
 */
record RequestLine(String method, String target, String protocol) {
    static final RequestLine INVALID = new RequestLine("", "", "");

    static RequestLine parse(String line) {
        int start = 0;
        while (start < line.length() && line.charAt(start) >= 'A' && line.charAt(start) <= 'Z') {
            start++;
        }
        if (start == 0 || !line.startsWith(" ", start)) {
            return INVALID;
        }
        int space = line.lastIndexOf(' ');
        boolean hasProtocol = space > start && line.startsWith("HTTP/", space + 1);
        String target =
                line.substring(start + 1, hasProtocol ? space : line.length()).trim();
        return new RequestLine(
                line.substring(0, start),
                target.startsWith("/") || isAbsolute(target) ? target : "",
                hasProtocol ? line.substring(space + 1) : "");
    }

    private static boolean isAbsolute(String target) {
        return target.startsWith("http://") || target.startsWith("https://");
    }

    /** Returns the path with the query. */
    String url() {
        int path = isAbsolute(target) ? target.indexOf('/', "https://".length()) : 0;
        return path < 0 ? "/" : target.substring(path);
    }

    String path() {
        String url = url();
        int query = url.indexOf('?');
        return query < 0 ? url : url.substring(0, query);
    }

    String query() {
        int mark = target.indexOf('?');
        return mark < 0 ? "" : target.substring(mark + 1);
    }

    /** Returns the host and port of an absolute target, or an empty string. */
    String authority() {
        return isAbsolute(target) ? target.split("/", 4)[2] : "";
    }
}
