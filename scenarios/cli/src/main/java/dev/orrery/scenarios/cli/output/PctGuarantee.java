package dev.orrery.scenarios.cli.output;

import dev.orrery.reports.text.Format;
import dev.orrery.sim.schedule.Schedule.Pct;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.MathContext;

/** The guarantee of probabilistic concurrency testing (PCT), as a sentence. */
public final class PctGuarantee {
    private static final MathContext TWO_DIGITS = new MathContext(2);

    private PctGuarantee() {}

    /**
     * Returns the lower bound 1/(n·k^(d-1)) for the probability that a run finds a bug of depth d.
     *
     * @param chains the number n of chains of events in a run
     */
    public static String sentence(Pct pct, long chains) {
        BigInteger runs = BigInteger.valueOf(Math.max(1, chains))
                .multiply(BigInteger.valueOf(pct.events()).pow(pct.depth() - 1));
        return "pct finds a bug of depth " + pct.depth() + " in at least 1 of " + brief(runs)
                + " runs on average: n·k^"
                + (pct.depth() - 1) + ", n = " + Format.count(chains, "chain") + ", k = "
                + Format.count(pct.events(), "event");
    }

    private static String brief(BigInteger number) {
        return number.bitLength() < 34
                ? Format.count(number.longValueExact())
                : new BigDecimal(number).round(TWO_DIGITS).toString().replace("E+", "e");
    }
}
