package dev.orrery.scenarios.cli.output;

import java.io.BufferedWriter;
import java.io.IOException;
import java.io.OutputStreamWriter;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.charset.Charset;
import java.nio.charset.CharsetEncoder;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Map;

/**
 * The writer of standard output or standard error. It never turns a character into a question mark: a symbol that the charset lacks gets its
 * ASCII form, and any other character gets an escape sequence as in JSON.
 */
public final class ConsoleWriter extends PrintWriter {
    private static final Map<Character, String> ASCII_FORMS = Map.ofEntries(
            Map.entry('…', "..."),
            Map.entry('→', "->"),
            Map.entry('⇒', "=>"),
            Map.entry('µ', "u"),
            Map.entry('×', "x"),
            Map.entry('·', "*"),
            Map.entry('–', "-"),
            Map.entry('²', "^2"),
            Map.entry('⁴', "^4"),
            Map.entry('§', "section "),
            Map.entry('’', "'"),
            Map.entry('\u202f', " "));

    private final PrintStream stream;
    private final Charset charset;

    /** The kinds of output. */
    public enum Content {
        /** Text for people, in the stream's charset. */
        TEXT,
        /** JSON, which is ASCII unless the stream's charset is UTF-8, so that a shell cannot corrupt it. */
        JSON,
        /** The content of a file, which is always UTF-8. */
        FILE
    }

    /** Creates a writer of text. */
    public ConsoleWriter(PrintStream stream, Charset charset) {
        super(Writer.nullWriter(), /* autoFlush= */ true);
        this.stream = stream;
        this.charset = charset;
        setContent(Content.TEXT);
    }

    /** Chooses the encoding of the following output. */
    public void setContent(Content content) {
        flush();
        out = new BufferedWriter(
                content == Content.FILE || charset.equals(StandardCharsets.UTF_8)
                        ? new OutputStreamWriter(stream, StandardCharsets.UTF_8)
                        : new Substitution(
                                stream, content == Content.JSON ? StandardCharsets.US_ASCII : charset, content));
    }

    /** Returns the stream, for bytes that must stay unchanged. */
    public PrintStream stream() {
        return stream;
    }

    @Override
    public boolean checkError() {
        return super.checkError() || stream.checkError();
    }

    /** The replacement of the characters that a charset lacks. A {@link BufferedWriter} calls only this one write method. */
    private static final class Substitution extends OutputStreamWriter {
        private final CharsetEncoder encoder;
        private final Map<Character, String> forms;

        Substitution(PrintStream stream, Charset charset, Content content) {
            super(stream, charset);
            encoder = charset.newEncoder();
            forms = content == Content.TEXT ? ASCII_FORMS : Map.of();
        }

        @Override
        public void write(char[] characters, int offset, int length) throws IOException {
            StringBuilder text = new StringBuilder(length);
            for (int i = offset; i < offset + length; i++) {
                char c = characters[i];
                if (encoder.canEncode(c)) {
                    text.append(c);
                } else {
                    text.append(forms.getOrDefault(c, "\\u" + HexFormat.of().toHexDigits(c)));
                }
            }
            super.write(text.toString().toCharArray(), 0, text.length());
        }
    }
}
