package dev.orrery.scenarios.compare;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.sim.random.RandomStream;
import java.util.Arrays;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
final class PairedDifferenceTest {

    /** Returns values around 100 that differ widely between seeds, as those of runs with random faults do. */
    private static double[] values(int seeds, long key) {
        RandomStream random = new RandomStream(key);
        return IntStream.range(0, seeds)
                .mapToDouble(seed -> random.between(50, 150))
                .toArray();
    }

    private static double[] shifted(double[] values, double shift, long key) {
        RandomStream random = new RandomStream(key);
        return Arrays.stream(values)
                .map(value -> value + shift + random.between(-2, 2))
                .toArray();
    }

    @Test
    void smallEffectIsFoundAlthoughSeedsDifferWidely() {
        double[] baseline = values(40, 1);
        PairedDifference difference = PairedDifference.of(baseline, shifted(baseline, 3, 2), "test");
        assertTrue(difference.interval().low() > 2 && difference.interval().high() < 4, difference::toString);
        assertTrue(difference.chance() < 0.001, difference::toString);
    }

    @Test
    void intervalContainsTheTrueDifferenceInAbout95PercentOfSamples() {
        int contained = 0;
        for (int sample = 0; sample < 100; sample++) {
            double[] baseline = values(30, sample);
            PairedDifference difference =
                    PairedDifference.of(baseline, shifted(baseline, 3, 1000 + sample), "test " + sample);
            contained += difference.interval().low() <= 3
                            && 3 <= difference.interval().high()
                    ? 1
                    : 0;
        }
        assertTrue(contained >= 90 && contained <= 99, "contained in " + contained + " of 100");
    }

    @Test
    void effectlessVariantsRarelySeemToDiffer() {
        int found = 0;
        for (int sample = 0; sample < 100; sample++) {
            double[] baseline = values(30, sample);
            found += PairedDifference.of(baseline, shifted(baseline, 0, 1000 + sample), "test")
                                    .chance()
                            <= 0.05
                    ? 1
                    : 0;
        }
        assertTrue(found >= 1 && found <= 10, "found in " + found + " of 100");
    }

    @Test
    void threeSeedsAreTooFewToFindADifference() {
        double chance = PairedDifference.of(new double[] {1, 2, 3}, new double[] {11, 12, 13}, "test")
                .chance();
        assertEquals(0.25, chance, 0.02);
    }

    @Test
    void manySeedsAreComparedInGroups() {
        double[] baseline = values(1000, 1);
        PairedDifference difference = PairedDifference.of(baseline, shifted(baseline, 3, 2), "test");
        assertEquals(1000, difference.seeds());
        assertEquals(3, difference.difference(), 0.2);
        assertTrue(difference.interval().low() > 2.8 && difference.interval().high() < 3.2, difference::toString);
    }

    @Test
    void relativeDifferenceIsNeverBelowMinus100Percent() {
        PairedDifference difference =
                PairedDifference.of(new double[] {1, 1, 1, 1, 1, 900}, new double[] {1, 1, 1, 1, 1, 1}, "test");
        assertTrue(difference.relative().low() >= -1 && difference.relative().low() < -0.9, difference::toString);
    }
}
