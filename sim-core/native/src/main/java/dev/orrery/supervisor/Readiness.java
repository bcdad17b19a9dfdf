package dev.orrery.supervisor;

import dev.orrery.sim.node.Host;
import dev.orrery.sim.service.Service;
import dev.orrery.tcp.Tcp;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The observer of one boot that decides whether its service is ready. It sends no requests, so it does not change the run. */
final class Readiness {
    /** The time after which a service without a sign of readiness counts as ready. */
    private static final long DEFAULT_NANOS = 1_000_000_000;

    private static final Service.Ready POSTGRES = new Service.Ready(null, "database system is ready to accept", null);

    /** PostgreSQL prints this when it starts a crash recovery without exiting. */
    private static final String POSTGRES_RECOVERS = "terminating any other active server processes";

    private final NativeProcess process;
    private final Host host;
    private final Service.@Nullable Ready sign;
    private final boolean isRedis;
    private final long bootedAt;
    private boolean hasPrinted;

    Readiness(Service service, NativeProcess process, Host host) {
        this.process = process;
        this.host = host;
        sign = service.ready() == null && service.postgres() != null ? POSTGRES : service.ready();
        isRedis = service.redis() != null;
        bootedAt = host.clock().monotonic();
        String awaited = sign == null ? null : sign.log();
        if (awaited != null) {
            process.console.listener =
                    line -> hasPrinted = line.contains(awaited) || (hasPrinted && !line.contains(POSTGRES_RECOVERS));
        }
    }

    /** Returns why the service is not ready, or null if it is ready. */
    @Nullable
    String obstacle() {
        if (!process.isRunning()) {
            return "it is starting or stopping";
        }
        if (sign == null) {
            boolean hasStarted =
                    isRedis ? !process.listeners().isEmpty() : host.clock().monotonic() - bootedAt >= DEFAULT_NANOS;
            return hasStarted ? null : "it is starting";
        }
        if (sign.port() != null) {
            return whyClosed(sign.port());
        }
        if (sign.log() != null) {
            return hasPrinted ? null : "it has not printed '" + sign.log() + "'";
        }
        return "it has not exited";
    }

    private @Nullable String whyClosed(int port) {
        List<Tcp.Listener> listeners = process.listeners();
        if (listeners.stream().anyMatch(each -> each.port == port && !each.address.isLoopbackAddress())) {
            return null;
        }
        String others = listeners.stream()
                .map(each -> each.address.getHostAddress() + ":" + each.port)
                .collect(Collectors.joining(", "));
        return "it does not listen on 0.0.0.0:" + port + (others.isEmpty() ? "" : ", only on " + others);
    }
}
