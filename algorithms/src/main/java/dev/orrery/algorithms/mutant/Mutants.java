package dev.orrery.algorithms.mutant;

import dev.orrery.sim.system.Option;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The planted bugs of one algorithm, and its correct version.
 *
 * @param <R> the algorithm's rules
 */
public final class Mutants<R> {
    /** The code of the correct version. */
    public static final String NONE = "none";

    private final Supplier<R> correct;
    private final List<Mutant<R>> all;

    /**
     * Creates a list of bugs.
     *
     * @param correct creates the correct rules
     * @param all the bugs, with distinct codes
     */
    public Mutants(Supplier<R> correct, List<Mutant<R>> all) {
        this.correct = correct;
        this.all = List.copyOf(all);
    }

    /** All bugs, in order. */
    public List<Mutant<R>> all() {
        return all;
    }

    /** Returns the codes that {@link #rules} accepts: {@value #NONE} and those of all bugs. */
    public List<String> codes() {
        List<String> codes = new ArrayList<>(List.of(NONE));
        all.forEach(mutant -> codes.add(mutant.code()));
        return codes;
    }

    /** Returns the option {@code mutant} of a system, which selects one of these bugs. */
    public Option<String> option() {
        return Option.choice("mutant", NONE, codes(), "Code of a planted bug to enable, to see which check finds it.");
    }

    /** Returns the bug with a code; empty if there is none. */
    public Optional<Mutant<R>> find(String code) {
        return all.stream().filter(mutant -> mutant.code().equals(code)).findFirst();
    }

    /**
     * Creates the rules with the bug of a code, or the correct ones for {@value #NONE}.
     *
     * @throws IllegalArgumentException if there is no such bug
     */
    public R rules(String code) {
        if (code.equals(NONE)) {
            return correct.get();
        }
        return find(code)
                .orElseThrow(() ->
                        new IllegalArgumentException("'" + code + "' is not one of " + String.join(", ", codes())))
                .rules()
                .get();
    }
}
