package dev.orrery.scenarios.seeds;

/** The message for runs that do not fit into the heap. */
public final class FullHeap {
    private FullHeap() {}

    /** Returns the limit of this JVM, and how to get past it. */
    public static String message() {
        return message(Runtime.getRuntime().maxMemory());
    }

    static String message(long heapBytes) {
        long megabytes = heapBytes >> 20;
        // Twice the heap, and at least enough for one run of the largest cluster.
        long gigabytes = Math.max(4, (2 * megabytes + 1023) / 1024);
        return "out of memory: Java can use only " + megabytes
                + " MB. Increase the heap, for example with JAVA_TOOL_OPTIONS=-Xmx" + gigabytes
                + "g. Fewer nodes, shorter runs and fewer parallel runs need less";
    }
}
