package shop;

import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RestController;

/** A shop on PostgreSQL with two bugs. The argument {@code --fixed=true} turns on their fixes. */
@SpringBootApplication
@RestController
public class Shop {
    private final JdbcTemplate database;
    private final boolean isFixed;

    public Shop(JdbcTemplate database, @Value("${fixed}") boolean isFixed) {
        this.database = database;
        this.isFixed = isFixed;
    }

    public static void main(String[] arguments) {
        SpringApplication.run(Shop.class, arguments);
    }

    /** At READ COMMITTED, two transactions can read the same amount unless they lock its row. */
    @PostMapping("/stock/{item}/take")
    @Transactional
    public void take(@PathVariable("item") long item) {
        String read = "select amount from stock where item = ?" + (isFixed ? " for update" : "");
        database.update("update stock set amount = ? where item = ?", database.queryForObject(read, Long.class, item) - 1, item);
    }

    /** An insert whose response is lost may have been committed, so a retry needs a unique key. */
    @PostMapping("/orders/{item}")
    public void order(@PathVariable("item") long item, @RequestBody String request) {
        String insert = "insert into orders (item, request) values (?, ?) on conflict do nothing";
        try {
            database.update(insert, item, isFixed ? request : null);
        } catch (DataAccessException timeout) {
            database.update(insert, item, isFixed ? request : null);
        }
    }

    @GetMapping("/stock/{item}")
    public Long stock(@PathVariable("item") long item) {
        return database.queryForObject("select amount from stock where item = ?", Long.class, item);
    }

    @GetMapping("/orders")
    public Long orders() {
        return database.queryForObject("select count(*) from orders", Long.class);
    }
}
