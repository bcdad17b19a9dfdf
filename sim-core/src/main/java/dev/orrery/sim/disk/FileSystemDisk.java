package dev.orrery.sim.disk;

/** A disk with the operations that a file system with directories needs. The disk of a simulated node is such a disk. */
public interface FileSystemDisk extends Disk {
    /** The name under which the disk itself has attributes. */
    String ROOT = "";

    /**
     * Replaces a prefix in the names of all files that have it. A crash keeps the change for all of these files or for none. Neither prefix may
     * start with the other.
     */
    void renameAll(String fromPrefix, String toPrefix, Done done);

    /**
     * Attaches metadata to a file, if the file exists. This takes no time or space, and the metadata is as durable as the file's name.
     *
     * @param attributes must not be modified afterwards
     */
    void setAttributes(String file, byte[] attributes);

    /** Returns the metadata of a file, which must not be modified; empty if there is none. */
    byte[] attributes(String file);

    /** Returns the number of bytes by which the files can grow now. */
    long freeBytes();

    /** Returns the size of all files and reservations in bytes. */
    long usedBytes();
}
