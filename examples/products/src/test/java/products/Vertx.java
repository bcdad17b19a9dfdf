package products;

import dev.orrery.junit.SimulationTest;
import dev.orrery.junit.Trial;
import dev.orrery.programs.Program;
import dev.orrery.programs.ProgramClients;
import dev.orrery.scenarios.result.RunResult;
import dev.orrery.sim.check.model.EchoModel;
import dev.orrery.sim.system.Invocation;
import io.vertx.core.buffer.Buffer;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.client.WebClient;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Vert.x: a web server and its clients. */
final class Vertx {
    @SimulationTest(seeds = 3)
    void survivesRandomFaults(Trial trial) {
        run(trial);
    }

    static RunResult run(Trial trial) {
        return trial.servers(1, Program.server((self, all) -> serve()))
                .clients(3, Program.client(Client::new))
                .workload(
                        (client, ordinal, random) -> new Invocation("echo", null, client + "-" + ordinal),
                        new EchoModel())
                .faults(
                        "[{kill: {restart-after: 500ms}, at: 2s}, {partition: {target: {nodes: [c1]}}, at: 3s, for: 1s}, {pause: {}, at: 5s, for: 500ms}]")
                .run(Duration.ofSeconds(7))
                .result();
    }

    static void serve() {
        io.vertx.core.Vertx vertx = io.vertx.core.Vertx.vertx();
        Router router = Router.router(vertx);
        router.post("/echo").handler(context -> context.request().body().onSuccess(context.response()::end));
        vertx.createHttpServer().requestHandler(router).listen(8080);
    }

    static final class Client implements ProgramClients.Calls {
        private final WebClient web = WebClient.create(io.vertx.core.Vertx.vertx());
        private final String server;

        Client(List<String> servers) {
            server = servers.get(0);
        }

        @Override
        public Object call(String f, Object key, Object value) throws Exception {
            return web.post(8080, server, "/echo")
                    .sendBuffer(Buffer.buffer((String) value))
                    .toCompletionStage()
                    .toCompletableFuture()
                    .get(2, TimeUnit.SECONDS)
                    .bodyAsString();
        }
    }
}
