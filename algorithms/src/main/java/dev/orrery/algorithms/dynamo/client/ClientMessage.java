package dev.orrery.algorithms.dynamo.client;

import dev.orrery.algorithms.dynamo.version.Siblings;
import dev.orrery.algorithms.dynamo.version.VersionVector;
import dev.orrery.algorithms.encoding.ByteWriter;
import dev.orrery.sim.node.Message;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.node.SelfDescribingMessage;
import org.jspecify.annotations.Nullable;

/** The requests of clients, the paper's {@code get(key)} and {@code put(key, context, object)} (DeCandia et al., §4.1), and their answers. */
public sealed interface ClientMessage extends Message {

    /** Requests the siblings of a key. */
    record Get(String key) implements ClientMessage {
        @Override
        public int size() {
            return 16 + key.length();
        }

        @Override
        public String operation() {
            return "read";
        }
    }

    /**
     * Requests a write of a key, which replaces the versions in the context.
     *
     * @param client the writing client, even if a server forwards the request
     * @param number increases with each write of the client, so that duplicates are ignored
     * @param wallTime the client's wall clock in nanoseconds, if that decides conflicts; otherwise 0
     * @param sentAt the monotonic clock of the client or the forwarding server, in nanoseconds
     * @param context the client's last context of the key
     * @param value the new value; null to delete the key
     */
    record Put(
            NodeId client,
            long number,
            long wallTime,
            long sentAt,
            String key,
            VersionVector context,
            @Nullable Object value)
            implements ClientMessage, SelfDescribingMessage {
        /** The fields in a trace, whose events have their own times. The number is the timestamp if the client's clock decides. */
        private record Traced(
                NodeId client,
                long number,
                String key,
                VersionVector context,
                @Nullable Object value) {}

        @Override
        public String kind() {
            return "Put";
        }

        @Override
        public Object contents() {
            return new Traced(client, wallTime == 0 ? number : wallTime, key, context, value);
        }

        /** Returns this request as a server forwards it. */
        public Put forwardedAt(long time) {
            return new Put(client, number, wallTime, time, key, context, value);
        }

        @Override
        public int size() {
            return 32 + key.length() + context.size() + ByteWriter.sizeOf(value);
        }

        @Override
        public String operation() {
            return value == null ? "delete" : "write";
        }
    }

    /** Reports success, with the siblings of the key, which are the context of the next write. */
    record Done(Siblings siblings) implements ClientMessage {
        @Override
        public int size() {
            return 16 + siblings.size();
        }
    }

    /** Refuses a request without any effect; another server may accept it. */
    record Refused(String why) implements ClientMessage {}

    /** Reports that too few replicas have answered. Replicas that a write has reached keep it nevertheless. */
    record Unavailable(String why) implements ClientMessage {}
}
