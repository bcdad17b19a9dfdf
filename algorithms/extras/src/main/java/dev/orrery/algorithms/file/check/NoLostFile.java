package dev.orrery.algorithms.file.check;

import dev.orrery.algorithms.file.BlockServer;
import dev.orrery.algorithms.file.Namespace;
import dev.orrery.algorithms.file.check.FileSystemState.FileBlock;
import dev.orrery.sim.check.Counted;
import dev.orrery.sim.node.NodeId;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Each block of each file is on a disk. */
final class NoLostFile extends FileInvariant {
    static final String NAME = "no-lost-file";

    private boolean hadData;
    private String evidence = "";

    @Override
    public String name() {
        return NAME;
    }

    @Override
    @Nullable
    String check(Namespace names, Map<NodeId, BlockServer> disks) {
        if (disks.isEmpty()) {
            return null;
        }
        long blockBytes = disks.values().iterator().next().options().blockBytes();
        List<FileBlock> blocks = FileSystemState.blocks(names, blockBytes);
        List<FileBlock> lost = blocks.stream()
                .filter(block -> disks.entrySet().stream()
                        .noneMatch(
                                disk -> disk.getValue().store().contains(block.id()) && !state().isLost(disk.getKey())))
                .toList();
        if (!lost.isEmpty()) {
            return describe(lost);
        }
        if (state().hasLostAllMetadata()) {
            return violated("lost-metadata", "all files are lost, because no metadata server has its disk any more");
        }
        hadData |= !blocks.isEmpty();
        evidence = switch (blocks.size()) {
            case 0 -> "no file has data at the end";
            case 1 -> "the only block is on a disk";
            default ->
                "all " + Counted.of(blocks.size(), "block") + " of "
                        + Counted.of(
                                blocks.stream().map(FileBlock::path).distinct().count(), "file") + " are on disks";
        };
        return null;
    }

    private String describe(List<FileBlock> lost) {
        FileBlock first = lost.get(0);
        long files = lost.stream().map(FileBlock::path).distinct().count();
        long bytes = lost.stream().mapToLong(FileBlock::size).sum();
        List<String> reasons = state().losses(first.id());
        return violated(
                reasons.isEmpty() ? "block-never-stored" : "lost-block",
                first.path() + " has lost its bytes from " + first.offset() + " to "
                        + (first.offset() + first.size() - 1) + ": "
                        + (reasons.isEmpty() ? "no server ever had them on disk" : String.join("; ", reasons))
                        + (lost.size() == 1
                                ? ""
                                : ". In total, " + Counted.of(files, "file") + " lost " + Counted.of(bytes, "byte")));
    }

    /** Copies on servers that were not healed do not count, since these may be gone for good. */
    @Override
    Map<NodeId, BlockServer> disksAtEnd() {
        return isHealed ? state().running() : state().disks();
    }

    @Override
    public String evidence() {
        return evidence;
    }

    @Override
    public @Nullable String notExercised() {
        return hadData ? null : "no file had data";
    }
}
