package dev.orrery.supervisor;

import dev.orrery.sim.service.ServiceHost;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;

/** A message between the simulator and the supervisor. The meaning of its numbers and its data depends on its type. */
// Frames are never compared.
@SuppressWarnings("ArrayRecordComponent")
record Frame(Kind type, int id, long first, long second, byte[] data) {
    static final byte[] NOTHING = {};

    /** The types, in the order of {@code FrameType} in {@code supervisor.h}. A path in the data ends with a zero byte. */
    enum Kind {
        /** The supervisor must do without namespaces. */
        NO_NAMESPACES,
        /** The program has a standard input and two separate outputs. These do not block if the ID is 1. */
        INTERACTIVE,
        /** A real path that the program may read. */
        SHARE,
        /** A real path inside a shared directory that the program must not see. */
        HIDE,
        /** A word of the command. */
        ARGUMENT,
        /** An environment variable. */
        VARIABLE,
        /** Creates the sandbox: the CPU seconds of an infinite loop as the ID, the seed, the IP address and the host name. */
        BOOT,
        /** Part of a file: its offset, the file's length, the path and the bytes. */
        PUT_FILE,
        /** Lets the program run until it is idle: the monotonic clock and the wall clock, in nanoseconds. */
        GO,
        /** Sends the signal in the ID to the first process. */
        SIGNAL,
        /** The result for the thread in the ID: an error number, or 0. */
        DISK_DONE,
        /** A new stream: the local address and port, and the peer's address and port as data. */
        ACCEPTED,
        /** An outgoing stream is established. */
        CONNECTED,
        /** Bytes of a stream. Stream 0 is standard input, which needs no credit. */
        BYTES,
        /** The number of further bytes that the other side may send. */
        CREDIT,
        /** The end of one direction of a stream. */
        END,
        /** The end of a stream, with an error number if it has failed or must be reset. */
        CLOSE,
        /** A datagram: the local port as the ID, the peer's address and port, and the bytes. */
        UDP,
        /** All threads wait: the next deadline and the hash of all calls. The ID is 1 if they had to be stopped. */
        IDLE,
        /** The program has exited with the status in the ID. The second number is the hash of all calls. */
        EXITED,
        /** The supervisor cannot continue, for the reason in the data. The ID is 1 if the program is at fault. */
        FAILED,
        /** This machine lacks a feature that the determinism relies on, as the data explains. The ID 1 means that nothing confines the program. */
        WEAKNESS,
        /** The program has tried something that is not simulated. The ID is 1 if the call succeeds nevertheless. */
        REFUSED,
        /** Bytes on the standard file in the ID. If the program is not interactive, both outputs count as standard error. */
        OUTPUT,
        /** The program listens at an address and a port. The ID is the number of further connections that it can queue. */
        LISTEN,
        /** It no longer listens there. */
        UNLISTEN,
        /** A new stream to an address and a port, with the local address and port as data. */
        CONNECT,
        /** Five integers: whether keep-alive is on, its idle time and interval in seconds, its probes, and the user timeout in milliseconds. */
        TIMEOUTS,
        /** A thread creates or writes a file: the offset, whether to sync it, the path and the bytes. */
        WRITE,
        /** A thread shortens a file to a length. */
        TRUNCATE,
        /** A thread has renamed the first path to the second. */
        RENAME,
        /** A thread has deleted a path. */
        DELETE,
        /** A thread syncs a path, or all files if the path is empty. */
        SYNC,
        /** A thread changes the mode or the modification time of a path. */
        ATTRIBUTES,
        /** A thread asks how much space the disk has left. */
        FREE_SPACE,
        /** The program has not waited for the seconds in the ID. The first number is 1 if it may spin for another thread, the second if it makes calls. */
        LOOPS,
        /** The program has looked for an absolute path that does not exist in its node. */
        NOT_FOUND,
        /** The program has made calls for a second without waiting. */
        BUSY
    }

    static Frame of(Kind type, int id, long first) {
        return new Frame(type, id, first, 0, NOTHING);
    }

    static Frame of(Kind type, String text) {
        return new Frame(type, 0, 0, 0, text.getBytes(StandardCharsets.UTF_8));
    }

    /** Returns a buffer with the supervisor's byte order. */
    static ByteBuffer buffer(byte[] bytes) {
        return ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
    }

    /** Returns the log line for a frame of the type {@link Kind#REFUSED}. */
    String refusal() {
        return "orrery: " + text() + (id == 1 ? " is not simulated, so it has no effect" : ServiceHost.REFUSED_CALL);
    }

    String text() {
        return new String(data, StandardCharsets.UTF_8);
    }
}
