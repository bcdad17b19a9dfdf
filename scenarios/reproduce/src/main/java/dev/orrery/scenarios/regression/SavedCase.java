package dev.orrery.scenarios.regression;

import dev.orrery.reports.document.Codec;
import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.language.Overrides;
import dev.orrery.scenarios.language.Problem;
import dev.orrery.scenarios.language.ProjectDirectory;
import dev.orrery.scenarios.language.form.Flow;
import dev.orrery.scenarios.language.keys.Catalog;
import dev.orrery.scenarios.language.keys.ScenarioReader;
import dev.orrery.scenarios.language.keys.ScenarioWriter;
import dev.orrery.scenarios.migration.Migration;
import dev.orrery.scenarios.result.Signature;
import dev.orrery.scenarios.run.Subject;
import dev.orrery.scenarios.shrink.OperationComments;
import dev.orrery.scenarios.shrink.ShrinkResult;
import dev.orrery.scenarios.version.Version;
import dev.orrery.sim.random.Mix;
import dev.orrery.sim.random.Seed;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A failing run in a file: its scenario, between comments that describe the failure and its {@link Origin}.
 *
 * <pre>
 * # check: leader-completeness
 * # signature: leader-without-entry
 * # digest: 0x1A2B3C4D5E6F7081 (81 events, orrery 0.1.0)
 * name: raft-vote-without-log-check-shrunk
 * …
 * # last events:
 * #   1ms fault f1, partition: n4 is cut off from n1 and n2
 * </pre>
 *
 * @param subject the scenario; null if it is not valid in this version
 * @param problem the first error of the scenario; empty if it is valid
 * @param seed the seed of the run
 * @param signature the failure
 * @param digest the digest of the run's events, as text
 * @param version the version of Orrery that saved it; empty if unknown
 * @param story the main events of the run, one per line
 */
