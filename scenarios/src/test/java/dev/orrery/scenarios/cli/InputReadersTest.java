package dev.orrery.scenarios.cli;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.abort;
import static org.junit.jupiter.api.Assumptions.assumeTrue;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** One table of encodings, compression and quoting, against every {@link InputReader}. */
final class InputReadersTest {
    private static final String VALID = "";
    private static final String CORRUPT = "the gzip data is truncated or corrupt, or other data follows it";
    private static final String UNCLOSED =
            "a quoted cell starts on this line and is never closed; add the closing quote";
    private static final String MARK = "\uFEFF";

    /** A way to save a text, with the pattern of the error that it must cause. */
    record Form(String name, String error, Function<String, byte[]> save) {
        @Override
        public String toString() {
            return name;
        }
    }

    private static final List<Form> ENCODINGS = List.of(
            new Form("UTF-8", VALID, text -> utf8(text)),
            new Form("UTF-8 with a mark", VALID, text -> utf8(MARK + text)),
            new Form("UTF-16LE without a mark", "UTF-8", text -> text.getBytes(UTF_16LE)),
            new Form("UTF-16BE without a mark", "UTF-8", text -> text.getBytes(UTF_16BE)),
            new Form("UTF-16LE with a mark", VALID, text -> (MARK + text).getBytes(UTF_16LE)),
            new Form("UTF-16BE with a mark", VALID, text -> (MARK + text).getBytes(UTF_16BE)),
            new Form("truncated UTF-16", "not valid UTF-16LE: save", text -> cut((MARK + text).getBytes(UTF_16LE), 3)),
            new Form("CRLF", VALID, text -> utf8(text.replace("\n", "\r\n"))),
            new Form("CR", VALID, text -> utf8(text.replace('\n', '\r'))),
            new Form("no final line ending", VALID, text -> utf8(text.strip())));

    private static final List<Form> GZIP = List.of(
            new Form("gzip", VALID, text -> gzip(text)),
            new Form("gzipped UTF-16", VALID, text -> gzip((MARK + text).getBytes(UTF_16LE))),
            new Form("two members", VALID, text -> join(gzip(text.substring(0, 3)), gzip(text.substring(3)))),
            new Form("empty members", VALID, text -> join(gzip(""), gzip(text), gzip(""))),
            new Form("trailing text", CORRUPT, text -> join(gzip(text), utf8(text))),
            new Form("member after padding", CORRUPT, text -> join(gzip(text), new byte[4], gzip(text))),
            new Form("2 bytes", CORRUPT, text -> Arrays.copyOf(gzip(text), 2)),
            new Form("5 bytes", CORRUPT, text -> Arrays.copyOf(gzip(text), 5)),
            new Form("truncated data", CORRUPT, text -> cut(gzip(text), 12)),
            new Form("truncated trailer", CORRUPT, text -> cut(gzip(text), 1)),
            new Form("wrong checksum", CORRUPT, text -> join(cut(gzip(text), 8), new byte[8])),
            new Form("1 byte of a second member", CORRUPT, text -> join(gzip(text), Arrays.copyOf(gzip(text), 1))),
            new Form("5 bytes of a second member", CORRUPT, text -> join(gzip(text), Arrays.copyOf(gzip(text), 5))));

    private static final List<Form> TABLES = List.of(
            new Form("semicolons", VALID, text -> utf8(text.replace(',', ';'))),
            new Form("tabs", VALID, text -> utf8(text.replace(',', '\t'))),
            new Form("quotes", VALID, text -> utf8(quoted(text))),
            new Form("quotes and CRLF", VALID, text -> utf8(quoted(text).replace("\n", "\r\n"))),
            new Form("quotes and tabs", VALID, text -> utf8(quoted(text).replace(',', '\t'))),
            new Form("spaces around cells", VALID, text -> utf8(text.replace(",", " , "))),
            new Form("spaces around quotes", VALID, text -> utf8(quoted(text).replace(",", " , "))),
            new Form("blank lines", VALID, text -> utf8(text.replace("\n", "\n\n"))),
            new Form("empty rows", VALID, text -> utf8(text.replace("\n", "\n,,\n"))),
            new Form("empty columns", VALID, text -> utf8(text.replace("\n", ",,\n"))),
            new Form("truncated in quotes", UNCLOSED, text -> cut(utf8(quoted(text)), 3)),
            new Form("missing quote", UNCLOSED, text -> utf8(quoted(text).replace("köln\"", "köln"))));

    private static final List<InputReader> TABLE_READERS = List.of(
            InputReader.KEY_TABLE,
            InputReader.WORKLOAD_KEYS,
            InputReader.CSV_HISTORY,
            InputReader.PINGS,
            InputReader.LATENCIES);

