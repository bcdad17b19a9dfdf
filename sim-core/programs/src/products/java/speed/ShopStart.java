package speed;

import dev.orrery.junit.Trial;
import dev.orrery.programs.Program;
import dev.orrery.scenarios.result.RunResult;
import java.io.InputStream;
import java.net.URI;
import java.time.Duration;
import shop.Shop;

/** A Spring Boot service that starts, and answers its first requests. */
// DEPS org.springframework.boot:spring-boot-starter-webmvc:4.2.0
// DEPS org.springframework.boot:spring-boot-starter-jdbc:4.2.0
// DEPS com.h2database:h2:2.4.240
final class ShopStart {
    static RunResult run(Trial trial) {
        return trial.servers(
                        1,
                        Program.server((self, all) ->
                                Shop.main(new String[] {"--spring.datasource.url=jdbc:h2:./shop"}))::create)
                .clients(1, Program.client(servers -> ShopStart::read)::create)
                .mix("read", 1)
                .rate(2)
                .withoutFaults()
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
