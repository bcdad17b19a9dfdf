package dev.orrery.reports.nodes;

import dev.orrery.algorithms.hashing.HashSpace;
import dev.orrery.algorithms.hashing.Member;
import dev.orrery.algorithms.hashing.Members;
import dev.orrery.algorithms.hashing.Placement;
import dev.orrery.algorithms.hashing.TableEntry;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A placement whose nodes are shown under other names. It places keys exactly as the original does. */
public final class Renamed implements Placement, HashSpace.Source {
    private final Placement original;
    private final Members members;
    private final int[] newIndex;

    /** Takes a distinct new name for each node. */
    public Renamed(Placement original, Map<String, String> names) {
        this.original = original;
        Members old = original.members();
        members = Members.of(
                old.epoch(),
                old.given().stream()
                        .map(node ->
                                new Member(names.getOrDefault(node.name(), node.name()), node.weight(), node.zone()))
                        .toList());
        newIndex = old.list().stream()
                .mapToInt(node -> members.indexOf(names.getOrDefault(node.name(), node.name())))
                .toArray();
    }

    @Override
    public @Nullable HashSpace space() {
        return HashSpace.of(original).orElse(null);
    }

    @Override
    public Members members() {
        return members;
    }

    @Override
    public long hash(byte[] key) {
        return original.hash(key);
    }

    @Override
    public int locate(long hash) {
        return newIndex[original.locate(hash)];
    }

    @Override
    public List<TableEntry> table() {
        return original.table().stream()
                .map(entry -> new TableEntry(
                        entry.place(),
                        members.get(newIndex[
                                original.members().indexOf(entry.owner().name())])))
                .toList();
    }

    @Override
    public Placement with(Members next) {
        throw new IllegalArgumentException("the result of a change cannot be changed again");
    }
}
