package dev.orrery.programs;

import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Timings of the first and later seeds of two products. They run only on request, since times depend on the machine. */
final class ProductTimings {
    @Test
    void springBootStarts() throws Exception {
        print(Product.shopStart(), /* seeds= */ 41);
    }

    @Test
    void zooKeeperRuns() throws Exception {
        Product zooKeeper = Product.all().stream()
                .filter(each -> each.name().equals("products.ZooKeeper"))
                .findFirst()
                .orElseThrow();
        print(zooKeeper, /* seeds= */ 100);
    }

    private static void print(Product product, int seeds) throws Exception {
        Processes.assumeLinux();
        Product.resolve(List.of(product));
        List<Product.Run> runs = product.run(
                product.compile(),
                Product.defaults(),
                IntStream.range(0, seeds).mapToObj(Integer::toString).toList());
        LongSummaryStatistics later =
                runs.stream().skip(1).mapToLong(Product.Run::processorMillis).summaryStatistics();
        System.out.printf(
                "%s: %d ms of CPU time for the first seed, %.0f ms for each of %d later seeds, %.0f ms in their second half%n",
                product.name(),
                runs.get(0).processorMillis(),
                later.getAverage(),
                later.getCount(),
                runs.stream()
                        .skip(seeds / 2 + 1)
                        .mapToLong(Product.Run::processorMillis)
                        .average()
                        .orElseThrow());
    }
}
