package dev.orrery.algorithms.statemachine;

import static dev.orrery.algorithms.Assertions.present;

import dev.orrery.algorithms.statemachine.AgreedOrder.CommandId;
import dev.orrery.algorithms.statemachine.ClientReply.Status;
import dev.orrery.sim.driver.Driver;
import dev.orrery.sim.node.Host;
import dev.orrery.sim.node.Message;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.node.Timer;
import dev.orrery.sim.system.Client;
import dev.orrery.sim.system.Completion;
import dev.orrery.sim.system.Invocation;
import dev.orrery.sim.workload.control.Watchers;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A client of a replicated state machine (dissertation chapter 6). It sends its requests to the server that answered last. When
 * that one times out, it tries the others in turn and follows their hints to the leader, but does not wait for the same server
 * again before it has tried the others. Each attempt is the same command of the same session, so that it takes effect once.
 *
 * <p>When an operation times out, a read has failed. The result of a write is unknown, unless every attempt to send it was
 * refused. Each incarnation of the client draws a new session, so that late answers to an earlier one cannot be confused with its
 * own.
 */
public final class SessionClient implements Client, Driver.Connection {
    /** Leaves initial numbers of 40 bits, so that two incarnations of a client hardly ever share one. */
    private static final int FIRST_NUMBER_SHIFT = 24;

    private static final String TIMED_OUT = "no server answered in time";

    private final Host host;
    private final Driver driver;
    private final Supplier<LeaderSearch> newSearch;
    private final long retryNanos;
    private final Predicate<String> isRead;
    private final long clientId;
    private final Timer retry;
    private final Timer backoff;
    private final Timer deadline;

    private long sequenceNum;
    private boolean skipsNumberAfterRetry;
    private @Nullable ClientRequest request;
    private @Nullable Completion completion;
    /** The search, which all concurrent requests of the client share. */
    private LeaderSearch servers;

    /** The receiver of the latest attempt, and the number of that attempt in the search. */
    private NodeId target;

    private long attempt;

    /** Whether the connection to the target has closed, and how many connections have closed during the current command. */
    private boolean isClosed;

    private int closings;

    /** Whether the target has not answered the latest attempt. */
    private boolean isSilent;
    /** The number of attempts to send the current command; {@link #refused} counts those that a link refused. */
    private int sent;

    private int refused;
    /** The number of hints followed in a row. */
    private int hints;

    /**
     * @param servers the servers, at least one
     * @param retryNanos the time after which a request is sent to another server, more than 0
     * @param isRead whether an operation, given by its name, is a read
     */
    public SessionClient(Host host, List<NodeId> servers, long retryNanos, Predicate<String> isRead) {
        this(host, Driver.none(host), () -> servers, retryNanos, isRead);
    }

    /**
     * Creates a client with a driver, for a cluster whose membership may change.
     *
     * @param directory all servers that may receive requests, at least one; read again, as name services are, after each round of
     *     the members without success. It includes servers that have left, since these know the members that came after them
     * @param driver decides on servers, retries and delays, as far as it is configured
     * @param retryNanos the time after which a request is sent to another server, unless the driver has one; more than 0
     */
    public SessionClient(
            Host host, Driver driver, Supplier<List<NodeId>> directory, long retryNanos, Predicate<String> isRead) {
        this.host = host;
        this.driver = driver;
        this.newSearch = () -> new LeaderSearch(directory, host.random());
        this.servers = driver.shared(LeaderSearch.class, newSearch);
        this.target = servers.target();
        this.retryNanos = driver.attemptTimeout(retryNanos);
        this.isRead = isRead;
        this.clientId = host.random().next();
        // Replies name no session, so the numbers must differ from those of earlier incarnations of this client.
        this.sequenceNum = clientId >>> FIRST_NUMBER_SHIFT;
        this.retry = host.timer("client-retry", this::tryNext);
        this.backoff = host.timer("client-backoff", this::sendToNext);
        this.deadline = host.timer("client-deadline", () -> giveUp(TIMED_OUT));
        driver.connections().add(this);
    }

    /**
     * Lets this client leave out a number after a command that it has sent more than once. Several servers may have answered that command, and a
     * server that answers reads by itself must not take the next one for a sign that the client has seen no newer state elsewhere.
     */
    public void skipNumberAfterRetry() {
        skipsNumberAfterRetry = true;
    }

    @Override
    public void invoke(Invocation invocation, long timeoutNanos, Completion toComplete) {
        if (skipsNumberAfterRetry && sent > 1) {
            sequenceNum++;
        }
        Command command = new Command(clientId, ++sequenceNum, invocation.f(), invocation.key(), invocation.value());
        request = new ClientRequest(command);
        completion = toComplete;
        toComplete.goesBy(new CommandId(clientId, sequenceNum));
        sent = 0;
        refused = 0;
        closings = 0;
        hints = 0;
        deadline.set(timeoutNanos);
        driver.begin();
        servers = driver.shared(LeaderSearch.class, newSearch);
        NodeId chosen = driver.choose(servers::members);
        sendTo(chosen == null ? servers.target() : chosen);
    }

