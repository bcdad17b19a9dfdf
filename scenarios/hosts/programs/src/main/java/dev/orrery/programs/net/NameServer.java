package dev.orrery.programs.net;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.StringJoiner;

/** The DNS server on each node's loopback address (RFC 1035), for libraries that bypass the JDK's resolver, such as Netty. */
public final class NameServer {
    /** The content of {@code /etc/resolv.conf}. */
    public static final String CONFIGURATION = "nameserver 127.0.0.1\n";

    static final int PORT = 53;

    private static final int HEADER_BYTES = 12;
    private static final int RECORD_BYTES = 16;
    private static final short ADDRESS_TYPE = 1;
    private static final short INTERNET_CLASS = 1;

    /** The flags of an authoritative response with recursion. */
    private static final int RESPONSE = 0x8580;

    private static final int NO_SUCH_NAME = 3;
    private static final int POINTER = 0xC000;
    private static final int TTL_SECONDS = 30;

    private NameServer() {}

    /** Returns the response to a query; empty if the query is malformed. */
    static byte[] respond(byte[] query, Network network) {
        ByteBuffer in = ByteBuffer.wrap(query);
        StringJoiner name = new StringJoiner(".");
        short type;
        try {
            in.get(new byte[HEADER_BYTES]);
            for (int length = in.get(); length > 0; length = in.get()) {
                byte[] label = new byte[length];
                in.get(label);
                name.add(new String(label, StandardCharsets.US_ASCII));
            }
            type = in.getShort();
            in.getShort();
        } catch (BufferUnderflowException malformed) {
            return new byte[0];
        }
        ByteBuffer out = ByteBuffer.allocate(in.position() + RECORD_BYTES).put(query, 0, in.position());
        // One question, and no records so far.
        out.putShort(2, (short) RESPONSE).putLong(4, 1L << 48);
        try {
            InetAddress address = network.resolve(name.toString().toLowerCase(Locale.ROOT))[0];
            if (type == ADDRESS_TYPE) {
                out.putShort(6, (short) 1).putShort((short) (POINTER | HEADER_BYTES));
                out.putShort(ADDRESS_TYPE).putShort(INTERNET_CLASS).putInt(TTL_SECONDS);
                out.putShort((short) Integer.BYTES).put(address.getAddress());
            }
        } catch (UnknownHostException unknown) {
            out.putShort(2, (short) (RESPONSE | NO_SUCH_NAME));
        }
        byte[] response = new byte[out.position()];
        out.get(0, response);
        return response;
    }
}
