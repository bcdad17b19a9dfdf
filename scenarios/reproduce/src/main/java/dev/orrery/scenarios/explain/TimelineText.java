package dev.orrery.scenarios.explain;

import dev.orrery.scenarios.output.KeyStepsFile;
import dev.orrery.sim.time.Durations;
import dev.orrery.sim.trace.TraceStep;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * A timeline as lines of text, which the terminal, the HTML report and JUnit share.
 *
 * @param width the maximum number of columns
 */
public record TimelineText(Timeline timeline, int width) {
    /** Some lines with their heading. */
    public record Section(String heading, List<String> lines) {}

    /** Returns the suspect steps and the stall, as far as they are known. */
    public List<Section> findings() {
        List<Section> sections = new ArrayList<>();
        SuspectLines compared = timeline.lines();
        if (compared != null && !compared.problem().isEmpty()) {
            sections.add(new Section(KeyStepsFile.HEADING, List.of("none: " + compared.problem())));
        } else if (compared != null) {
            sections.add(new Section(
                    KeyStepsFile.HEADING + " (the likeliest first)",
                    timeline.suspects().stream()
                            .flatMap(suspect -> describe(suspect, compared))
                            .toList()));
        }
        Stall stall = timeline.stall();
        if (stall != null) {
            sections.add(new Section("Stall", describe(stall)));
        }
        return sections;
    }

    /** Returns the findings and the key steps. */
    public List<String> lines() {
        List<String> lines = new ArrayList<>();
        findings().forEach(section -> {
            lines.add(section.heading());
            lines.addAll(section.lines());
        });
        if (!lines.isEmpty()) {
            lines.add("Key steps");
        }
        lines.addAll(keySteps());
        return lines;
    }

    /** Returns the abbreviated key steps. */
    public List<String> keySteps() {
        return withGap(timeline.rows().stream().flatMap(this::describe));
    }

    /** Returns one line for each step, with every value in full. */
    public List<String> allSteps() {
        return withGap(timeline.all().stream()
                .map(step -> margin(step) + (step.node() + " " + String.join("; ", step.phrases())).strip()));
    }

    private Stream<String> describe(Suspect suspect, SuspectLines compared) {
        List<TraceStep> row = List.of(suspect.step());
        SuspectLines.Line line = suspect.line();
        List<String> reason = line == null
                ? List.of("why: " + suspect.part().text)
                : List.of("why: " + line.method() + " (" + line.file() + ":" + line.number() + ") runs this way in "
                        + line.failing() + " of " + compared.failing() + " failing and "
                        + line.passing() + " of " + compared.passing() + " passing runs");
        return Stream.concat(
                describe(row), StepText.wrap(" ".repeat(margin(suspect.step()).length()), reason, width).stream());
    }

    private List<String> describe(Stall stall) {
        TraceStep progress = stall.progress();
        List<String> lines = new ArrayList<>();
        lines.add(progress.node() + " last made progress at step " + progress.number() + ":");
        describe(List.of(progress)).forEach(lines::add);
        lines.add(
                stall.round().isEmpty()
                        ? "Since then, no exchange has repeated."
                        : "Since then, this exchange has repeated " + stall.repeats() + " times:");
        stall.round().forEach(step -> describe(List.of(step)).forEach(lines::add));
        return lines;
    }

    private Stream<String> describe(List<TraceStep> row) {
        String margin = margin(row.getFirst());
        return StepText.wrap(margin, new StepText(timeline.focus()).phrases(row, width - margin.length()), width)
                .stream();
    }

    private List<String> withGap(Stream<String> steps) {
        String gap = "(the run is too long to show its steps before " + Durations.brief(timeline.from()) + ")";
        return Stream.concat(Stream.of(gap).filter(_ -> timeline.from() > 0), steps)
                .toList();
    }

    private String margin(TraceStep step) {
        boolean isSuspect =
                timeline.suspects().stream().anyMatch(suspect -> suspect.step().equals(step));
        String mark = timeline.suspects().isEmpty()
                ? ""
                : isSuspect ? KeyStepsFile.SUSPECT : " ".repeat(KeyStepsFile.SUSPECT.length());
        int digits = Long.toString(timeline.all().getLast().number()).length();
        return mark
                + String.format(
                        Locale.ROOT,
                        "%" + digits + "s %7s  ",
                        step.node().isEmpty() ? "" : step.number(),
                        Durations.brief(step.at()));
    }
}