public record SavedCase(
        @Nullable Subject subject,
        String problem,
        Seed seed,
        Signature signature,
        String digest,
        String version,
        List<String> story) {
    private static final int STORY_LINES = 4;
    private static final String PATH_CHECKSUM = "path checksum";
    private static final String COMMENT = "# ";
    private static final String STORY_LINE = "#   ";
    private static final String TITLE =
            "# A failing run, minimized by `orrery shrink`. Use `orrery replay` to check whether it still fails.";
    private static final String UNFINISHED_TITLE =
            "# A failing run whose shrinking stopped early. `orrery shrink` continues it, and `orrery replay` checks it.";

    /** Keeps a copy of the list. */
    public SavedCase {
        story = List.copyOf(story);
    }

    /** Returns the text of the file for a case. */
    public static String text(ShrinkResult shrunk) {
        return text(shrunk, 0);
    }

    /**
     * Returns the text for a failure that a search over seeds has found.
     *
     * @param searched the number of seeds up to the failed seed; 0 if that seed was chosen
     */
    public static String text(ShrinkResult shrunk, int searched) {
        StringBuilder text = new StringBuilder(shrunk.atFixedPoint() ? TITLE : UNFINISHED_TITLE).append('\n');
        comment(text, "check", shrunk.signature().check());
        comment(text, "signature", shrunk.signature().shape());
        comment(
                text,
                "digest",
                Codec.hexadecimal(shrunk.run().result().extent().digest()) + " ("
                        + shrunk.run().result().extent().events() + " events, orrery "
                        + Version.current().stamp() + ")");
        pathChecksum(shrunk.subject().scenario()).ifPresent(checksum -> comment(text, PATH_CHECKSUM, checksum));
        String scenario = OperationComments.scenario(shrunk);
        text.append(scenario).append(COMMENT).append("last events:\n");
        List<String> story = Story.of(shrunk.run().trace());
        story.subList(Math.max(0, story.size() - STORY_LINES), story.size())
                .forEach(line -> text.append(STORY_LINE).append(line).append('\n'));
        // An edited case may now show another bug, whereas a similar run has the failure of its case.
        boolean isSimilarRun = !isMeantAsCase(shrunk.original().text());
        Origin origin = Origin.in(shrunk.original().text())
                .filter(earlier -> earlier.isCurrent() || isSimilarRun)
                .orElseGet(() -> new Origin(
                        ScenarioWriter.write(shrunk.original().scenario().withExpectedFailure(Optional.empty())),
                        shrunk.originalSeed(),
                        true,
                        shrunk.rate().withSearch(searched)));
        return text.append(origin.comments(scenario)).toString();
    }

    /** Returns the text for a case that is kept with a project. Its path to the project is relative, so that it works in every checkout. */
    public static String text(ShrinkResult shrunk, Path file) {
        Path directory = file.toAbsolutePath().normalize().resolveSibling("");
        return shrunk.subject()
                .scenario()
                .system()
                .hooks()
                .projectDirectory()
                .map(project ->
                        directory.relativize(Path.of(project).toAbsolutePath()).toString())
                .map(path -> ProjectDirectory.set(text(shrunk), Flow.text(path.isEmpty() ? "." : path)))
                .orElseGet(() -> text(shrunk));
    }

    /** Returns a checksum of the project directory, because a case that is shared should not reveal the path. */
    private static Optional<String> pathChecksum(Scenario scenario) {
        return scenario.system().hooks().projectDirectory().map(project -> Codec.hexadecimal(Mix.hash(project)));
    }

    /** Returns whether the programs run in another directory than when the case was saved. */
    boolean isMoved() {
        String saved = COMMENT + PATH_CHECKSUM + ": ";
        return subject != null
                && subject.text().contains(saved)
                && !subject.text()
                        .contains(saved + pathChecksum(subject.scenario()).orElse(""));
    }

    /** Returns a similar scenario with the origin of a case. Its own faults are fixed, so its seeds could not show that a fix is incomplete. */
    public static String inheriting(Scenario similar, String savedCase) {
        String text = ScenarioWriter.write(similar);
        return text + Origin.in(savedCase).map(origin -> origin.comments(text)).orElse("");
    }

    /** Returns whether a text is a case whose shrinking has finished. */
    public static boolean isMinimal(String text) {
        return isMeantAsCase(text) && !text.contains(UNFINISHED_TITLE);
    }

    /** Returns whether a text has any part of a case's header, even if it is not valid. */
    static boolean isMeantAsCase(String text) {
        return text.lines().anyMatch(line -> line.matches("# (check|signature|digest): .*"));
    }

    private static void comment(StringBuilder text, String key, String value) {
        text.append(COMMENT)
                .append(key)
                .append(": ")
                .append(value.replace('\n', ' '))
                .append('\n');
    }

    /**
     * Reads a saved case.
     *
     * @param name the path of the file
     * @throws InvalidCaseException if the text is not a saved case
     */
    public static SavedCase read(String name, String text) throws InvalidCaseException {
        Map<String, String> fields = new TreeMap<>();
        List<String> story = new ArrayList<>();
        for (String line : text.lines().filter(line -> line.startsWith("#")).toList()) {
            int colon = line.indexOf(": ");
            if (line.startsWith(STORY_LINE)) {
                story.add(Migration.event(line.substring(STORY_LINE.length())));
            } else if (colon > COMMENT.length()) {
                fields.putIfAbsent(line.substring(COMMENT.length(), colon), line.substring(colon + 2));
            }
        }
        String check = fields.get("check");
        String signature = fields.get("signature");
        String digest = fields.get("digest");
        if (check == null || signature == null || digest == null) {
            throw new InvalidCaseException(
                    name + " is not a saved case: its header comments must contain check, signature and digest");
        }
        ScenarioReader.Reading reading = ScenarioReader.read(
                name,
                text.getBytes(StandardCharsets.UTF_8),
                Overrides.NONE,
                Catalog.onClassPath(),
                Path.of(name).resolveSibling(""));
        Scenario scenario = reading.scenario();
        return new SavedCase(
                scenario == null
                        ? null
                        : Subject.of(
                                scenario,
                                scenario.system().hooks().projectDirectory().isPresent()
                                        ? Objects.requireNonNull(reading.resolved())
                                        : text),
                scenario == null ? TestNote.adviceIn(text, reading.errors()).orElse(problem(reading.errors())) : "",
                scenario == null ? new Seed(0) : scenario.seed().orElse(new Seed(0)),
                new Signature(Migration.check(check), signature),
                digest.split(" ", 2)[0],
                digest.replaceFirst(".*, orrery (\\S+)\\)|.*", "$1"),
                story);
    }

    private static String problem(List<Problem> errors) {
        return errors.isEmpty()
                ? "the scenario cannot be read"
                : errors.get(0).code().id() + ": " + errors.get(0).message();
    }
}