    private static final List<Form> SPREADSHEETS = List.of(
            new Form("a title", VALID, text -> utf8("Checkout test,,\n,,\n" + text)),
            new Form("a title without separators", VALID, text -> utf8("Results of 5 March\n\n" + text)),
            new Form("a comment", VALID, text -> utf8("# exported by ops\n" + text)),
            new Form("sep=", VALID, text -> utf8("sep=;\n" + text.replace(',', ';'))),
            new Form("a header of two rows", VALID, text -> utf8("First,,Second\n" + text)),
            new Form(
                    "a repeated header",
                    VALID,
                    text -> utf8(text + text.lines().findFirst().orElseThrow())),
            new Form("notes beside it", VALID, text -> utf8(text.replaceFirst("\n(.*)\n", ",,,\n$1,,Mean,252\n"))),
            new Form(
                    "Markdown",
                    VALID,
                    text -> utf8(text.replaceAll("(?m)^.+", "| $0 |")
                            .replace(",", " | ")
                            .replaceFirst("\n", "\n|---|---|\n"))));

    @TempDir
    private Path directory;

    static Stream<Arguments> forms() {
        return Stream.of(InputReader.values())
                .flatMap(reader -> Stream.of(ENCODINGS, GZIP, TABLE_READERS.contains(reader) ? TABLES : List.<Form>of())
                        .flatMap(List::stream)
                        .map(form -> arguments(reader, form)));
    }

    @ParameterizedTest
    @MethodSource("forms")
    void fileIsReadCorrectlyOrRejected(InputReader reader, Form form) throws Exception {
        Path file = write(form.save().apply(reader.sample));
        if (form.error().equals(VALID)) {
            assertEquals(reader.values, reader.read(file));
        } else {
            assertRejected(form.error(), reader, file);
        }
    }

    static Stream<Arguments> spreadsheets() {
        return Stream.of(InputReader.KEY_TABLE, InputReader.PINGS, InputReader.LATENCIES, InputReader.NODE_TABLE)
                .flatMap(reader -> SPREADSHEETS.stream().map(form -> arguments(reader, form)));
    }

    @ParameterizedTest
    @MethodSource("spreadsheets")
    void everyTableMayHaveTitlesAndNotes(InputReader reader, Form form) throws Exception {
        assertEquals(reader.values, reader.read(write(form.save().apply(reader.sample))));
    }

    @ParameterizedTest
    @CsvSource({
        "'latency_ms,label/5,a/6,b/7,c/6,Average', statistic",
        "'latency_ms,label/5,a/6,b/11,Total/2,Rows', total",
        "latency_ms/1/2/4/8/16//31, total",
        "'4,a/latency_ms,label/5,b/6,c', the header is on line 2"
    })
    void rowThatMayNotBeARequestIsRejected(String table, String cause) throws IOException {
        assertRejected(cause, InputReader.LATENCIES, write(utf8(table.replace('/', '\n'))));
    }

    @Test
    void requestMayHaveTheNameOfAStatistic() throws Exception {
        assertEquals(
                "a 1|a 2|max 3|a 4|max 5",
                InputReader.LATENCIES.read(write(utf8("op,latency_ms\na,1\na,2\nmax,3\na,4\nmax,5\n"))));
    }

    static Stream<Arguments> cells() {
        return TABLE_READERS.stream()
                .flatMap(reader -> Stream.of(
                        arguments(reader, "\"kö,ln\"", "kö,ln"),
                        arguments(reader, "\"kö\"\"ln\"", "kö\"ln"),
                        arguments(reader, "\"kö\nln\"", "kö\nln"),
                        arguments(reader, "\" köln \"", " köln "),
                        arguments(reader, "kö\"ln", "kö\"ln"),
                        arguments(reader, "\"kö\" ln", "\"kö\" ln")));
    }

    @ParameterizedTest
    @MethodSource("cells")
    void quotedCellKeepsItsContent(InputReader reader, String cell, String content) throws Exception {
        Path file = write(utf8(reader.sample.replace("köln", cell)));
        assertEquals(reader.values.replace("köln", content), reader.read(file));
    }

