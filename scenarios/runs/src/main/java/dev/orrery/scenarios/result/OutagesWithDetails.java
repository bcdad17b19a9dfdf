package dev.orrery.scenarios.result;

import java.util.AbstractList;
import java.util.List;

/** The outages of a {@link RunResult}, which also carry its impact table, because a released record cannot gain a component. */
public final class OutagesWithDetails extends AbstractList<Outage> {
    private final List<Outage> outages;
    final ImpactTable impact;

    /** Copies the list. */
    public OutagesWithDetails(List<Outage> outages, ImpactTable impact) {
        this.outages = List.copyOf(outages);
        this.impact = impact;
    }

    @Override
    public Outage get(int index) {
        return outages.get(index);
    }

    @Override
    public int size() {
        return outages.size();
    }
}
