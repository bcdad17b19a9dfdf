package dev.orrery.sim.trace;

/**
 * A change of a node's disk, which a trace stores as a note.
 *
 * @param what one of the events of {@link dev.orrery.sim.disk.DiskPort#happened}, or {@code wipe}
 * @param file the file's name
 * @param offset the offset of the first byte
 * @param length the number of bytes
 */
public record DiskEvent(String what, String file, long offset, long length) {
    /** Returns a description that follows the node's name, such as {@code writes log[0..36]}. */
    String text() {
        String range = file + "[" + offset + ".." + (offset + length) + "]";
        return switch (what) {
            case "write" -> "writes " + range;
            case "sync" -> "has synced " + range;
            case "ignored-sync" -> "seems to have synced " + file + ", but the disk ignored it";
            case "sync-error" -> "fails to sync " + file;
            case "read-error" -> "fails to read " + file;
            case "full" -> "has no space for " + file;
            case "truncate" -> "truncates " + file + " to " + offset + " bytes";
            case "rename" -> "renames a file to " + file;
            case "delete" -> "deletes " + file;
            case "misdirected" -> "has a write misdirected to " + range;
            case "rot" -> "has a bit flipped in " + range;
            case "kept", "lost" ->
                (what.equals("kept") ? "keeps" : "loses") + " the unsynced "
                        + (length == 0 ? "truncation of " + file : "write " + range);
            case "torn" -> "keeps only " + range + " of an unsynced write";
            case "name-kept" -> "keeps the unsynced directory entry of " + file;
            case "name-lost" -> "loses the unsynced directory entry of " + file;
            case "wipe" -> "loses its whole disk";
            default -> what + " " + range;
        };
    }
}
