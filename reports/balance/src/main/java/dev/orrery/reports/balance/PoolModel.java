package dev.orrery.reports.balance;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.orrery.algorithms.hashing.Placement;
import dev.orrery.reports.balance.ProxyScenario.Machine;
import dev.orrery.reports.balance.ReplayWindow.Entry;
import dev.orrery.reports.balance.WarmCaches.Lookup;
import dev.orrery.reports.log.LoggedRequest;
import dev.orrery.reports.nodes.ProxyRules.Backend;
import dev.orrery.reports.queueing.ServerLog;
import dev.orrery.reports.queueing.ServerLog.Visit;
import dev.orrery.reports.queueing.ServerModel;
import dev.orrery.reports.queueing.Workers;
import dev.orrery.sim.cpu.CpuConfig;
import dev.orrery.sim.random.Distribution;
import dev.orrery.sim.random.RandomStream;
import dev.orrery.sim.random.Seed;
import dev.orrery.sim.workload.CacheEntry;
import dev.orrery.sim.workload.TimedRequest;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.IntToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The servers and the work of their requests, as far as a log shows them. */
final class PoolModel {
    static final long DEFAULT_SERVICE_NANOS = 50_000_000;

    /** The position of the lowest capacity among the scenarios. */
    static final int LOWEST = 2;

    /** The relative uncertainty of the total work, which matters near saturation. It triples for a coarse log. */
    private static final double WORK_ERROR = 0.01;

    /** The standard errors by which a server's service time must differ from the median to count as another speed. */
    private static final double SIGNIFICANCE = 3.5;

    /** The model of each server, regardless of {@code --workers}. */
    private final Map<Backend, ServerModel> models = new LinkedHashMap<>();

    private final boolean namesServers;
    final boolean isCoarse;

    private final List<Entry> entries;
    private final SimulationInput settings;
    private final @Nullable WarmCaches caches;

    /** The positions of each server's requests among the entries. */
    private final Map<Backend, List<Integer>> served = new LinkedHashMap<>();

    PoolModel(
            List<Entry> entries,
            List<Backend> servers,
            ChosenPlacement input,
            SimulationInput settings,
            @Nullable WarmCaches caches) {
        this.caches = caches;
        this.entries = entries;
        this.settings = settings;
        Map<String, Backend> byName = new LinkedHashMap<>();
        servers.forEach(server -> byName.put(server.server().name(), server));
        servers.forEach(server -> served.put(server, new ArrayList<>()));
        namesServers = entries.stream().map(Entry::server).anyMatch(byName::containsKey);
        isCoarse = !namesServers || settings.window().isCoarse();
        for (int i = 0; i < entries.size(); i++) {
            LoggedRequest request = entries.get(i).logged();
            Backend server = byName.get(namesServers ? entries.get(i).server() : presumedServer(entries.get(i), input));
            if (server != null
                    && request.duration() >= 0
                    && !entries.get(i).isRejected()
                    && request.retriedAfter().isEmpty()) {
                served(server).add(i);
            }
        }
        for (List<Backend> peers : servers.stream()
                .collect(Collectors.groupingBy(server -> server.server().weight()))
                .values()) {
            Iterator<ServerModel> fitted = ServerModel.of(
                            peers.stream().map(this::log).toList(), isCoarse)
                    .iterator();
            peers.forEach(server -> models.put(server, fitted.next()));
        }
    }

    /** Returns the owner of a hashed key, or else the next server in turn. */
    private String presumedServer(Entry entry, ChosenPlacement input) {
        Placement placement = input.placement();
        return input.assumed() || entry.key().isEmpty()
                ? primaries()
                        .min(Comparator.comparing(each ->
                                (served(each).size() + 0.5) / each.server().weight()))
                        .orElseThrow()
                        .server()
                        .name()
                : placement
                        .owner(placement.hash(entry.key().getBytes(ISO_8859_1)))
                        .name();
    }

    private Stream<Backend> primaries() {
        return served.keySet().stream().filter(each -> each.server().up());
    }

    private List<Integer> served(Backend server) {
        return Objects.requireNonNull(served.get(server));
    }

    private ServerLog log(Backend server) {
        return new ServerLog(served(server).stream()
                .map(entries::get)
                .map(entry -> new Visit(entry.at() + entry.queued(), entry.duration() - entry.queued()))
                .toList());
    }

