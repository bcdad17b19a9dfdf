package dev.orrery.algorithms.dynamo.store;

import dev.orrery.algorithms.dynamo.ring.View;
import dev.orrery.algorithms.dynamo.store.JournalRecord.Adopted;
import dev.orrery.algorithms.dynamo.store.JournalRecord.Disk;
import dev.orrery.algorithms.dynamo.store.JournalRecord.Dropped;
import dev.orrery.algorithms.dynamo.store.JournalRecord.Fetched;
import dev.orrery.algorithms.dynamo.store.JournalRecord.HandedOff;
import dev.orrery.algorithms.dynamo.store.JournalRecord.Hinted;
import dev.orrery.algorithms.dynamo.store.JournalRecord.Stored;
import dev.orrery.algorithms.dynamo.version.Dot;
import dev.orrery.algorithms.dynamo.version.Siblings;
import dev.orrery.algorithms.dynamo.version.Siblings.Version;
import dev.orrery.algorithms.dynamo.version.VersionVector;
import dev.orrery.algorithms.encoding.ByteReader;
import dev.orrery.algorithms.encoding.ByteWriter;
import dev.orrery.sim.node.NodeId;

/** The encoding of journal records as bytes. */
final class RecordFormat {

    private RecordFormat() {}

    /** Encodes a record: a byte for its kind, and then its parts. */
    static byte[] encode(JournalRecord record) {
        ByteWriter out = new ByteWriter();
        switch (record) {
            case Disk(int number) -> {
                out.putByte((byte) 0);
                out.putInt(number);
            }
            case Adopted(View view) -> {
                out.putByte((byte) 1);
                put(out, view);
            }
            case Fetched(int partition, long since) -> {
                out.putByte((byte) 2);
                out.putInt(partition);
                out.putLong(since);
            }
            case Stored(String key, Siblings siblings) -> {
                out.putByte((byte) 3);
                out.putString(key);
                put(out, siblings);
            }
            case Dropped(String key) -> {
                out.putByte((byte) 4);
                out.putString(key);
            }
            case Hinted(NodeId home, KeyedObject object, long since) -> {
                out.putByte((byte) 5);
                out.putNode(home);
                out.putString(object.key());
                put(out, object.siblings());
                out.putLong(since);
            }
            case HandedOff(NodeId home, String key) -> {
                out.putByte((byte) 6);
                out.putNode(home);
                out.putString(key);
            }
        }
        return out.toByteArray();
    }

    /**
     * Decodes a record.
     *
     * @throws IllegalArgumentException if it is invalid
     */
    static JournalRecord decode(byte[] bytes) {
        ByteReader in = new ByteReader(bytes);
        byte kind = in.getByte();
        return switch (kind) {
            case 0 -> new Disk(in.getInt());
            case 1 -> new Adopted(view(in));
            case 2 -> new Fetched(in.getInt(), in.getLong());
            case 3 -> new Stored(in.getString(), siblings(in));
            case 4 -> new Dropped(in.getString());
            case 5 -> new Hinted(in.getNode(), new KeyedObject(in.getString(), siblings(in)), in.getLong());
            case 6 -> new HandedOff(in.getNode(), in.getString());
            default -> throw new IllegalArgumentException("unknown kind of journal record: " + kind);
        };
    }

    private static void put(ByteWriter out, View view) {
        out.putLong(view.epoch());
        out.putList(view.members(), member -> {
            out.putNode(member.node());
            out.putInt(member.disk());
        });
    }

    private static View view(ByteReader in) {
        return new View(in.getLong(), in.getList(each -> new View.Member(each.getNode(), each.getInt())));
    }

    private static void put(ByteWriter out, Siblings siblings) {
        out.putList(siblings.seen().last(), dot -> put(out, dot));
        out.putList(siblings.versions(), version -> {
            put(out, version.dot());
            out.putLong(version.wallTime());
            out.putValue(version.value());
        });
    }

    private static Siblings siblings(ByteReader in) {
        return new Siblings(new VersionVector(in.getList(RecordFormat::dot)), in.getList(RecordFormat::version));
    }

    private static Version version(ByteReader in) {
        Dot dot = dot(in);
        return new Version(dot, in.getLong(), in.getValue());
    }

    private static void put(ByteWriter out, Dot dot) {
        out.putNode(dot.coordinator());
        out.putLong(dot.life());
        out.putLong(dot.counter());
    }

    private static Dot dot(ByteReader in) {
        return new Dot(in.getNode(), in.getLong(), in.getLong());
    }
}
