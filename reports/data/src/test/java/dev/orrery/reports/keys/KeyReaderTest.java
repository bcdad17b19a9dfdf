package dev.orrery.reports.keys;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.reports.input.InvalidLineException;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

final class KeyReaderTest {
    private static final String LIST = "user:1\nuser:é\nuser:😀\nuser:1\n";
    private static final String LOG = """
        192.0.2.1 - ann [03/Mar/2026:10:00:00 +0000] "GET /a//b/../%41?x=1 HTTP/1.1" 200 50 "http://r/" "curl/8 (x; y)"
        """;

    static Stream<byte[]> encodings() throws IOException {
        return Stream.of(
                LIST.getBytes(UTF_8),
                LIST.strip().getBytes(UTF_8),
                LIST.replace("\n", "\r\n").getBytes(UTF_8),
                LIST.replace("\n", "\r").getBytes(UTF_8),
                ("\uFEFF" + LIST).getBytes(UTF_8),
                ("\uFEFF" + LIST.replace("\n", "\r\n")).getBytes(UTF_16LE),
                ("\uFEFF" + LIST).getBytes(UTF_16BE),
                gzip(LIST),
                gzip("\uFEFFuser:1\nuser:é\n", "\uFEFFuser:😀\nuser:1\n"),
                gzip("user:1\nuser:é\n", "user:😀\nuser:1\n"));
    }

