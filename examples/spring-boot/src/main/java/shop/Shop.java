package shop;

import java.util.List;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RestController;

/** The stock of a shop, in a database file of H2. */
@SpringBootApplication
@RestController
public class Shop {
    private final JdbcTemplate database;

    public Shop(JdbcTemplate database) {
        this.database = database;
        database.execute("create table if not exists stock(item bigint primary key, amount bigint)");
    }

    public static void main(String[] arguments) {
        SpringApplication.run(Shop.class, arguments);
    }

    @PutMapping("/stock/{item}")
    public void put(@PathVariable("item") long item, @RequestBody String amount) {
        database.update("merge into stock key(item) values(?, ?)", item, Long.valueOf(amount));
    }

    @GetMapping("/stock/{item}")
    public List<Long> get(@PathVariable("item") long item) {
        return database.queryForList("select amount from stock where item = ?", Long.class, item);
    }
}
