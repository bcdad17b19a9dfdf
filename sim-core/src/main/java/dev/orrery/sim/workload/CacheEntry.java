package dev.orrery.sim.workload;

/**
 * A response in a server's cache.
 *
 * @param id the same number for all requests that this response can answer
 * @param size the space that it needs, in the unit of the cache's size; 0 if no cache stores it
 */
public record CacheEntry(long id, long size) {
    /** The entry of a request that bypasses the cache, such as a POST. */
    public static final CacheEntry NONE = new CacheEntry(0, 0);
}