    @ParameterizedTest
    @MethodSource("encodings")
    void everyEncodingGivesTheSameKeys(byte[] file) throws Exception {
        List<String> expected = LIST.lines().toList();
        assertEquals(expected, keys(KeyReader.open(new ByteArrayInputStream(file), KeyFields.of(null))));
        assertEquals(expected, keys(KeyReader.wholeLines(new ByteArrayInputStream(file), "")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"Cache export\nkey\na\nb\n", "sep=;\nkey\na\nb\n"})
    void linesAboveTheHeadingOfASingleColumnAreNotKeys(String table) throws Exception {
        assertEquals(List.of("a", "b"), keys(open(table, null)));
    }

    @Test
    void rowWithTheNameOfAColumnIsNotAHeader() throws Exception {
        assertEquals(
                List.of("home", "cart", "key", "pay", "x"),
                keys(open("home,GET\ncart,GET\nkey,GET\npay,GET\nx,GET\n", "1")));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "home,GET~key,PUT~pay,GET|1|1",
                "home,GET~key,method~pay,GET||1",
                "New York~Los Angeles~key~San Jose~Paris~Rome~Oslo||3",
                "home~cart~key~pay|1|3"
            })
    void rowsAboveAHeaderAreNotDropped(String lines, @Nullable String field, long line) throws Exception {
        String file = lines.replace('~', '\n');
        assertEquals(
                line,
                assertThrows(InvalidLineException.class, () -> keys(open(file, field)))
                        .line());
        assertEquals(file.lines().toList(), keys(open(file, KeyFields.LINE)));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Export, March\nkey,hits\na,1\nb,2\n",
                "Cache export\nkey,method\na,GET\nb,GET\n",
                "Cache export,\nkey,method\na,GET\nb,GET\n",
                "# Export, March\nkey,method\na,GET\nb,GET\n",
                "sep=,\nkey,method\na,GET\nb,GET\n"
            })
    void titleIsNotARow(String table) throws Exception {
        assertEquals(List.of("a", "b"), keys(open(table, null)));
    }

    @Test
    void joinedTableWithAnotherColumnOrderIsRejected() {
        assertThrows(InvalidLineException.class, () -> keys(open("key,user\na,u\nb,v\nuser,key\nu,a\n", null)));
    }

    @Test
    void utf16AppendedToUtf8IsRejected() {
        assertThrows(InvalidLineException.class, () -> open("a\nb\na\0\r\0\n\0b\0\r\0\n\0", null));
    }

    @Test
    void strayNulRejectsAListButNotALog() throws Exception {
        assertThrows(InvalidLineException.class, () -> open("u:1\n".repeat(100) + "a\0b\0", null));
        String line = logged("GET /a HTTP/1.1");
        assertEquals(4, keys(open(line.repeat(3) + "\0\0\0\n" + line, null)).size());
    }

    @Test
    void utf16AppendedToALargeFileCausesAWarning() throws Exception {
        KeyReader reader = open("u:1\n".repeat(50_000) + "a\0b\0", null);
        assertEquals(50_001, keys(reader).size());
        assertEquals(List.of("kept NUL bytes as part of the key in 1 line (line 50001)"), reader.warnings());
    }

    @Test
    void lineEndingsAreFoundAcrossBufferBoundaries() throws Exception {
        assertEquals(
                List.of("keyxx"),
                keys(open("keyxx\r\n".repeat(200_000), null)).stream()
                        .distinct()
                        .toList());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "url|/a//b/../%41?x=1",
                "path|/a//b/../%41",
                "client|192.0.2.1",
                "user|ann",
                "referer|http://r/",
                "user-agent|curl/8 (x; y)"
            })
    void logFieldsAreReadWithAndWithoutAVirtualHost(String field, String key) throws Exception {
        assertEquals(List.of(key), keys(open(LOG, field)));
        assertEquals(List.of(key), keys(open("example.com:80 " + LOG, field)));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "GET /caf\\xC3\\xa9 HTTP/1.1|/café",
                "GET /a\\\"b\\x22 HTTP/1.1|/a\"b\"",
                "GET /old|/old",
                "GET /a b HTTP/1.0|/a b",
                "GET http://example.com/p?q HTTP/1.1|/p?q"
            })
    void loggedUrlIsRestoredToWhatTheServerHashed(String request, String url) throws Exception {
        assertEquals(List.of(url), keys(open(logged(request), null)));
    }

    @Test
    void logLinesWithoutAUrlAreSkippedWithAWarning() throws Exception {
        KeyReader reader = open(logged("GET /a HTTP/1.1") + logged("-") + logged("\\x16\\x03") + "oops\n", null);
        assertEquals(List.of("/a"), keys(reader));
        assertEquals(
                List.of(
                        "skipped 2 lines with an invalid request, which reaches no server (first: line 2)",
                        "skipped 1 line in another format (line 4)"),
                reader.warnings());
    }

    @Test
    void otherLogLayoutsProvideTheUrl() throws Exception {
        String haproxy =
                "Mar 3 10:00:00 lb haproxy[1]: 192.0.2.1:4 [03/Mar/2026:10:00:00.1] f b/s 0/0/1/2/3 200 9 - - ----"
                        + " 1/1/0/0/0 0/0 \"GET /h HTTP/1.1\"\n";
        assertEquals(List.of("/h"), keys(open(haproxy, null)));
        assertEquals(List.of("192.0.2.1"), keys(open(haproxy, "client")));
        assertRejected("its fields are url, path, target", haproxy, "referer");
    }

    @ParameterizedTest
    @CsvSource({"url,/a?b", "target,https://Example.com:443/a?b", "host-url,example.com/a?b"})
    void anAbsoluteUrlHasSeveralFields(String field, String key) throws Exception {
        assertEquals(List.of(key), keys(open("f b/s 200 \"GET https://Example.com:443/a?b HTTP/2.0\"\n", field)));
    }

    @Test
    void theVirtualHostIsTheHostOfARelativeUrl() throws Exception {
        assertEquals(List.of("example.com/a//b/../%41?x=1"), keys(open("example.com:80 " + LOG, "host-url")));
        assertRejected("has no field 'host-url'", LOG, "host-url");
    }

    @Test
    void aW3cLogHasTheColumnsOfItsDirective() throws Exception {
        String log =
                "#Version: 1.0\n#Fields: date cs-uri-stem cs(User-Agent)\n2015-01-13 /a x;y,z\n#Date: 1\n2015-01-13 /b x;y,z\n";
        assertEquals(List.of("/a", "/b"), keys(open(log, "cs-uri-stem")));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            ignoreLeadingAndTrailingWhitespace = false,
            value = {"      7 a~      2 b", "key,count(*)~a,7~b,2", "key,hits~a,7~b,2~Grand Total,9"})
    void exportedCountsAreRequests(String table) throws Exception {
        assertEquals(9, KeyCounts.read(open(table.replace('~', '\n'), null)).requests());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {"key,n~a,7~b,2|1", "key,n~a,7~a,2|0", "key,time~a,2~b,7|0"})
    void anUnusedColumnThatMayHaveCountsIsMentioned(String table, int warnings) throws Exception {
        assertEquals(
                warnings,
                KeyCounts.read(open(table.replace('~', '\n'), null)).warnings().size());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "time,key,size\n1,\"a,b\",5\n2,c,6\n",
                "time\tKey\tsize\n1\ta,b\t5\n2\tc\t6\n",
                "time;key;size\n1,5;a,b;5\n2,5;c;6\n",
                "Export of March\n\ntime, key, size\n1, \"a,b\", 5\n\n2, c, 6,,\n",
                "time,key,note\n1,\"a,b\",\"two\nlines\"\ntime,key,note\n2,c,x\n",
                "\"key\"\n\"a,b\"\n\"c\"\n"
            })
    void columnNamedKeyIsDetected(String table) throws Exception {
        assertEquals(List.of("a,b", "c"), keys(open(table, null)));
    }

    @Test
    void columnIsChosenByNameOrNumber() throws Exception {
        assertEquals(List.of("a", "b"), keys(open("time,User ID\n1,a\n2,b\n", "user_id")));
        assertEquals(List.of("a", "b"), keys(open("time,user\n1,a\n2,b\n", "2")));
        assertEquals(List.of("a", "b"), keys(open("1,a\n2,b\n", "2")));
        assertEquals(List.of("a", "b"), keys(open("    12 a\n     3 b\n", "2")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"time,user\n1,a\n2,b\n", "1\ta\n2\tb\n", "12 a\n3 b\n", "a,b,c,d\n", "\"a\"\n\"b\"\n"})
    void ambiguousFileNeedsAFieldOrGetsAWarning(String file) throws Exception {
        assertTrue(
                assertThrows(InvalidLineException.class, () -> open(file, null)).needsField());
        assertEquals(file.lines().toList(), keys(open(file, KeyFields.LINE)));
        assertTrue(KeyReader.wholeLines(stream(file), "").warnings().get(0).startsWith("this looks like "));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"{user}:1\n{user}:2\n", "/a?x=1,2\n/b\n/c\n", "1\n2\n", "New York\nParis\nRome\n", "[a]\n[b]\n"})
    void plainListIsNotMistakenForAnotherFormat(String file) throws Exception {
        KeyReader reader = open(file, null);
        assertEquals(file.lines().toList(), keys(reader));
        assertEquals(List.of(), reader.warnings());
    }

    @Test
    void wholeLinesKeepTheirBytesAndWarn() throws Exception {
        KeyReader reader = KeyReader.wholeLines(stream("a\r\n\nb\n"), "");
        assertEquals(List.of("a\r", "", "b"), keys(reader));
        assertEquals(2, reader.warnings().size());
    }

    @Test
    void invalidFilesAreRejectedWithTheCause() {
        assertRejected("this looks like JSON", "{\"url\": \"/a\"}\n", null);
        assertRejected("extract an archive", "PK\3\4\24\0", null);
        assertRejected("this row has 3 cells, but the table has 2 columns", "key,size\na,1\nb,c,2\nd,3\n", null);
        assertRejected("'1k' in column 'count' is not a number of requests", "key,count\na,1k\n", null);
        assertRejected("there is no column 'url' in this table with the columns key, size", "key,size\na,1\n", "url");
        assertRejected("a quoted cell starts on this line and is never closed", "key,n\na,1\n\"b,2\nc,3\n", null);
    }

    @Test
    void truncatedGzipIsRejected() throws IOException {
        byte[] whole = gzip(LIST);
        InputStream cut = new ByteArrayInputStream(Arrays.copyOf(whole, whole.length - 12));
        assertThrows(InvalidLineException.class, () -> keys(KeyReader.open(cut, KeyFields.of(null))));
    }

    @Test
    void lineIsAcceptedUpToTheLimit() throws Exception {
        String longest = "x".repeat(KeyReader.MAX_LINE_BYTES);
        assertEquals(List.of("a", longest), keys(open("a\n" + longest + "\n", null)));
        assertRejected("longer than the limit of 65,536 bytes", "a\n" + longest + "x\n", null);
    }

    private static void assertRejected(String cause, String file, @Nullable String field) {
        String message = String.valueOf(assertThrows(InvalidLineException.class, () -> keys(open(file, field)))
                .getMessage());
        assertTrue(message.contains(cause), message);
    }

    private static String logged(String request) {
        return "192.0.2.1 - - [03/Mar/2026:10:00:00 +0000] \"" + request + "\" 200 -\n";
    }

    private static KeyReader open(String file, @Nullable String field) throws Exception {
        return KeyReader.open(stream(file), KeyFields.of(field));
    }

    private static InputStream stream(String file) {
        return new ByteArrayInputStream(file.getBytes(ISO_8859_1));
    }

    private static List<String> keys(KeyReader reader) throws Exception {
        List<String> keys = new ArrayList<>();
        while (reader.next()) {
            keys.add(new String(reader.key(), UTF_8));
        }
        return keys;
    }

    private static byte[] gzip(String... members) throws IOException {
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        for (String member : members) {
            try (GZIPOutputStream out = new GZIPOutputStream(file)) {
                out.write(member.getBytes(UTF_8));
            }
        }
        return file.toByteArray();
    }
}
