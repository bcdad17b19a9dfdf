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
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.client.RestClient;

/** Spring Boot 4: Tomcat, Spring MVC, HikariCP, logback and H2 in a file, with RestClient. */
@SpringBootApplication
@RestController
public class SpringBoot4 {
    private final JdbcTemplate database;

    public SpringBoot4(JdbcTemplate database) {
        this.database = database;
        database.execute("create table if not exists note(id identity, text varchar)");
    }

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
        SpringApplication.run(SpringBoot4.class, "--spring.datasource.url=jdbc:h2:./notes");
    }

    @PostMapping("/notes")
    public String add(@RequestBody String text) {
        database.update("insert into note(text) values(?)", text);
        return database.queryForObject("select text from note where text = ? limit 1", String.class, text);
    }

    static final class Client implements ProgramClients.Calls {
        private final RestClient rest;

        Client(List<String> servers) {
            rest = RestClient.create("http://" + servers.get(0) + ":8080");
        }

        @Override
        public Object call(String f, Object key, Object value) {
            return rest.post().uri("/notes").body(value).retrieve().body(String.class);
        }
    }
}