    @Override
    public void receive(NodeId from, Message message) {
        if (message instanceof ClientReply reply && reply.members() != null) {
            servers.learn(reply.members());
        }
        if (completion == null || !(message instanceof ClientReply reply) || reply.sequenceNum() != sequenceNum) {
            return;
        }
        servers.answered(from);
        driver.answered(from);
        if (reply.status() == Status.OK) {
            servers.found(from, attempt);
            complete().ok(reply.response());
        } else if (from.equals(target)) {
            isSilent = false;
            NodeId leader = servers.foundSince(attempt);
            follow(leader == null || leader.equals(from) ? reply.leaderHint() : leader);
        }
    }

    @Override
    public void refused(NodeId to, Message message) {
        if (message.equals(request)) {
            refused++;
            closed(to);
        }
    }

    @Override
    public boolean isWaitingFor(NodeId server) {
        return request != null && isSilent && !isClosed && server.equals(target);
    }

    /** Tries another server immediately, unless so many connections have closed that the cluster cannot be working. */
    @Override
    public void closed(NodeId server) {
        driver.disconnected(server);
        if (isWaitingFor(server)) {
            isClosed = true;
            retry.set(++closings <= servers.size() / 2 ? 0 : pause());
        }
    }

    private void sendTo(NodeId wanted) {
        NodeId server = driver.isAvailable(wanted) ? wanted : servers.first(driver::isAvailable);
        if (server == null) {
            failSoon("the circuit breakers of all servers are open");
            return;
        }
        isSilent = true;
        isClosed = false;
        target = server;
        servers.requestSent(server);
        attempt = servers.requests();
        driver.sent(server);
        boolean watches = request != null && request.command().f().equals(Watchers.WATCH);
        retry.set(retryNanos + (watches ? Watchers.WAIT_NANOS : 0));
        send(server);
    }

    /** Fails the operation without a request, but not at once, so that its client does not send the next one at the same time. */
    private void failSoon(String why) {
        host.after("client-refusal", pause(), giveUpOn(sequenceNum, why));
    }

    private Runnable giveUpOn(long operation, String why) {
        return () -> {
            if (completion != null && sequenceNum == operation) {
                giveUp(why);
            }
        };
    }

    private void send(NodeId server) {
        if (request != null) {
            sent++;
            host.send(server, request);
        }
    }

    /**
     * Sends the request to the server that another one believes to be the leader. If that server has just timed out, the hint may
     * be stale, or a message was lost: the client sends it the command once more, but also tries the next server without waiting.
     *
     * <p>Wrong hints could lead a client in circles, so it pauses after as many hints as there are servers.
     */
    private void follow(@Nullable NodeId leaderHint) {
        if (leaderHint == null || ++hints > servers.size()) {
            retry.set(pause());
        } else if (!driver.isAvailable(leaderHint)) {
            failSoon("the circuit breaker of " + leaderHint + " is open");
        } else if (servers.isSuspected(leaderHint) && driver.refuseRetry() == null) {
            send(leaderHint);
            sendTo(servers.next());
        } else {
            sendTo(leaderHint);
        }
    }

    /**
     * Returns the delay, in nanoseconds, after an answer without a leader: the server is in an election or a partition. It is shorter
     * than the timeout for a server that is down.
     */
    private long pause() {
        return Math.max(1, retryNanos / 8);
    }

    private void tryNext() {
        hints = 0;
        leaveSilentTarget();
        String refusal = driver.refuseRetry();
        if (refusal != null) {
            giveUp(refusal);
            return;
        }
        long delay = driver.backoff(0);
        if (delay == 0) {
            sendToNext();
        } else {
            backoff.set(delay);
        }
    }

    private void sendToNext() {
        NodeId kept = driver.keptTo();
        NodeId known = kept == null ? servers.foundSince(attempt) : kept;
        sendTo(known == null ? servers.next() : known);
    }

    private void leaveSilentTarget() {
        if (isSilent) {
            isSilent = false;
            servers.timedOut(target);
            driver.timedOut(target);
        }
    }

    private void giveUp(String why) {
        String f = request == null ? "" : request.command().f();
        boolean neverLeft = sent > 0 && sent == refused;
        if (isSilent) {
            leaveSilentTarget();
            if (servers.foundSince(attempt) == null) {
                servers.leave(target);
            }
        }
        Completion late = complete();
        if (neverLeft) {
            late.fail("every attempt to send it was refused");
        } else if (sent == 0 || isRead.test(f)) {
            late.fail(why);
        } else {
            late.info(why);
        }
    }

    private Completion complete() {
        Completion done = present(completion, "each operation ends once");
        completion = null;
        request = null;
        retry.cancel();
        backoff.cancel();
        deadline.cancel();
        return done;
    }
}
