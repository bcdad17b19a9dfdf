package dev.orrery.tcp;

import dev.orrery.sim.trace.PlainValues;
import dev.orrery.sim.trace.TransportMessage;
import java.nio.ByteBuffer;
import java.util.zip.CRC32;

/**
 * A part of a stream between two sockets.
 *
 * @param fromPort port of the sender
 * @param toPort port of the receiver
 * @param kind what it does
 * @param number its place among the numbered segments of the sender, from 0
 * @param acknowledged the number of segments that the sender has received in order
 * @param window the number of bytes that the sender can take
 * @param data the bytes of the stream, never written to
 * @param checksum the CRC32 of all fields before it
 */
// Segments are never compared, so an array does no harm.
@SuppressWarnings("ArrayRecordComponent")
public record Segment(
        int fromPort, int toPort, Kind kind, long number, long acknowledged, int window, byte[] data, int checksum)
        implements TransportMessage {
    /** The header of TCP and IP. */
    private static final int HEADER_BYTES = 40;

    private static final int MAX_CHECKED_BYTES = 64;

    /** The purposes of segments. */
    public enum Kind {
        /** Asks for a connection. */
        CONNECT,
        /** Grants it. */
        ACCEPT,
        /** Carries bytes. */
        DATA,
        /** Ends the stream in this direction. */
        END,
        /** Only acknowledges; not numbered itself. */
        ACKNOWLEDGE,
        /** Asks for an acknowledgement, to keep the connection alive; not numbered itself. */
        PROBE,

        /** Breaks the connection, or says that there is none; not numbered itself. */
        RESET;

        boolean isNumbered() {
            return this != ACKNOWLEDGE && this != PROBE && this != RESET;
        }
    }

    static Segment of(int fromPort, int toPort, Kind kind, long number, long acknowledged, int window, byte[] data) {
        return new Segment(
                fromPort,
                toPort,
                kind,
                number,
                acknowledged,
                window,
                data,
                checksum(fromPort, toPort, kind, number, acknowledged, window, data));
    }

    private static int checksum(
            int fromPort, int toPort, Kind kind, long number, long acknowledged, int window, byte[] data) {
        CRC32 crc = new CRC32();
        ByteBuffer header = ByteBuffer.allocate(MAX_CHECKED_BYTES);
        header.putInt(fromPort)
                .putInt(toPort)
                .putInt(kind.name().hashCode())
                .putLong(number)
                .putLong(acknowledged)
                .putInt(window);
        crc.update(header.flip());
        crc.update(data);
        return (int) crc.getValue();
    }

    boolean isIntact() {
        return checksum == checksum(fromPort, toPort, kind, number, acknowledged, window, data);
    }

    @Override
    public int size() {
        return HEADER_BYTES + data.length;
    }

    @Override
    public boolean isAcknowledgement() {
        return kind == Kind.ACKNOWLEDGE;
    }

    @Override
    public String payload(PlainValues values) {
        return kind == Kind.DATA ? values.text(data) : kind.name();
    }
}
