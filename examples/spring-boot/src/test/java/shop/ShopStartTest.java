package shop;

import dev.orrery.junit.SimulationTest;
import dev.orrery.junit.Trial;
import dev.orrery.programs.Program;
import dev.orrery.scenarios.result.RunResult;
import java.io.InputStream;
import java.net.URI;
import java.time.Duration;

/** A smoke test: the service starts, and responds to its first requests. */
final class ShopStartTest {
    @SimulationTest(seeds = 1)
    void serviceStarts(Trial trial) {
        run(trial);
    }

    static RunResult run(Trial trial) {
        Program shop = Program.server((self, all) -> Shop.main(new String[] {ShopTest.DATABASE}));
        return trial.servers(1, shop)
                .clients(1, Program.client(servers -> ShopStartTest::read))
                .mix("read", 1)
                .rate(2)
                .withoutFaults()
                .set("thresholds.answered", "'>= 100%'")
                .run(Duration.ofSeconds(1))
                .result();
    }

    private static Object read(String f, Object item, Object none) throws Exception {
        try (InputStream answer =
                URI.create("http://n1:8080/stock/" + item).toURL().openStream()) {
            answer.readAllBytes();
            return null;
        }
    }
}