    @ParameterizedTest
    @EnumSource
    void latin1IsKeptAsBytesOrRejectedWithItsLine(InputReader reader) throws Exception {
        Path file = write(reader.sample.getBytes(ISO_8859_1));
        switch (reader) {
            case WHOLE_LINES, KEY_LIST, KEY_TABLE, ACCESS_LOG, LATENCIES, CONFIGURATION ->
                assertEquals(new String(reader.values.getBytes(ISO_8859_1), UTF_8), reader.read(file));
            case WORKLOAD_KEYS -> assertRejected("the key 'k.ln' is not UTF-8: save the file as UTF-8", reader, file);
            case SCENARIO -> assertRejected("this line is not valid UTF-8: save .*input:2:15", reader, file);
            default ->
                assertRejected("(line |:)2:.*this line is not valid UTF-8: save the file as UTF-8", reader, file);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            c,read,ok,NaN,5               | :2:11: "NaN"
            c,read,ok,1,NaN               | :2:13: "NaN"
            c,read,ok,1e30,5              | :2:11: 10{30}
            c,read,ok,1,1e30              | :2:13: 10{30}
            c,read,ok,1,2/c,read,ok,3,Inf | :3:13: "Inf"
            "c""d" , read,ok, "NaN",5     | :2:19: "NaN"
            c,read,ok,2026-01-01 00:00,9999-01-01 00:00 | :2:28: "9999-01-01 00:00"
            """)
    void invalidTimeIsReportedWithItsCell(String rows, String cell) throws IOException {
        Path file = write(utf8("client,op,status,start_ms,end_ms\n" + rows.replace('/', '\n')));
        assertRejected(cell + " is not a valid time", InputReader.CSV_HISTORY, file);
    }

    @Test
    void pingTimeOfMoreThanADayIsRejected() throws IOException {
        Path file = write(utf8("from,to,rtt\nbonn,koln,1e30\n"));
        assertRejected("line 2: '1e30' in column 3 is more than a day in ms", InputReader.PINGS, file);
    }

    @Test
    void histogramValueOfMoreThanADayIsRejected() throws IOException {
        Path file = write(utf8(InputReader.HISTOGRAM.sample.replace("3.0 1.0", "86400001 1.0")));
        assertRejected("the maximum is more than a day in ms", InputReader.HISTOGRAM, file);
    }

    @Test
    void surrogatePairsSurviveTheEndOfABuffer() throws Exception {
        String key = "a" + Character.toString(0x1F600).repeat(100_000);
        assertEquals(key, InputReader.WHOLE_LINES.read(write((MARK + key).getBytes(UTF_16LE))));
    }

    @Test
    void dataAfterALargeGzipFileIsRejected() throws IOException {
        assertRejected(CORRUPT, InputReader.KEY_LIST, write(join(gzip("b\n".repeat(200_000)), utf8("c\n"))));
    }

    @Test
    void gnuGzipGivesTheSameVerdicts() throws Exception {
        String version = new String(start("gzip", "--version").getInputStream().readAllBytes(), UTF_8);
        assumeTrue(version.contains("Free Software Foundation"), "this test needs GNU gzip");
        for (Form form : GZIP) {
            Path file = write(form.save().apply(InputReader.KEY_TABLE.sample));
            assertEquals(
                    form.error().equals(VALID),
                    start("gzip", "-t", file.toString()).waitFor() == 0,
                    form.name());
        }
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "it has no named pipes in the file system")
    void historyFromANamedPipeIsComplete() throws Exception {
        Path pipe = directory.resolve("pipe");
        assumeTrue(start("mkfifo", pipe.toString()).waitFor() == 0, "this test needs named pipes");
        Path file = write(gzip(InputReader.CSV_HISTORY.sample));
        Process writer = start("dd", "if=" + file, "of=" + pipe);
        try {
            assertEquals(InputReader.CSV_HISTORY.values, InputReader.CSV_HISTORY.read(pipe));
        } finally {
            writer.destroy();
        }
    }

    private static Process start(String... command) {
        try {
            return new ProcessBuilder(command).start();
        } catch (IOException missing) {
            return abort("this test needs " + command[0]);
        }
    }

    private static void assertRejected(String pattern, InputReader reader, Path file) {
        String message = String.valueOf(
                assertThrows(Exception.class, () -> reader.read(file)).getMessage());
        assertTrue(Pattern.compile(pattern).matcher(message).find(), message);
    }

    private Path write(byte[] bytes) throws IOException {
        return Files.write(directory.resolve("input"), bytes);
    }

    private static String quoted(String table) {
        return table.replaceAll("[^,\n]+", "\"$0\"");
    }

    private static byte[] utf8(String text) {
        return text.getBytes(UTF_8);
    }

    private static byte[] cut(byte[] bytes, int missing) {
        return Arrays.copyOf(bytes, bytes.length - missing);
    }

    private static byte[] join(byte[]... parts) {
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        Stream.of(parts).forEach(all::writeBytes);
        return all.toByteArray();
    }

    private static byte[] gzip(String text) {
        return gzip(utf8(text));
    }

    private static byte[] gzip(byte[] bytes) {
        ByteArrayOutputStream compressed = new ByteArrayOutputStream();
        try (OutputStream out = new GZIPOutputStream(compressed)) {
            out.write(bytes);
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
        return compressed.toByteArray();
    }
}
