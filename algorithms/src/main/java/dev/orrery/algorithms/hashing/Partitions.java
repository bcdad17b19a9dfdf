package dev.orrery.algorithms.hashing;

import java.util.List;

/**
 * Dynamo's third strategy: the circle of hashes is divided into equal partitions once, and each member owns its share of them.
 * A new member takes some from all others, and a leaving one distributes its own. A key's replicas are the distinct owners of
 * the partitions from its own on.
 *
 * <p>The ownership depends on earlier changes, so members must exchange the table.
 *
 * <p>Source: DeCandia et al., <i>Dynamo: Amazon's Highly Available Key-value Store</i>, SOSP 2007, §6.2.
 */
public final class Partitions extends PreferencePlacement implements HashSpace.Source {
    private final SlotTable table;
    private final OwnerCycle owners;

    private Partitions(SlotTable table) {
        super(table.members());
        this.table = table;
        this.owners = new OwnerCycle(table.size(), table::owner);
    }

    /**
     * Creates the first placement.
     *
     * @param partitions the number of partitions, which never changes: many times the number of members
     * @throws IllegalArgumentException if there are fewer partitions than members
     */
    public static Partitions of(Members members, int partitions) {
        SlotTable.check(members, partitions);
        int[] roundRobin = new int[partitions];
        for (int partition = 0; partition < partitions; partition++) {
            roundRobin[partition] = partition % members.size();
        }
        // Round robin is only fair if all weights are equal.
        return new Partitions(SlotTable.of(members, roundRobin).with(members));
    }

    @Override
    public int locate(long hash) {
        return table.owner(Buckets.spread(hash, table.size()));
    }

    @Override
    List<Member> walk(long hash, PreferenceList list) {
        return owners.walk(Buckets.spread(hash, table.size()), list);
    }

    @Override
    public HashSpace space() {
        return HashSpace.ofTable(table.size(), true);
    }

    /** The partitions, from the lowest hashes on. */
    @Override
    public List<TableEntry> table() {
        return TableEntry.numbered(members(), table.owners());
    }

    @Override
    public Partitions with(Members next) {
        return new Partitions(table.with(next));
    }
}
