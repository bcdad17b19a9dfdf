package dev.orrery.scenarios.language.keys;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.orrery.sim.system.Option;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class OptionsFormTest {
    private static String written(String value) {
        Option<String> config = Option.text("config", "", "The configuration of a hosted program.");
        return new OptionsForm("system", scope -> Optional.of(List.of(config))).write(Map.of("config", value));
    }

    @Test
    void differentWordsAreWrittenAsAList() {
        assertEquals("{config: [3, 5, 7.5]}", written("3, 5, 7.5"));
    }

    @Test
    void textWithCommasIsWrittenAsItIs() {
        assertEquals("{config: \"-x, -x,  y\"}", written("-x, -x,  y"));
    }
}
