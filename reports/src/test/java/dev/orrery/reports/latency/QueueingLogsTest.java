package dev.orrery.reports.latency;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.sim.random.RandomStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.PriorityQueue;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Logs of ten minutes from four queueing servers, with ramps, bursts and three unequal endpoints. */
@Tag("long")
@Tag("reports")
final class QueueingLogsTest {
    private static final int SECONDS = 600;
    private static final int LOGS = 200;

    /** Doubles the latency or fails 5% of the requests of a server, an endpoint, or everything if the place is empty. */
    private record Plant(Symptom symptom, String place, int from, int until) {}

    @Test
    void atMost2PercentOfHealthyLogsRaiseAnAlarm() throws IOException {
        List<String> alarms = new ArrayList<>();
        for (int seed = 0; seed < LOGS; seed++) {
            LogFindings findings = new LogFindings(log(new RandomStream(seed), new Plant(Symptom.SLOW, "", 0, 0)));
            if (!findings.log().incidents.isEmpty() || !findings.bands().isEmpty()) {
                alarms.add("\nseed " + seed + findings.all());
            }
        }
        assertTrue(alarms.size() <= LOGS / 50, alarms.size() + ": " + alarms);
    }

    @Test
    void firstIncidentHasThePlantedPlaceAndTimeIn95PercentOfLogs() throws IOException {
        List<String> misses = new ArrayList<>();
        for (int seed = 0; seed < LOGS; seed++) {
            RandomStream random = new RandomStream(seed);
            int length = 120 + random.below(180);
            int from = random.below(SECONDS - length);
            String place =
                    List.of("", "s" + random.below(4), "e" + random.below(3)).get(seed % 3);
            Plant plant = new Plant(seed % 2 == 0 ? Symptom.SLOW : Symptom.SERVER_ERROR, place, from, from + length);
            LogAnalysis log = log(random, plant);
            if (log.incidents.isEmpty() || !matches(plant, log.incidents.get(0), log.timeline)) {
                misses.add("\nseed " + seed + plant + new LogFindings(log).all());
            }
        }
        assertTrue(misses.size() <= LOGS / 20, misses.size() + ": " + misses);
    }

    private static boolean matches(Plant plant, IncidentSearch.Incident found, Timeline timeline) {
        String place = found.isWholePool()
                ? found.endpoint()
                : found.block().rows().stream().map(row -> row.server().name()).collect(Collectors.joining());
        return found.symptom() == plant.symptom
                && place.equals(plant.place)
                && Math.abs(timeline.windows.start(found.block().from()) / 1e9 - plant.from) <= 30
                && Math.abs(timeline.end(found.block().until() - 1) / 1e9 - plant.until) <= 30;
    }

    private static LogAnalysis log(RandomStream random, Plant plant) throws IOException {
        StringBuilder rows = new StringBuilder("start_ms,latency_ms,status,label,server\n");
        List<PriorityQueue<Long>> pool = Stream.generate(() -> new PriorityQueue<>(Collections.nCopies(4, 0L)))
                .limit(4)
                .toList();
        int shape = random.below(3);
        for (long at = 0; at < SECONDS * 1000; ) {
            int server = random.below(4);
            int endpoint = random.below(4) % 3;
            boolean isHit = at >= 1000L * plant.from
                    && at < 1000L * plant.until
                    && List.of("", "s" + server, "e" + endpoint).contains(plant.place);
            double normal = (random.below(2000) + random.below(2000) + random.below(2000) - 3000) / 1000.0;
            long work = Math.round((50 << endpoint) * Math.exp(0.6 * normal))
                    * (isHit && plant.symptom == Symptom.SLOW ? 2 : 1);
            long end = Math.max(at, pool.get(server).remove()) + work;
            pool.get(server).add(end);
            boolean fails = random.below(1000) < (isHit && plant.symptom == Symptom.SERVER_ERROR ? 50 : 1);
            rows.append(at + "," + (end - at) + (fails ? ",500,e" : ",200,e") + endpoint + ",s" + server + "\n");
            double perSecond = shape == 0 ? 30 : shape == 1 ? 15 + at / 15_000.0 : at / 10_000 % 6 == 0 ? 60 : 20;
            at += Math.round(-1000 / perSecond * Math.log((1 + random.below(1000)) / 1000.0));
        }
        return LogAnalysisTest.analysis(rows.toString());
    }
}
