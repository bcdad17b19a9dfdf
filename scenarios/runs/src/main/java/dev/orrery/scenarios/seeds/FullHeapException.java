package dev.orrery.scenarios.seeds;

import dev.orrery.sim.random.Seed;

/** A lack of memory during one of many runs. All runs share the heap, so it ends the command instead of counting as a failed seed. */
public final class FullHeapException extends RuntimeException {
    private static final long serialVersionUID = 1;

    /** Creates the exception for the seed that was running. */
    public FullHeapException(Seed seed, OutOfMemoryError cause) {
        super("out of memory at seed " + seed.brief(), cause);
    }

    /** Describes any lack of memory, with the limit of this JVM and the fix. */
    public static String describe(Throwable error) {
        return (error instanceof FullHeapException ? error.getMessage() : "out of memory") + ": "
                + advice(Runtime.getRuntime().maxMemory());
    }

    static String advice(long heapBytes) {
        long megabytes = heapBytes >> 20;
        // Twice the heap, and at least enough for one run of the largest cluster.
        long gigabytes = Math.max(4, (2 * megabytes + 1023) / 1024);
        return "Java can use only " + megabytes
                + " MB. Increase the heap, for example with JAVA_TOOL_OPTIONS=-Xmx" + gigabytes
                + "g. Fewer nodes, shorter runs and fewer parallel runs need less";
    }
}
