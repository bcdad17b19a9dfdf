package dev.orrery.reports.trace;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.zip.GZIPOutputStream;

/**
 * A block of thousands of consecutive events, stored by column, since that compresses to half the size. Times and steps are stored as
 * distances from the previous event, causes and messages as distances back to their events.
 */
final class Block {
    /** The number of events per block, which a browser unpacks in some hundredths of a second. */
    private static final int EVENTS = 8192;

    /** The maximum number of events; blocks end between two moments unless a single moment has more events than this. */
    private static final int MAX_EVENTS = 4 * EVENTS;

    private final long first;
    private final long start;
    private final String states;
    private final StringBuilder times = new StringBuilder();
    private final StringBuilder causes = new StringBuilder();
    private final StringBuilder steps = new StringBuilder();
    private final StringBuilder nodes = new StringBuilder();
    private final StringBuilder kinds = new StringBuilder();
    private final StringBuilder rests = new StringBuilder();
    private int events;
    private long latest;
    private long step;

    /** Creates an empty block that will begin with this event; {@code states} are those before it. */
    Block(TraceEvent event, NodeStates states) {
        this.first = event.id();
        this.start = event.time();
        this.latest = event.time();
        this.states = states.json();
    }

    /** Returns whether the block is full and the next event begins a new one. */
    boolean endsBefore(TraceEvent next) {
        return events >= EVENTS && (next.time() > latest || events >= MAX_EVENTS);
    }

    void add(TraceEvent event) {
        String comma = events++ == 0 ? "" : ",";
        times.append(comma).append(event.time() - latest);
        causes.append(comma).append(event.cause() == 0 ? 0 : event.id() - event.cause());
        steps.append(comma).append(event.step() - step);
        step = event.step();
        nodes.append(comma).append(event.nodeJson());
        kinds.append(comma).append(event.kindJson());
        rests.append(comma).append('{').append(rest(event)).append('}');
        latest = event.time();
    }

    /** Returns the other fields of an event, with the number of the sending event as a distance. */
    private static String rest(TraceEvent event) {
        String rest = Json.withExactNumbers(event.rest());
        if (!rest.startsWith("\"m\":")) {
            return rest;
        }
        int comma = rest.indexOf(',');
        int end = comma < 0 ? rest.length() : comma;
        long back = event.id() - Long.parseLong(rest, 4, end, 10);
        return "\"m\":" + back + rest.substring(end);
    }

    long first() {
        return first;
    }

    long start() {
        return start;
    }

    /** Returns the virtual time of the last event. */
    long end() {
        return latest;
    }

    /** Returns the block as JSON, compressed with gzip and encoded in Base64. */
    String pack() {
        ByteArrayOutputStream packed = new ByteArrayOutputStream();
        try (GZIPOutputStream zip = new GZIPOutputStream(packed, 1 << 14)) {
            write(zip, "{\"s\":" + states);
            write(zip, ",\"t\":[" + times);
            write(zip, "],\"c\":[" + causes);
            write(zip, "],\"p\":[" + steps);
            write(zip, "],\"n\":[" + nodes);
            write(zip, "],\"k\":[" + kinds);
            write(zip, "],\"r\":[" + rests);
            write(zip, "]}");
        } catch (IOException impossible) {
            throw new UncheckedIOException("writing to memory failed", impossible);
        }
        return Base64.getEncoder().encodeToString(packed.toByteArray());
    }

    private static void write(GZIPOutputStream zip, String text) throws IOException {
        zip.write(text.getBytes(StandardCharsets.UTF_8));
    }
}
