package dev.orrery.sim.exhibit;

import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A hash ring and its versions during a run. Each server reports the version number that it uses, so the report can show which servers are
 * out of date.
 *
 * @param state the name under which the servers report their version number ({@link dev.orrery.sim.node.Host#state})
 * @param size the number of positions on the ring, numbered from 0; at least 1
 * @param versions the versions, sorted by number; at least one
 * @param keys the positions of the keys
 */
public record Ring(String state, long size, List<Version> versions, SortedMap<String, Long> keys) {
    /** Copies the collections. */
    public Ring {
        versions = List.copyOf(versions);
        keys = Collections.unmodifiableSortedMap(new TreeMap<>(keys));
    }

    /**
     * A version of the ring.
     *
     * @param parts the ranges of the ring, which are adjacent, in order, and cover it completely
     */
    public record Version(long number, List<Part> parts) {
        /** Copies the list. */
        public Version {
            parts = List.copyOf(parts);
        }
    }

    /**
     * A range of positions with the same owners.
     *
     * @param end the end of the range, exclusive; the range starts where the previous range ends
     * @param owners the servers that hold the range, in the order in which they receive requests
     */
    public record Part(long end, List<String> owners) {
        /** Copies the list. */
        public Part {
            owners = List.copyOf(owners);
        }
    }
}
