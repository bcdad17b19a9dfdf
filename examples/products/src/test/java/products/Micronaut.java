package products;

import dev.orrery.junit.SimulationTest;
import dev.orrery.junit.Trial;
import dev.orrery.programs.Program;
import dev.orrery.programs.ProgramClients;
import dev.orrery.scenarios.result.RunResult;
import dev.orrery.sim.check.model.EchoModel;
import dev.orrery.sim.system.Invocation;
import io.micronaut.http.HttpRequest;
import io.micronaut.http.annotation.Body;
import io.micronaut.http.annotation.Controller;
import io.micronaut.http.annotation.Post;
import io.micronaut.http.client.BlockingHttpClient;
import io.micronaut.http.client.HttpClient;
import java.net.MalformedURLException;
import java.net.URI;
import java.time.Duration;
import java.util.List;

/** Micronaut: a web service and its clients. */
public class Micronaut {
    @SimulationTest(seeds = 3)
    void survivesRandomFaults(Trial trial) {
        run(trial);
    }

    static RunResult run(Trial trial) {
        return trial.servers(
                        1, Program.server((self, all) -> io.micronaut.runtime.Micronaut.run(Micronaut.class)))
                .clients(3, Program.client(Client::new))
                .workload(
                        (client, ordinal, random) -> new Invocation("echo", null, client + "-" + ordinal),
                        new EchoModel())
                .faults(
                        "[{kill: {restart-after: 500ms}, at: 2s}, {partition: {target: {nodes: [c1]}}, at: 3s, for: 1s}, {pause: {}, at: 5s, for: 500ms}]")
                .run(Duration.ofSeconds(7))
                .result();
    }

    @Controller
    public static class Echo {
        @Post(value = "/echo", consumes = "text/plain", produces = "text/plain")
        public String echo(@Body String text) {
            return text;
        }
    }

    static final class Client implements ProgramClients.Calls {
        private final BlockingHttpClient http;

        Client(List<String> servers) throws MalformedURLException {
            http = HttpClient.create(
                            URI.create("http://" + servers.get(0) + ":8080").toURL())
                    .toBlocking();
        }

        @Override
        public Object call(String f, Object key, Object value) {
            return http.retrieve(
                    HttpRequest.POST("/echo", value).contentType("text/plain").accept("text/plain"));
        }
    }
}
