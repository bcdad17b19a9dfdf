package dev.orrery.scenarios.campaign;

import dev.orrery.algorithms.mutant.Mutant;

/** The page of all planted bugs, in Markdown. */
public final class MutantsPage {
    private static final String HEAD = """
            # Planted bugs

            <!-- Generated from the code; do not edit. `scenarios/orrery mutants --markdown > algorithms/MUTANTS.md` \
            regenerates it. -->

            Each planted bug is one wrong decision in a correct algorithm. To plant it, set the system's
            `mutant` option: `mutant: R20`. Run `orrery mutants` to test whether the checks find them all.
            """;

    private MutantsPage() {}

    /** Returns the whole page. */
    public static String text() {
        StringBuilder page = new StringBuilder(HEAD);
        for (MutantFamily family : MutantFamily.values()) {
            page.append("\n## ")
                    .append(family.title())
                    .append("\n\n| code | bug | breaks | source |\n|---|---|---|---|\n");
            for (Mutant<?> mutant : family.mutants()) {
                page.append("| ")
                        .append(String.join(
                                " | ", mutant.code(), mutant.description(), mutant.breaks(), mutant.source()))
                        .append(" |\n");
            }
        }
        return page.toString();
    }
}
