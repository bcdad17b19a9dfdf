package dev.orrery.real;

import dev.orrery.sim.check.BundledInvariant;
import dev.orrery.sim.check.Check;
import dev.orrery.sim.check.Counted;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.node.Process;
import org.jspecify.annotations.Nullable;

/** The check that the servers still have each acknowledged write at the end of a run, according to the {@link WriteAudit}. */
final class NoAuditedWriteLost extends BundledInvariant {
    static final Check CHECK = new Check.OnNodes(
            "The primary has every write that was acknowledged to a client. A violation means that a replica"
                    + " without the write was promoted, or that the primary lost the write in a restart.",
            NoAuditedWriteLost::new);

    private @Nullable WriteAudit audit;

    @Override
    public String name() {
        return "no-confirmed-write-lost";
    }

    @Override
    public boolean concerns(Process process) {
        return process instanceof Auditor;
    }

    @Override
    public void booted(NodeId node, Process process) {
        if (process instanceof Auditor auditor) {
            audit = auditor.audit();
        }
    }

    private WriteAudit.@Nullable Finding finding() {
        return audit == null ? null : audit.finding();
    }

    // A write that is missing earlier can return, for example if a replica replaces a primary that restarted empty.
    @Override
    public @Nullable String ended() {
        WriteAudit.Finding finding = finding();
        return finding == null || finding.lost() == 0
                ? null
                : "the cluster has lost " + finding.lost() + " of "
                        + Counted.of(finding.acknowledged(), "acknowledged write");
    }

    @Override
    public String evidence() {
        WriteAudit.Finding finding = finding();
        return finding == null ? "" : Counted.of(finding.acknowledged(), "acknowledged write") + " read back";
    }

    @Override
    public @Nullable String notExercised() {
        WriteAudit.Finding finding = finding();
        if (audit == null) {
            return "the option audit-writes is off";
        } else if (finding == null) {
            return "the cluster could not be read at the end of the run";
        }
        return finding.acknowledged() == 0 ? "no write was acknowledged" : null;
    }
}
