package dev.orrery.sim.history;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class UrlSecretsTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            /feed?token=abc&page=2           | /feed?token=#&page=#
            key /cart;id=abc: not found      | key /cart;id=#: not found
            feed?token=abc                   | feed?token=#
            /download?YWJjZA==               | /download?#
            postgres://shop:a@b@db/shop      | postgres://shop:#@db/shop
            /feed?token=${TOKEN}             | /feed?token=${TOKEN}
            cd /data;ls                      | cd /data;ls
            is /data full? a=b; user@host    | is /data full? a=b; user@host
            """)
    void onlyValuesAreReplacedAndOnlyOnce(String text, String shape) {
        String shown = UrlSecrets.hide(text);
        assertEquals(shape, shown.replaceAll("~[0-9a-f]{12}", "#"));
        assertEquals(shown, UrlSecrets.hide(shown));
    }

    @Test
    void queryOfAKeyDoesNotEndAtAQuoteOrASpace() {
        assertEquals(
                "/api?f=#&token=#",
                UrlSecrets.hideKey("/api?f={\"a\": 1}&token=abc").replaceAll("~[0-9a-f]{12}", "#"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            /a?q="x"&token=abc       | /a?q=#&token=#
            GET /a?"x y"&token=abc   | GET /a?#&token=#
            {/a?q=x: 1, /b: 2}       | {/a?q=#: 1, /b: 2}
            is /data full? yes       | is /data full? yes
            """)
    void valueIsAWholeKeyOnlyIfItLooksLikeOne(String value, String shape) {
        String shown = UrlSecrets.hideValue(value);
        assertEquals(shape, shown.replaceAll("~[0-9a-f]{12}", "#"));
        assertEquals(shown, UrlSecrets.hideValue(shown));
    }

    @Test
    void differentUrlsStayDifferent() {
        assertEquals(
                100_000,
                IntStream.range(0, 100_000)
                        .mapToObj(id -> UrlSecrets.hide("/a?id=" + id))
                        .distinct()
                        .count());
    }
}
