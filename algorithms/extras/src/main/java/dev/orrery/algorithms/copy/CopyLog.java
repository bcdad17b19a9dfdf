package dev.orrery.algorithms.copy;

import static dev.orrery.algorithms.Assertions.holds;

import dev.orrery.algorithms.copy.CopyOptions.Storage;
import dev.orrery.algorithms.encoding.ByteReader;
import dev.orrery.algorithms.encoding.ByteWriter;
import dev.orrery.algorithms.statemachine.Command;
import dev.orrery.sim.disk.Disk;
import dev.orrery.sim.disk.WriteAheadLog;
import dev.orrery.sim.disk.WriteAheadLog.Opened;
import java.util.ArrayList;
import java.util.List;

/**
 * The log of a server, and the latest term that it has agreed to. On disk, an entry replaces the one with the same index and all later ones, so that
 * discarding entries writes nothing.
 */
final class CopyLog {
    private static final byte ENTRY = 0;
    private static final byte MARK = 1;
    private static final byte TERM = 2;

    private final List<Entry> entries = new ArrayList<>();
    private final WriteAheadLog file;
    private final Storage storage;

    /** The records that wait in memory for the next snapshot. */
    private final List<byte[]> unsaved = new ArrayList<>();

    private long agreed;
    private long bytes;

    private CopyLog(WriteAheadLog file, Storage storage) {
        this.file = file;
        this.storage = storage;
    }

    /** Reads a log from the records of its file. */
    static CopyLog of(WriteAheadLog file, List<byte[]> records, Storage storage) {
        CopyLog log = new CopyLog(file, storage);
        records.forEach(record -> ByteReader.readAll(record, log::read));
        return log;
    }

    private void read(ByteReader in) {
        byte kind = in.getByte();
        long number = in.getLong();
        if (kind == TERM) {
            agreed = number;
        } else {
            truncate(number);
            long term = in.getLong();
            add(new Entry(term, kind == MARK ? null : Command.readFrom(in)));
        }
    }

    private void add(Entry entry) {
        entries.add(entry);
        bytes += entry.size();
    }

    /** Returns the size of all entries in bytes. */
    long bytes() {
        return bytes;
    }

    /** Opens the file. */
    static void open(Disk disk, Opened opened) {
        WriteAheadLog.open(disk, "log", opened);
    }

    /** Returns the index of the last entry; 0 if there is none. */
    long last() {
        return entries.size();
    }

    /** Returns the term of an entry; 0 before the first one, and -1 after the last one. */
    long term(long index) {
        return index == 0
                ? 0
                : index > last() ? -1 : entries.get((int) index - 1).term();
    }

    /** Returns the entries from an index on, at most a number of them. */
    List<Entry> from(long index, int most) {
        return entries.subList((int) Math.min(index - 1, last()), (int) Math.min(index - 1 + most, last()));
    }

    void append(Entry entry) {
        add(entry);
        ByteWriter out = new ByteWriter();
        out.putByte(entry.command() == null ? MARK : ENTRY);
        out.putLong(last());
        out.putLong(entry.term());
        if (entry.command() != null) {
            entry.command().writeTo(out);
        }
        if (storage == Storage.LOG) {
            file.append(out.toByteArray());
        } else if (storage == Storage.SNAPSHOT) {
            unsaved.add(out.toByteArray());
        }
    }

    /** Hands the entries that wait for a snapshot to the operating system. */
    void flush() {
        unsaved.forEach(file::append);
        unsaved.clear();
    }

    /** Removes the entries from an index on, and returns them. */
    List<Entry> truncate(long index) {
        List<Entry> tail = entries.subList((int) Math.min(index - 1, last()), entries.size());
        List<Entry> removed = List.copyOf(tail);
        tail.clear();
        removed.forEach(entry -> bytes -= entry.size());
        return removed;
    }

    /** Returns the latest term in which this server became the primary, or agreed that another one does. */
    long agreed() {
        return agreed;
    }

    void agree(long term) {
        holds(term > agreed, "a server agrees to one primary in a term");
        agreed = term;
        ByteWriter out = new ByteWriter();
        out.putByte(TERM);
        out.putLong(term);
        file.append(out.toByteArray());
    }

    /** Makes all earlier changes durable. */
    void sync(Disk.Done done) {
        flush();
        file.sync(done);
    }
}
