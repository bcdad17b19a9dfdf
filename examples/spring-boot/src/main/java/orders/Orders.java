package orders;

import java.util.List;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.client.RestClient;

/** Orders, each of which another service collects the payment for. */
@SpringBootApplication
@RestController
public class Orders {
    private final RestClient payments = RestClient.create("http://payment:8080");
    private final JdbcTemplate database;

    public Orders(JdbcTemplate database) {
        this.database = database;
        database.execute("create table if not exists orders(id bigint primary key)");
    }

    public static void main(String[] arguments) {
        SpringApplication.run(Orders.class, arguments);
    }

    @PostMapping("/")
    public void add(@RequestBody String order) {
        payments.post().body(order).retrieve().toBodilessEntity();
        database.update("insert into orders values(?)", Long.valueOf(order));
    }

    @GetMapping("/")
    public List<Long> all() {
        return database.queryForList("select id from orders", Long.class);
    }
}
