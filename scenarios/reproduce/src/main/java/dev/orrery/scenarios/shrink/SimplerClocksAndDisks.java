package dev.orrery.scenarios.shrink;

import dev.orrery.scenarios.ClockSpec;
import dev.orrery.scenarios.Scenario;
import dev.orrery.sim.disk.DiskConfig;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Simplifies clocks, disks and CPUs: exact clocks, disks with default or at least constant speed, and messages that take no time. */
final class SimplerClocksAndDisks {

    private SimplerClocksAndDisks() {}

    static Scenario reduce(Scenario scenario, Oracle oracle) {
        return oracle.keepFailing(scenario, SimplerClocksAndDisks::changes);
    }

    private static List<Scenario> changes(Scenario now) {
        DiskConfig disk = now.disk();
        List<Scenario> changes = new ArrayList<>();
        changes.add(now.withClock(ClockSpec.TRUE));
        changes.add(now.withClock(new ClockSpec(0, now.clock().driftPpm())));
        changes.add(now.withClock(new ClockSpec(now.clock().skew(), 0)));
        changes.add(now.withCpu(Optional.empty()));
        changes.add(now.withDisk(DiskConfig.DEFAULT));
        for (DiskConfig simpler : List.of(
                new DiskConfig(disk.read(), disk.write(), disk.sync(), Long.MAX_VALUE),
                new DiskConfig(DiskConfig.DEFAULT.read(), disk.write(), disk.sync(), disk.capacityBytes()),
                new DiskConfig(disk.read(), DiskConfig.DEFAULT.write(), disk.sync(), disk.capacityBytes()),
                new DiskConfig(disk.read(), disk.write(), DiskConfig.DEFAULT.sync(), disk.capacityBytes()),
                new DiskConfig(
                        SimplerNetwork.median(disk.read()),
                        SimplerNetwork.median(disk.write()),
                        SimplerNetwork.median(disk.sync()),
                        disk.capacityBytes()))) {
            changes.add(now.withDisk(simpler));
        }
        return changes;
    }
}
