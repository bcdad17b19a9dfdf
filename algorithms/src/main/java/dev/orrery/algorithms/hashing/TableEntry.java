package dev.orrery.algorithms.hashing;

import java.util.ArrayList;
import java.util.List;

/**
 * An entry in an algorithm's lookup table.
 *
 * @param place a point, a slot or a bucket
 * @param owner the member that owns it
 */
public record TableEntry(String place, Member owner) {

    /** Returns the entries for numbered places, from 0; those without an owner (a negative index) are left out. */
    static List<TableEntry> numbered(Members members, int... owners) {
        List<TableEntry> table = new ArrayList<>(owners.length);
        for (int place = 0; place < owners.length; place++) {
            if (owners[place] >= 0) {
                table.add(new TableEntry(Integer.toString(place), members.get(owners[place])));
            }
        }
        return table;
    }

    @Override
    public String toString() {
        return place + " " + owner.name();
    }
}
