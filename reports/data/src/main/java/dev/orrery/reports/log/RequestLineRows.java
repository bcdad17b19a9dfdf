package dev.orrery.reports.log;

import dev.orrery.reports.input.Lines;
import java.io.IOException;
import java.util.List;
import java.util.regex.Pattern;

/** The lines of an access log in an unknown layout, of which only the quoted request line can be read. */
final class RequestLineRows implements Rows {
    static final Pattern QUOTED = Pattern.compile("(?:^|(?<!request:) )\"[A-Z]{3,16} [^ \"]++ HTTP/");

    private final Rows quoted = new PatternRows("^\"$request\"", List.of());

    @Override
    public List<String> names() {
        return quoted.names();
    }

    @Override
    public Line read(String line, Lines rest) throws IOException {
        int quote = line.lastIndexOf('"', line.indexOf(" HTTP/"));
        return quote < 0 ? Line.MESSAGE : quoted.read(line.substring(quote), rest);
    }

    @Override
    public String get(int field) {
        return quoted.get(field);
    }

    @Override
    public boolean isAccessLog() {
        return true;
    }

    @Override
    public String syntax() {
        return quoted.syntax();
    }
}
