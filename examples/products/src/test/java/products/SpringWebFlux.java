package products;

import dev.orrery.junit.SimulationTest;
import dev.orrery.junit.Trial;
import dev.orrery.programs.Program;
import dev.orrery.programs.ProgramClients;
import dev.orrery.scenarios.result.RunResult;
import dev.orrery.sim.check.model.EchoModel;
import dev.orrery.sim.system.Invocation;
import java.time.Duration;
import java.util.List;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.reactive.function.client.WebClient;
import reactor.core.publisher.Mono;

/** Spring WebFlux: Reactor, Netty and log4j, which also writes to a file, with WebClient. */
@SpringBootApplication
@RestController
public class SpringWebFlux {
    private static final Logger LOG = LogManager.getLogger(SpringWebFlux.class);

    @SimulationTest(seeds = 3)
    void survivesRandomFaults(Trial trial) {
        run(trial);
    }

    static RunResult run(Trial trial) {
        return trial.servers(1, Program.server((self, all) -> serve()))
                .clients(2, Program.client(Client::new))
                .workload(
                        (client, ordinal, random) -> new Invocation("echo", null, client + "-" + ordinal),
                        new EchoModel())
                .rate(20)
                .faults(
                        "[{kill: {disk: lose-unsynced, restart-after: 500ms}, at: 2s}, {partition: {target: {nodes: [c1]}}, at: 3s, for: 1s}, {pause: {}, at: 5s, for: 500ms}]")
                .run(Duration.ofSeconds(7))
                .result();
    }

    static void serve() {
        SpringApplication.run(SpringWebFlux.class, "--logging.file.name=service.log");
    }

    @PostMapping("/echo")
    public Mono<String> echo(@RequestBody Mono<String> text) {
        return text.doOnNext(each -> LOG.info("received {}", each)).delayElement(Duration.ofMillis(2));
    }

    static final class Client implements ProgramClients.Calls {
        private final WebClient web;

        Client(List<String> servers) {
            web = WebClient.create("http://" + servers.get(0) + ":8080");
        }

        @Override
        public Object call(String f, Object key, Object value) {
            return web.post()
                    .uri("/echo")
                    .bodyValue(value)
                    .retrieve()
                    .bodyToMono(String.class)
                    .block(Duration.ofSeconds(2));
        }
    }
}
