package dev.orrery.scenarios.result;

import dev.orrery.sim.exhibit.BackendLoad;
import java.util.List;

/**
 * The CPU load on a run's servers.
 *
 * @param remark a sentence that explains what the load means for the run, such as that a server was overloaded; may be empty
 * @param latencyRemarks sentences that explain what the latencies include besides the usual service time
 * @param servers the servers with a CPU, the busiest first; empty if messages took no CPU time
 * @param hotKeys the keys that got far more operations than others, the hottest first
 * @param backends the requests to each server of a load balancer after the warm-up; empty for other systems
 */
public record CapacityFigures(
        String remark,
        List<String> latencyRemarks,
        List<ServerLoad> servers,
        List<HotKey> hotKeys,
        List<BackendLoad> backends) {

    /** An empty value without measurements. */
    public static final CapacityFigures NONE = new CapacityFigures("", List.of(), List.of(), List.of());

    /** Copies the lists. */
    public CapacityFigures {
        servers = List.copyOf(servers);
        hotKeys = List.copyOf(hotKeys);
        latencyRemarks = List.copyOf(latencyRemarks);
        backends = List.copyOf(backends);
    }

    /** Creates the load of a system that is not a load balancer. */
    public CapacityFigures(String remark, List<String> latencyRemarks, List<ServerLoad> servers, List<HotKey> hotKeys) {
        this(remark, latencyRemarks, servers, hotKeys, List.of());
    }

    /**
     * The load of a server.
     *
     * @param cores the number of its cores
     * @param busyPercent the percentage of the run during which its cores were busy, from 0 to 100
     * @param longestQueue the maximum number of messages that waited for a core
     * @param handled the number of messages that it handled
     * @param lost the number of messages dropped because its queue was full
     */
    public record ServerLoad(String node, int cores, int busyPercent, int longestQueue, long handled, long lost) {}

    /** A hot key and its percentage of all operations, from 0 to 100. */
    public record HotKey(String key, int percent) {}
}
