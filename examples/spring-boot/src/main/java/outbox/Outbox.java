package outbox;

import java.net.http.HttpClient;
import java.time.Duration;
import java.util.List;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.http.client.JdkClientHttpRequestFactory;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.client.RestClient;

/** Orders as in {@link orders.Orders}, with an outbox: it accepts an order first, and collects the payment until that has succeeded. */
@SpringBootApplication
@EnableScheduling
@RestController
public class Outbox {
    private final RestClient payments;
    private final JdbcTemplate database;

    public Outbox(JdbcTemplate database) {
        JdkClientHttpRequestFactory impatient = new JdkClientHttpRequestFactory(HttpClient.newHttpClient());
        impatient.setReadTimeout(Duration.ofMillis(500));
        payments = RestClient.builder()
                .baseUrl("http://payment:8080")
                .requestFactory(impatient)
                .build();
        this.database = database;
        database.execute("create table if not exists orders(id bigint primary key, paid boolean default false)");
    }

    public static void main(String[] arguments) {
        SpringApplication.run(Outbox.class, arguments);
    }

    @PostMapping("/")
    public void add(@RequestBody String order) {
        database.update("insert into orders(id) values(?)", Long.valueOf(order));
    }

    @Scheduled(fixedDelay = 100)
    public void pay() {
        for (String order : database.queryForList("select id from orders where not paid", String.class)) {
            payments.post()
                    .header("Idempotency-Key", order)
                    .body(order)
                    .retrieve()
                    .toBodilessEntity();
            database.update("update orders set paid = true where id = ?", Long.valueOf(order));
        }
    }

    @GetMapping("/")
    public List<Long> all() {
        return database.queryForList("select id from orders", Long.class);
    }
}
