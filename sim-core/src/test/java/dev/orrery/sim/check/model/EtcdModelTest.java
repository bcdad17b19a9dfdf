package dev.orrery.sim.check.model;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.orrery.sim.check.CheckResult.Outcome;
import dev.orrery.sim.check.SearchBudget;
import dev.orrery.sim.check.Witness;
import dev.orrery.sim.check.linearizability.LinearizabilityCheck;
import dev.orrery.sim.check.model.EtcdRequest.Condition;
import dev.orrery.sim.check.model.EtcdRequest.Delete;
import dev.orrery.sim.check.model.EtcdRequest.Keys;
import dev.orrery.sim.check.model.EtcdRequest.Put;
import dev.orrery.sim.check.model.EtcdRequest.Step;
import dev.orrery.sim.check.model.EtcdRequest.Transaction;
import dev.orrery.sim.history.History;
import dev.orrery.sim.random.RandomStream;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("seeds")
final class EtcdModelTest {
    private static final int SEEDS = Boolean.getBoolean("orrery.allSeeds") ? 20 : 2;

    private static final Keys ALL = new Keys("a", "z", 0);

    @Test
    void changesOfOneTransactionShareARevision() {
        assertEquals(
                "a 1 of revision 2, b 2 of revision 2, at revision 2",
                answer(put("a", "1", "b", "2"), new EtcdRequest.Range(ALL, 0)));
    }

    @Test
    void conditionComparesTheRevisionOfTheLastChange() {
        Transaction replace = new Transaction(
                List.of(new Condition("a", 2, 0)), List.of(new Put("a", "2", 0)), List.of(new Keys("a", null, 0)));

        assertEquals("at revision 3", answer(put("a", "1"), replace));
        assertEquals(
                "conditions failed, a 5 of revision 3, at revision 3", answer(put("a", "1"), put("a", "5"), replace));
    }

    @Test
    void conditionMayCompareTheNumberOfWritesSinceTheCreation() {
        Transaction delete = new Transaction(List.of(new Condition("a", 0, 2)), List.of(new Delete("a")), List.of());

        assertEquals("conditions failed, at revision 2", answer(put("a", "1"), delete));
        assertEquals("deleted 1, at revision 4", answer(put("a", "1"), put("a", "2"), delete));
    }

    @Test
    void limitedRangeCountsAllKeys() {
        assertEquals(
                "a 1 of revision 2 of 2, at revision 2",
                answer(put("a", "1", "b", "2"), new EtcdRequest.Range(new Keys("a", "c", 1), 0)));
    }

    @Test
    void keysAreDeletedWithTheirLease() {
        Transaction leased = new Transaction(List.of(), List.of(new Put("b", "2", 7)), List.of());

        assertEquals(
                "a 1 of revision 2, at revision 4",
                answer(
                        put("a", "1"),
                        new EtcdRequest.Grant(7),
                        leased,
                        new EtcdRequest.Revoke(7),
                        new EtcdRequest.Range(ALL, 0)));
    }

    @Test
    void compactedRevisionIsNotAvailable() {
        assertEquals(
                "revision not available",
                answer(put("a", "1"), put("a", "2"), new EtcdRequest.Compact(3), new EtcdRequest.Range(ALL, 2)));
    }

    @Test
    void overlappingRequestsPassAndAWrongRevisionFails() {
        for (long seed = 0; seed < SEEDS; seed++) {
            RandomStream random = new RandomStream(seed);
            List<EtcdRequest> requests = new ArrayList<>();
            List<EtcdResponse> responses = new ArrayList<>();
            EtcdStore store = EtcdStore.EMPTY;
            for (int i = 0; i < 300; i++) {
                EtcdStore.Applied applied = store.apply(randomRequest(random, i, requests));
                store = applied.store();
                responses.add(applied.response());
            }

            assertEquals(Outcome.PASS, check(history(requests, responses, new RandomStream(seed))), "seed " + seed);
            EtcdResponse last = responses.get(299);
            responses.set(299, EtcdResponse.incomplete(last.revision() - 40));
            assertEquals(Outcome.FAIL, check(history(requests, responses, new RandomStream(seed))), "seed " + seed);
        }
    }

    private static EtcdRequest randomRequest(RandomStream random, int number, List<EtcdRequest> to) {
        String key = random.pick(List.of("a", "b", "c"));
        List<Step> change = List.of(random.below(4) == 0 ? new Delete(key) : new Put(key, "v" + number, 0));
        List<Condition> conditions =
                random.below(3) == 0 ? List.of(new Condition(key, random.below(number + 1), 0)) : List.of();
        to.add(random.below(2) == 0 ? new EtcdRequest.Range(ALL, 0) : new Transaction(conditions, change, List.of()));
        return to.get(number);
    }

    /** An invocation or a completion of a request. */
    private record Edge(long at, int request, boolean end) {}

    /** Returns a history of overlapping requests; one change in ten has an unknown outcome. */
    private static History history(List<EtcdRequest> requests, List<EtcdResponse> responses, RandomStream random) {
        List<Edge> edges = new ArrayList<>();
        for (int i = 0; i < requests.size(); i++) {
            edges.add(new Edge(100 + 10 * i - random.below(40), i, false));
            if (requests.get(i).isReadOnly() || random.below(10) > 0) {
                edges.add(new Edge(101 + 10 * i + random.below(40), i, true));
            }
        }
        edges.sort(Comparator.comparingLong(Edge::at)
                .thenComparingInt(Edge::request)
                .thenComparing(Edge::end));
        History history = new History();
        int[] index = new int[requests.size()];
        for (Edge edge : edges) {
            EtcdRequest request = requests.get(edge.request());
            if (edge.end()) {
                history.ok(index[edge.request()], responses.get(edge.request()), edge.at());
            } else {
                String f = request instanceof Transaction ? "txn" : "range";
                index[edge.request()] = history.invoke(edge.request(), f, null, request, edge.at(), edge.at());
            }
        }
        return history;
    }

    private static Outcome check(History history) {
        return new LinearizabilityCheck(new EtcdModel(), SearchBudget.of(10_000_000))
                .check(history, Witness.NONE)
                .outcome();
    }

    private static Transaction put(String... keysAndValues) {
        List<Step> steps = new ArrayList<>();
        for (int i = 0; i < keysAndValues.length; i += 2) {
            steps.add(new Put(keysAndValues[i], keysAndValues[i + 1], 0));
        }
        return new Transaction(List.of(), steps, List.of());
    }

    /** Returns the response to the last of several requests. */
    private static String answer(EtcdRequest... requests) {
        EtcdStore store = EtcdStore.EMPTY;
        String answer = "";
        for (EtcdRequest request : requests) {
            EtcdStore.Applied applied = store.apply(request);
            store = applied.store();
            answer = applied.response().toString();
        }
        return answer;
    }
}
