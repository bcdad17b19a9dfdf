package dev.orrery.sim.disk;

import dev.orrery.sim.disk.DiskDraws.Choice;
import dev.orrery.sim.random.Distribution;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The disk of one incarnation: accepts operations, decides their fate, and completes them in order. */
final class OpenDisk implements FileSystemDisk {
    private static final byte[] NOTHING = {};

    private final DiskConfig config;
    private final Contents contents;
    private final DiskFaults faults;
    private final DiskDraws draws;
    private final Ordinals ordinals;
    private final DiskPort port;
    private final DiskQueue queue;
    private boolean closed;

    OpenDisk(SimulatedDisk disk) {
        config = disk.config;
        contents = disk.contents;
        faults = disk.faults();
        draws = disk.draws;
        ordinals = disk.ordinals;
        port = disk.port;
        queue = new DiskQueue(port, faults);
    }

    /** The number of operations of each kind over the life of the disk. */
    static final class Ordinals {
        private long reads;
        private long writes;
        private long syncs;
        private long truncations;
        private long namings;
    }

    @Override
    public void useSectors(int bytes) {
        if (bytes < 1) {
            throw new IllegalArgumentException("a sector must have at least 1 byte, but has " + bytes);
        }
        contents.sectorBytes = bytes;
    }

    @Override
    public void append(String file, byte[] bytes, Done done) {
        if (!closed) {
            StoredFile target = contents.file(file);
            write(target, file, target == null ? 0 : target.length(), bytes.clone(), done, true);
        }
    }

    @Override
    public void write(String file, long offset, byte[] bytes, Done done) {
        give(file, offset, bytes.clone(), done);
    }

    @Override
    public void give(String file, long offset, byte[] bytes, Done done) {
        requireNotNegative("offset", offset);
        if (!closed) {
            write(contents.file(file), file, offset, bytes, done, true);
        }
    }

    @Override
    public void writeUnacknowledged(String file, long offset, byte[] bytes, Done failed) {
        requireNotNegative("offset", offset);
        if (!closed) {
            write(contents.file(file), file, offset, bytes, failed, false);
        }
    }

    private void write(
            @Nullable StoredFile target, String file, long offset, byte[] bytes, Done done, boolean acknowledged) {
        long ordinal = ordinals.writes++;
        boolean fits = fits(target, offset, bytes.length);
        if (fits) {
            boolean misdirected = faults.misdirects(draws.draw(Choice.MISDIRECTION, ordinal));
            StoredFile written = target == null ? contents.create(file) : target;
            contents.write(written, (int) offset, bytes, ordinal, misdirected);
        }
        port.happened(fits ? "write" : "full", file, offset, bytes.length);
        if (fits && !acknowledged) {
            queue.addSilent(latency(config.write(), Choice.WRITE_LATENCY, ordinal));
        } else {
            end(config.write(), Choice.WRITE_LATENCY, ordinal, done, fits ? null : DiskError.FULL);
        }
    }

    private boolean fits(@Nullable StoredFile target, long offset, int count) {
        if (offset > StoredFile.MAX_LENGTH - count) {
            return false;
        }
        long growth = offset + count - (target == null ? 0 : target.length());
        return growth <= 0 || hasSpace(growth);
    }

    @Override
    public void reserve(String file, long bytes, Done done) {
        requireNotNegative("reservation", bytes);
        if (closed) {
            return;
        }
        long growth = bytes - contents.reserved(file);
        boolean fits = growth <= 0 || hasSpace(growth);
        if (fits) {
            contents.reserve(file, bytes);
        } else {
            port.happened("full", file, 0, 0);
        }
        end(config.write(), Choice.TRUNCATE_LATENCY, ordinals.truncations++, done, fits ? null : DiskError.FULL);
    }

    private boolean hasSpace(long growth) {
        return growth <= freeBytes();
    }

    @Override
    public long freeBytes() {
        return faults.full() ? 0 : Math.max(0, config.capacityBytes() - contents.used());
    }

    @Override
    public long usedBytes() {
        return contents.used();
    }

    @Override
    public void read(String file, long offset, int length, Read read) {
        requireNotNegative("offset", offset);
        requireNotNegative("length", length);
        if (closed) {
            return;
        }
        long ordinal = ordinals.reads++;
        StoredFile target = contents.file(file);
        DiskError error = target == null
                ? DiskError.NO_SUCH_FILE
                : faults.failsRead(draws.draw(Choice.READ_ERROR, ordinal)) ? DiskError.READ_FAILED : null;
        byte[] bytes = target == null || error != null || offset > target.length()
                ? NOTHING
                : target.read((int) offset, length);
        port.happened(error == DiskError.READ_FAILED ? "read-error" : "read", file, offset, bytes.length);
        long latency = latency(config.read(), Choice.READ_LATENCY, ordinal);
        queue.add(new DiskQueue.Operation(latency) {
            @Override
            void end() {
                read.read(bytes, error);
            }
        });
    }