    /** Returns a server's model with {@code --workers}, which applies to the lowest weight. */
    ServerModel model(Backend server) {
        if (settings.workers() == null) {
            return Objects.requireNonNull(models.get(server));
        }
        double lowest =
                primaries().mapToInt(each -> each.server().weight()).min().orElse(1);
        long count = Math.round(settings.workers() * Math.max(1, server.server().weight() / lowest));
        boolean isShared =
                models.values().stream().anyMatch(model -> model.likely().isShared());
        Workers workers = new Workers((int) Math.min(CpuConfig.MAX_CORES, count), isShared);
        return new ServerModel(workers, workers, workers);
    }

    /** Returns whether a server's capacity is known. It is also known if the server coped with its connection limit. */
    boolean knowsCapacity(Backend server) {
        return model(server).waited() || model(server).fewest().count() >= server.limit();
    }

    boolean knowsCapacity() {
        return primaries().allMatch(this::knowsCapacity);
    }

    boolean sharesAQueue() {
        return namesServers
                && ServerModel.shareAQueue(
                        served.keySet().stream().map(this::log).toList(), isCoarse);
    }

    /**
     * Returns the logged requests with their service times as durations, so that a queue is no incident. With caches, it has only the certain
     * misses, so that a changing hit rate is no incident either.
     */
    List<LoggedRequest> withoutWaiting() {
        List<LoggedRequest> requests = new ArrayList<>();
        work(server -> Objects.requireNonNull(models.get(server)).likely()).forEach((server, work) -> {
            for (int i = 0; i < work.length; i++) {
                int entry = served(server).get(i);
                if (caches == null || lookup(entry) == Lookup.MISS) {
                    requests.add(entries.get(entry).logged().withDuration((long) work[i]));
                }
            }
        });
        return requests;
    }

    /** Returns the service times of each server's requests, if it has some workers. */
    private Map<Backend, double[]> work(Function<Backend, Workers> workers) {
        Map<Backend, double[]> times = new LinkedHashMap<>();
        served.keySet().forEach(server -> times.put(server, log(server).work(workers.apply(server))));
        return times;
    }

    private Lookup lookup(int entry) {
        return caches == null ? Lookup.NONE : caches.lookup(entries.get(entry));
    }

    /** Removes the usual difference between hits and misses, so that a server with popular keys does not look fast. */
    private Map<Backend, double[]> withoutLookups(Map<Backend, double[]> times) {
        LookupTimes all = new LookupTimes();
        times.forEach((server, own) -> IntStream.range(0, own.length)
                .forEach(i -> all.add(lookup(served(server).get(i)), own[i])));
        Map<Lookup, Double> excesses = all.excesses();
        Map<Backend, double[]> levelled = new LinkedHashMap<>();
        times.forEach((server, own) -> levelled.put(
                server,
                IntStream.range(0, own.length)
                        .mapToDouble(i -> own[i]
                                - excesses.getOrDefault(lookup(served(server).get(i)), 0.0))
                        .toArray()));
        return levelled;
    }

    boolean contradictsWorkers() {
        return models.entrySet().stream()
                .anyMatch(each ->
                        !each.getValue().allows(model(each.getKey()).likely().count()));
    }

    boolean hasAssumedWork(Entry entry) {
        return settings.serviceTime() != null
                || (entry.work() < 0 && entry.logged().duration() < 0);
    }

    /** Returns the scenarios for the most likely, the highest and the lowest capacity, each with its own seed. */
    List<ProxyScenario> scenarios(Map<String, String> options, List<TimedRequest> arrivals) {
        double error = isCoarse ? 3 * WORK_ERROR : WORK_ERROR;
        return List.of(
                scenario(options, arrivals, ServerModel::likely, 1, 1),
                scenario(options, arrivals, ServerModel::most, 1 - error, 2),
                scenario(options, arrivals, ServerModel::fewest, 1 + error, 3));
    }

