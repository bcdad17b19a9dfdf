package dev.orrery.algorithms.proxy;

import dev.orrery.sim.node.Host;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** One proxy's state of a backend, which all of its requests share: the health, and the requests in flight. */
final class Upstream implements BalancingPolicy.Candidate {
    private static final long SECOND = 1_000_000_000;

    /** The number of steps in which slow start raises a weight, as in HAProxy. */
    private static final int STEPS = 16;

    final ServerConfig config;

    /** The zone of its node; empty if it has none. */
    final String zone;

    private final Host host;
    private final Consumer<Upstream> onHealthChange;
    private long maxFails;

    /** The requests in flight, including those that wait to retry on this server. */
    long inFlight;

    /** The open long-lived connections. */
    long connections;

    /** The position of the last change of {@link #inFlight} among the changes for all servers. */
    long changed;

    /** The score for the turns among all servers. */
    final Credit credit = new Credit();

    /** The score for the turns within its zone. With a single score, requests from other zones would make these turns uneven. */
    final Credit zoneCredit = new Credit();

    /** The weight in round robin, which drops after a failure and then recovers. */
    private long effectiveWeight;

    private long fails;

    /** The time in nanoseconds at which its slow start began; null if it had none. */
    private @Nullable Long warmingSince;

    /** The second at which the current period of the passive check started. */
    private long periodFrom;

    private boolean hasFailedInPeriod;
    private boolean passesChecks = true;

    /** The number of consecutive active checks that contradict {@link #passesChecks}. */
    private long contradictions;

    /** A score in smooth weighted round robin. */
    static final class Credit {
        long value;
    }

    Upstream(ServerConfig config, String zone, Host host, Consumer<Upstream> onHealthChange) {
        this.config = config;
        this.zone = zone;
        this.host = host;
        this.onHealthChange = onHealthChange;
        this.effectiveWeight = fullWeight();
    }

    void setPassiveCheck(boolean isOn) {
        changeHealth(() -> {
            maxFails = isOn ? config.maxFails() : 0;
            fails = isOn ? fails : 0;
        });
    }

    void startSlowly() {
        warmingSince = config.slowStartNanos() > 0 ? host.clock().monotonic() : null;
    }

    /** Returns a value in proportion to the part of the slow start that has passed. HAProxy counts whole seconds. */
    private long warmed(long full) {
        if (warmingSince == null) {
            return full;
        }
        long seconds = (config.slowStartNanos() - 1) / SECOND + 1;
        return full * Math.min(seconds, (host.clock().monotonic() - warmingSince) / SECOND) / seconds;
    }

    private long step() {
        return Math.min(STEPS, warmed(STEPS) + 1);
    }

    boolean isWarming() {
        return step() < STEPS;
    }

    /** Returns the current weight, in steps of slow start. */
    @Override
    public long weight() {
        return fullWeight() * step();
    }

    @Override
    public String name() {
        return config.name();
    }

    @Override
    public long inFlight() {
        return inFlight;
    }

    long fullWeight() {
        return config.server().weight();
    }

    boolean isAvailable() {
        return config.server().up() && passesChecks && (!hasFailedTooOften() || isPeriodOver());
    }

    boolean isFull() {
        return config.maxConnections() > 0 && inFlight >= Math.max(1, warmed(config.maxConnections()));
    }

    private boolean hasFailedTooOften() {
        return maxFails > 0 && fails >= maxFails;
    }

    private boolean isPeriodOver() {
        return (second() - periodFrom) * SECOND > config.failTimeoutNanos();
    }

    private long second() {
        return Math.floorDiv(host.clock().monotonic(), SECOND);
    }

    /** Adds one round's weight to one of its scores, and returns that weight. */
    long earn(Credit score) {
        long earned = effectiveWeight * step();
        score.value += earned;
        effectiveWeight = Math.min(fullWeight(), effectiveWeight + 1);
        return earned;
    }

    /** Records that a request was assigned. For a failed server, this starts a new period, so that only one request tries it. */
    void chosen() {
        if (isPeriodOver()) {
            periodFrom = second();
            hasFailedInPeriod = false;
        }
    }

    void succeeded() {
        if (!hasFailedInPeriod) {
            changeHealth(() -> fails = 0);
        }
    }

    void failed() {
        if (maxFails > 0) {
            periodFrom = second();
            hasFailedInPeriod = true;
            effectiveWeight = Math.max(0, effectiveWeight - fullWeight() / maxFails);
            changeHealth(() -> fails++);
        }
    }

    /** Records the result of an active check. The state changes after the given number of such results in a row. */
    void checked(boolean passed, long needed) {
        contradictions = passed == passesChecks ? 0 : contradictions + 1;
        if (contradictions >= needed) {
            contradictions = 0;
            changeHealth(() -> passesChecks = passed);
        }
    }

    private void changeHealth(Runnable change) {
        boolean wasHealthy = isHealthy();
        change.run();
        if (isHealthy() != wasHealthy) {
            if (!wasHealthy) {
                startSlowly();
            }
            onHealthChange.accept(this);
        }
    }

    /** Returns the options that exclude it while it is not healthy, and decide when it returns. */
    String excludingOptions() {
        return passesChecks ? "'max-fails' and 'fail-timeout'" : "'check-interval', 'check-fall' and 'check-rise'";
    }

    boolean isHealthy() {
        return passesChecks && !hasFailedTooOften();
    }
}
