package dev.orrery.reports.document;

import java.io.StringWriter;
import java.io.Writer;
import java.util.Map;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.StreamWriteFeature;
import tools.jackson.core.TokenStreamFactory;
import tools.jackson.core.TokenStreamLocation;
import tools.jackson.core.json.JsonFactory;

/**
 * A kind of JSON document that people can read and compare line by line: each top-level key and each object in a list has its own line.
 *
 * @param <V> the type of the content
 * @param format the name that each document begins with
 * @param version the version of the format; a reader rejects later versions
 * @param keys names the keys of a value, and makes it of their values, as in {@link Codec#object}
 * @param migration converts the parsed JSON of an earlier version
 */
public record Document<V>(String format, int version, Function<Keys<V>, V> keys, UnaryOperator<Map<?, ?>> migration) {
    private static final TokenStreamFactory JSON = JsonFactory.builder()
            .disable(StreamWriteFeature.AUTO_CLOSE_TARGET)
            .enable(StreamWriteFeature.USE_FAST_DOUBLE_WRITER)
            .build();

    /** Creates a kind of document that no later release reads back. */
    public Document(String format, int version, Function<Keys<V>, V> keys) {
        this(format, version, keys, UnaryOperator.identity());
    }

    /**
     * Writes a document followed by a line end, and leaves the writer open.
     *
     * @throws JacksonException if the writer fails
     */
    public void write(V value, Writer out) {
        try (JsonGenerator json = JSON.createGenerator(LinePrinter.context(), out)) {
            json.writeStartObject();
            json.writeStringProperty("format", format);
            json.writeNumberProperty("v", version);
            Keys.write(keys, value, json);
            json.writeEndObject();
            json.writeRaw('\n');
        }
    }

    /** Returns the text that {@link #write} writes. */
    public String text(V value) {
        StringWriter text = new StringWriter();
        write(value, text);
        return text.toString();
    }

    /**
     * Reads a document. Unknown keys are ignored.
     *
     * @throws InvalidDocumentException if the text is not JSON, or a document of another format or a later version, or incomplete
     */
    public V read(String text) {
        if (!(json(text) instanceof Map<?, ?> json) || !format.equals(json.get("format"))) {
            throw new InvalidDocumentException("is not in the format " + format, null);
        }
        if (!(json.get("v") instanceof Long stored) || stored < 1 || stored > version) {
            throw new InvalidDocumentException(
                    "has version " + json.get("v") + ", but this orrery reads version " + version
                            + ": use the version of orrery that wrote it, or run the scenario again",
                    null);
        }
        return Codec.object(keys).read(migration.apply(json));
    }

    private static @Nullable Object json(String text) {
        try {
            return JsonReader.read(text);
        } catch (JacksonException e) {
            TokenStreamLocation place = e.getLocation();
            String where = place == null ? "" : " at line " + place.getLineNr() + ", column " + place.getColumnNr();
            throw new InvalidDocumentException("is truncated or not JSON" + where + ": " + e.getOriginalMessage(), e);
        }
    }
}