    private ProxyScenario scenario(
            Map<String, String> options,
            List<TimedRequest> arrivals,
            Function<ServerModel, Workers> choice,
            double scale,
            int seed) {
        Map<Backend, double[]> times = work(server -> choice.apply(model(server)));
        Map<Backend, double[]> levelled = withoutLookups(times);
        double[] means = levelled.values().stream()
                .filter(own -> own.length > 0)
                .mapToDouble(PoolModel::mean)
                .sorted()
                .toArray();
        double[] work = entries.stream().mapToDouble(Entry::duration).toArray();
        List<Machine> machines = new ArrayList<>();
        times.forEach((server, own) -> {
            long percent = namesServers && own.length > 1
                    ? percent(Objects.requireNonNull(levelled.get(server)), means[(means.length - 1) / 2])
                    : 100;
            machines.add(new Machine(server, choice.apply(model(server)), percent));
            for (int i = 0; i < own.length; i++) {
                work[served(server).get(i)] = own[i] * 100 / percent;
            }
        });
        RandomStream random = new RandomStream(seed);
        // The log does not show the work of a rejected request.
        List<Integer> known = served.values().stream().flatMap(List::stream).toList();
        for (int i = 0; i < work.length && !known.isEmpty(); i++) {
            work[i] = entries.get(i).isRejected() ? work[random.pick(known)] : work[i];
        }
        Distribution assumed =
                Distribution.exponential(Objects.requireNonNullElse(settings.serviceTime(), DEFAULT_SERVICE_NANOS));
        IntToDoubleFunction nanos = index -> {
            Entry entry = entries.get(index);
            return scale
                    * (hasAssumedWork(entry) ? assumed.sample(random) : entry.work() < 0 ? work[index] : entry.work());
        };
        List<TimedRequest> requests =
                caches == null ? withOwnTimes(arrivals, nanos, seed) : withLookupTimes(arrivals, nanos, known, random);
        return new ProxyScenario(machines, options, requests, caches == null ? 0 : caches.missRate(), new Seed(seed));
    }

    /** Gives each request the service time of an entry. Each seed shifts the requests by one arrival, so that round robin also gives them to other servers. */
    private static List<TimedRequest> withOwnTimes(List<TimedRequest> arrivals, IntToDoubleFunction nanos, int seed) {
        List<TimedRequest> requests = new ArrayList<>();
        for (TimedRequest arrival : arrivals) {
            int index = (requests.size() + seed - 1) % arrivals.size();
            requests.add(new TimedRequest(
                    arrival.at(),
                    rounded(nanos.applyAsDouble(index)),
                    arrivals.get(index).key()));
        }
        return requests;
    }

    /** Gives each request the service times of a random logged hit and a random logged miss. */
    private List<TimedRequest> withLookupTimes(
            List<TimedRequest> arrivals, IntToDoubleFunction nanos, List<Integer> known, RandomStream random) {
        LookupTimes times = new LookupTimes();
        (known.isEmpty() ? IntStream.range(0, entries.size()).boxed().toList() : known)
                .forEach(index -> times.add(lookup(index), nanos.applyAsDouble(index)));
        List<TimedRequest> requests = new ArrayList<>();
        for (TimedRequest arrival : arrivals) {
            CacheEntry entry = Objects.requireNonNull(arrival.cached()).entry();
            boolean isCacheable = entry.size() > 0;
            long work = rounded(times.sample(isCacheable ? Lookup.HIT : Lookup.NONE, random));
            long miss = isCacheable ? rounded(times.sample(Lookup.MISS, random)) : work;
            requests.add(new TimedRequest(arrival.at(), work, arrival.key(), new TimedRequest.Cached(miss, entry)));
        }
        return requests;
    }

    /** Rounds to microseconds, which keeps the scenario short. */
    private static long rounded(double nanos) {
        return 1000 * Math.round(nanos / 1000);
    }

    /** Returns a server's mean service time in per cent of the usual time, or 100 if chance explains the difference. */
    private static long percent(double[] times, double usual) {
        double mean = mean(times);
        double variance = mean(
                Arrays.stream(times).map(time -> (time - mean) * (time - mean)).toArray());
        double chance = SIGNIFICANCE * Math.sqrt(variance / times.length) * Math.max(1, usual / mean);
        return Math.abs(mean - usual) > chance ? Math.max(1, Math.round(100 * mean / usual)) : 100;
    }

    /** Returns the mean, but at least a millisecond, because a log rounds shorter times to 0. */
    private static double mean(double[] nanos) {
        return Math.max(1e6, Arrays.stream(nanos).average().orElse(0));
    }
}