    @Override
    public void sync(String file, Done done) {
        if (closed) {
            return;
        }
        long ordinal = ordinals.syncs++;
        StoredFile target = contents.file(file);
        if (target == null) {
            end(config.sync(), Choice.SYNC_LATENCY, ordinal, done, DiskError.NO_SUCH_FILE);
            return;
        }
        long mark = target.changes();
        long namesMark = contents.namesMark(target);
        boolean fails = faults.failsSync(draws.draw(Choice.SYNC_ERROR, ordinal));
        boolean ignored = !fails && faults.ignoresSync(draws.draw(Choice.IGNORED_SYNC, ordinal));
        long latency = latency(config.sync(), Choice.SYNC_LATENCY, ordinal);
        queue.add(new DiskQueue.Operation(latency) {
            @Override
            void end() {
                if (fails) {
                    target.abandonBefore(mark);
                } else if (!ignored) {
                    contents.makeDurable(file, target, mark, namesMark);
                }
                port.happened(
                        fails ? "sync-error" : ignored ? "ignored-sync" : "sync", file, 0, target.durableLength());
                done.done(fails ? DiskError.SYNC_FAILED : null);
            }
        });
    }

    @Override
    public void truncate(String file, long length, Done done) {
        requireNotNegative("length", length);
        if (closed) {
            return;
        }
        long ordinal = ordinals.truncations++;
        StoredFile target = contents.file(file);
        if (target != null && length < target.length()) {
            contents.truncate(target, (int) length, ordinal);
            port.happened("truncate", file, length, 0);
        }
        DiskError error = target == null ? DiskError.NO_SUCH_FILE : null;
        end(config.write(), Choice.TRUNCATE_LATENCY, ordinal, done, error);
    }

    @Override
    public void rename(String from, String to, Done done) {
        if (closed) {
            return;
        }
        StoredFile target = contents.file(from);
        if (target != null && !from.equals(to)) {
            contents.rename(from, target, to);
            port.happened("rename", to, 0, target.length());
        }
        DiskError error = target == null ? DiskError.NO_SUCH_FILE : null;
        end(config.write(), Choice.NAME_LATENCY, ordinals.namings++, done, error);
    }

    @Override
    public void renameAll(String fromPrefix, String toPrefix, Done done) {
        if (closed) {
            return;
        }
        contents.renameAll(fromPrefix, toPrefix);
        port.happened("rename", toPrefix, 0, 0);
        end(config.write(), Choice.NAME_LATENCY, ordinals.namings++, done, null);
    }

    @Override
    public void setAttributes(String file, byte[] attributes) {
        StoredFile target = closed ? null : contents.fileOrRoot(file);
        if (target != null) {
            target.attributes = attributes;
        }
    }

    @Override
    public byte[] attributes(String file) {
        StoredFile target = closed ? null : contents.fileOrRoot(file);
        return target == null ? NOTHING : target.attributes;
    }

    @Override
    public void delete(String file, Done done) {
        if (closed) {
            return;
        }
        StoredFile target = contents.file(file);
        if (target != null) {
            contents.remove(file, target);
            port.happened("delete", file, 0, target.length());
        }
        end(config.write(), Choice.NAME_LATENCY, ordinals.namings++, done, null);
    }

    @Override
    public long length(String file) {
        StoredFile target = closed ? null : contents.file(file);
        return target == null ? -1 : target.length();
    }

    @Override
    public List<String> files() {
        return closed ? List.of() : contents.names();
    }

    DiskQueue queue() {
        return queue;
    }

    void close() {
        closed = true;
        queue.close();
    }

    private void end(Distribution time, Choice choice, long ordinal, Done done, @Nullable DiskError error) {
        queue.add(new DiskQueue.Operation(latency(time, choice, ordinal)) {
            @Override
            void end() {
                done.done(error);
            }
        });
    }

    private long latency(Distribution time, Choice choice, long ordinal) {
        return time.sample(draws.draw(choice, ordinal));
    }

    private static void requireNotNegative(String what, long value) {
        if (value < 0) {
            throw new IllegalArgumentException(what + " must be at least 0, not " + value);
        }
    }
}
