package dev.orrery.reports.log;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A recorded log has the same requests after changes that spreadsheets and log shippers make. */
final class SpellingTest {
    @ParameterizedTest
    @ValueSource(strings = {"k6.csv", "hey.csv", "jmeter.jtl"})
    void caseAndSeparatorOfATableDoNotMatter(String name) throws IOException {
        String[] parts = recorded(name).split("\n", 2);
        for (String header : List.of(parts[0].toUpperCase(Locale.ROOT), parts[0].toLowerCase(Locale.ROOT))) {
            for (String separator : List.of(",", ";", "\t", "|")) {
                String changed = Pattern.compile("\"[^\"]*\"|,")
                        .matcher(header + "\n" + parts[1])
                        .replaceAll(found -> found.group().equals(",") ? separator : "$0");
                assertEquals(read(recorded(name)), read(changed), header + separator);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"k6.json", "vegeta.json", "caddy.log"})
    void caseOfJsonNamesDoesNotMatter(String name) throws IOException {
        String changed = Pattern.compile("\"\\w+\":")
                .matcher(recorded(name))
                .replaceAll(key -> key.group().toUpperCase(Locale.ROOT));
        assertEquals(read(recorded(name)), read(changed));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "k6.csv",
                "hey.csv",
                "k6.json",
                "vegeta.json",
                "caddy.log",
                "haproxy.log",
                "haproxy-clf.log",
                "nginx.log",
                "apache.log"
            })
    void lineEndsDoNotMatter(String name) throws IOException {
        assertEquals(read(recorded(name)), read(recorded(name).replace("\n", "\r\n")));
    }

    private static String recorded(String name) throws IOException {
        try (InputStream file = SpellingTest.class.getResourceAsStream(name)) {
            return new String(file.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private static List<LoggedRequest> read(String log) throws IOException {
        RequestReader reader =
                RequestReader.open(new ByteArrayInputStream(log.getBytes(StandardCharsets.UTF_8)), LogOptions.DETECT);
        List<LoggedRequest> requests = new ArrayList<>();
        for (LoggedRequest next = reader.next(); next != null; next = reader.next()) {
            requests.add(next);
        }
        return requests;
    }
}
