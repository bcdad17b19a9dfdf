package dev.orrery.scenarios.cli.output;

import dev.orrery.scenarios.result.Verdict;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Help.Ansi;
import picocli.CommandLine.Help.Ansi.Style;

/** Symbols and colours for results, as far as the output supports them; without Unicode, ASCII stands in. */
public final class StatusSymbols {
    private static final int MAX_WARNINGS = 5;

    private static final String TICK = "✓";
    private static final String CROSS = "✗";

    private final Ansi ansi;
    private final boolean ascii;

    /** Creates the symbols for an output with a charset, with or without colours. */
    public StatusSymbols(Ansi ansi, Charset charset) {
        this.ansi = ansi;
        this.ascii = !charset.newEncoder().canEncode(TICK + CROSS);
    }

    /** Returns symbols in ASCII, without colours. */
    public static StatusSymbols plain() {
        return new StatusSymbols(Ansi.OFF, StandardCharsets.US_ASCII);
    }

    /** Returns the symbol of a check that passed. */
    public String pass() {
        return styled(ascii ? "ok  " : TICK, Style.fg_green);
    }

    /** Returns the symbol of a check that failed. */
    public String fail() {
        return styled(ascii ? "FAIL" : CROSS, Style.fg_red, Style.bold);
    }

    /** Returns the symbol of a check without a verdict. */
    public String unknown() {
        return styled(ascii ? "?   " : "?", Style.fg_yellow);
    }

    /** Returns the symbol of a verdict. */
    public String of(Verdict verdict) {
        return switch (verdict) {
            case PASS -> pass();
            case FAIL -> fail();
            case INCONCLUSIVE -> unknown();
        };
    }

    /** Returns the word that starts the last line of a result. */
    public String verdict(Verdict verdict) {
        return switch (verdict) {
            case PASS -> success("PASSED");
            case FAIL -> failure("FAILED");
            case INCONCLUSIVE -> uncertain("INCONCLUSIVE");
        };
    }

    /** Returns the word for a result that may be incomplete. */
    public String verdict(Verdict verdict, boolean interrupted) {
        return interrupted ? uncertain("INTERRUPTED") : verdict(verdict);
    }

    /** Returns the symbol of a check that was not exercised. */
    public String notExercised() {
        return ascii ? "-   " : "-";
    }

    /** Returns the verdict for a check that failed in a scenario that expects this failure. */
    public String expectedFailure(String failure) {
        return success("EXPECTED FAILURE") + "  " + failure + ", as the scenario expects";
    }

    /** Returns the line of a check without a violation: a tick with the evidence, or the reason why the check was not exercised. */
    public String unviolated(String name, String evidence, @Nullable String notExercised) {
        return notExercised == null
                ? pass() + " " + name + "  " + faint(evidence)
                : notExercised() + " " + name + "  not exercised: " + notExercised;
    }

    /** Returns the lines for warnings that qualify a verdict. A long list is cut short. */
    public List<String> warnings(List<String> warnings) {
        List<String> shown = new ArrayList<>(warnings);
        if (warnings.size() > MAX_WARNINGS) {
            shown = new ArrayList<>(warnings.subList(0, MAX_WARNINGS - 1));
            shown.add("and " + (warnings.size() - shown.size()) + " more; --json lists all of them");
        }
        return shown.stream()
                .map(warning -> uncertain("WARNING") + "  " + warning)
                .toList();
    }

    /** Returns a bar of a length, in a frame of the full length. */
    public String bar(int length, int fullLength) {
        return styled((ascii ? "#" : "█").repeat(length), Style.fg_red)
                + styled((ascii ? "." : "░").repeat(fullLength - length), Style.faint);
    }

    /** Styles text that reports success. */
    public String success(String text) {
        return styled(text, Style.fg_green, Style.bold);
    }

    /** Styles text that reports a failure. */
    public String failure(String text) {
        return styled(text, Style.fg_red, Style.bold);
    }

    /** Styles text that reports an unknown result. */
    public String uncertain(String text) {
        return styled(text, Style.fg_yellow, Style.bold);
    }

    /** Styles less important text. */
    public String faint(String text) {
        return styled(text, Style.faint);
    }

    /** Styles important text. */
    public String strong(String text) {
        return styled(text, Style.bold);
    }

    private String styled(String text, Style... styles) {
        return ansi.enabled() ? Style.on(styles) + text + Style.reset.on() : text;
    }
}
