package dev.orrery.algorithms.multiraft;

import dev.orrery.sim.disk.Disk;
import java.util.List;

/** The files of one group on a disk that it shares with others. */
final class GroupDisk implements Disk {
    private final Disk disk;
    private final String prefix;

    /** @param prefix beginning of the names of its files on the shared disk */
    GroupDisk(Disk disk, String prefix) {
        this.disk = disk;
        this.prefix = prefix;
    }

    @Override
    public void append(String file, byte[] bytes, Done done) {
        disk.append(prefix + file, bytes, done);
    }

    @Override
    public void write(String file, long offset, byte[] bytes, Done done) {
        disk.write(prefix + file, offset, bytes, done);
    }

    @Override
    public void give(String file, long offset, byte[] bytes, Done done) {
        disk.give(prefix + file, offset, bytes, done);
    }

    @Override
    public void writeUnacknowledged(String file, long offset, byte[] bytes, Done failed) {
        disk.writeUnacknowledged(prefix + file, offset, bytes, failed);
    }

    @Override
    public void read(String file, long offset, int length, Read read) {
        disk.read(prefix + file, offset, length, read);
    }

    @Override
    public void sync(String file, Done done) {
        disk.sync(prefix + file, done);
    }

    @Override
    public void truncate(String file, long length, Done done) {
        disk.truncate(prefix + file, length, done);
    }

    @Override
    public void rename(String from, String to, Done done) {
        disk.rename(prefix + from, prefix + to, done);
    }

    @Override
    public void delete(String file, Done done) {
        disk.delete(prefix + file, done);
    }

    @Override
    public void reserve(String file, long bytes, Done done) {
        disk.reserve(prefix + file, bytes, done);
    }

    @Override
    public long length(String file) {
        return disk.length(prefix + file);
    }

    @Override
    public List<String> files() {
        return disk.files().stream()
                .filter(file -> file.startsWith(prefix))
                .map(file -> file.substring(prefix.length()))
                .toList();
    }
}
