package dev.orrery.scenarios.language;

import dev.orrery.reports.text.TextFile;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * The kinds of errors and warnings in a scenario file. A code never changes its meaning: a kind that no longer occurs
 * leaves a gap in the numbers. The explanations are in {@code problems.txt}, which keeps them out of the browser's download.
 */
public enum ProblemCode {
    EMPTY(1, "the file is empty"),
    TOO_LARGE(2, "the file is too large"),
    NOT_TEXT(3, "the file is not UTF-8 text"),
    CONTROL_CHARACTER(4, "a control character"),
    TAB(5, "a tab in the indentation"),
    SYNTAX(6, "invalid YAML"),
    TOO_DEEP(7, "nested too deeply"),
    SEVERAL_DOCUMENTS(8, "more than one document"),
    DIRECTIVE(9, "a directive"),
    ANCHOR(10, "an anchor"),
    ALIAS(11, "an alias"),
    MERGE_KEY(12, "a merge key"),
    TAG(13, "a tag"),
    UNKNOWN_KEY(14, "an unknown key"),
    DUPLICATE_KEY(15, "a duplicate key"),
    KEY_NOT_TEXT(16, "a key that is not a string"),
    WRONG_KIND(17, "a value of the wrong type"),
    MISSING_KEY(18, "a key is missing"),
    NOT_A_DURATION(19, "not a duration"),
    NOT_A_NUMBER(20, "not a number, or out of range"),
    NOT_A_PERCENTAGE(21, "not a percentage"),
    NOT_A_RATE(22, "not a rate"),
    NOT_A_SIZE(23, "not a size"),
    NOT_A_RANGE(24, "not a range of durations"),
    NOT_A_DISTRIBUTION(25, "not a distribution"),
    NOT_A_SEED(26, "not a seed"),
    UNKNOWN_WORD(27, "a value that is not allowed here"),
    NOT_A_FLAG(28, "neither true nor false"),
    NOT_A_NAME(29, "an invalid name"),
    UNKNOWN_SYSTEM(30, "an unknown system"),
    UNKNOWN_NODE(31, "an unknown node"),
    UNKNOWN_ZONE(32, "an unknown zone"),
    UNKNOWN_ROLE(33, "an unknown role"),
    UNKNOWN_EVENT(34, "an unknown event"),
    UNKNOWN_OPERATION(35, "an unknown operation"),
    UNKNOWN_WORKLOAD(36, "an unknown workload"),
    UNKNOWN_CHECK(37, "an unknown check"),
    UNKNOWN_OPTION(38, "an unknown option"),
    UNKNOWN_FAULT(39, "an unknown fault"),
    GIVEN_TWICE(40, "a duplicate name"),
    LIST_TOO_SHORT(41, "a list with too few entries"),
    EXCLUDE_EACH_OTHER(42, "mutually exclusive keys"),
    NEEDS_ANOTHER_KEY(43, "a key that requires another key, or has no effect"),
    TOO_LATE(44, "after the end of the run"),
    EXPECT_NO_CHECK(46, "the check that is expected to fail does not run"),
    NOT_A_THRESHOLD(47, "not a threshold"),
    WRONG_OPTION(48, "an invalid option value"),
    NOT_SERVED(49, "a workload that the system does not support"),
    NOT_A_COMPARISON(50, "not a comparison"),
    HITS_NO_NODE(51, "a fault that cannot affect any node"),
    UNKNOWN_STUDY(52, "an unknown study"),
    WRONG_ARGUMENT(53, "an operation with an invalid argument"),
    UNKNOWN_PROFILE(54, "an unknown profile"),
    UNUSABLE_FILE(55, "a data file that cannot be used"),
    MISSING_DISTANCE(56, "a pair of zones without a distance"),
    OVERLAPS_ITSELF(1, "a fault that is still active when it starts again", true),

    NO_QUORUM(3, "the quorum may be lost", true),
    NOTHING_CHECKED(4, "nothing is checked", true),
    LASTS_TO_THE_END(5, "a fault that never ends", true),
    NEVER_BEGINS(6, "a load stage that starts after the end of the run", true),
    ODD_OPTIONS(7, "an unusual combination of options", true),
    CUT_TEXT(8, "a string that is truncated at a #", true),
    CLOCKS_EXCEED_BOUND(10, "clock errors that exceed the system's bound", true),
    UNUSED_DISTANCE(13, "a distance that never applies", true),
    PARTIAL_KEY_FILE(14, "a key file that is only partly used", true),
    UNFIT_CHECK(15, "a check that the system does not guarantee", true),
    NEVER_APPLIES(18, "a check or a metric that can never apply", true),
    FAULT_IN_WARM_UP(19, "a fault that starts during the warm-up", true),
    NEEDS_STABLE_STORAGE(20, "a wiped disk in a system that assumes stable storage", true),
    CUTS_OFF_NO_NODE(21, "a partition that has no effect", true);

    private final int number;
    private final String title;
    private final boolean warning;

    ProblemCode(int number, String title) {
        this(number, title, false);
    }

    ProblemCode(int number, String title, boolean warning) {
        this.number = number;
        this.title = title;
        this.warning = warning;
    }

    /** Returns the id in reports: {@code S001} for an error, {@code W001} for a warning. */
    public String id() {
        return String.format(Locale.ROOT, "%s%03d", warning ? "W" : "S", number);
    }

    /** Returns whether this is a warning, which does not prevent a run. */
    public boolean isWarning() {
        return warning;
    }

    /** Returns the problem in a few words. */
    public String title() {
        return title;
    }

    /** Returns an explanation of the problem, its reason and its cure, in several paragraphs of one line each. */
    public String explanation() {
        String all = TextFile.resource(ProblemCode.class, "problems.txt").replace("\r\n", "\n");
        String explanation = all.split("# " + id() + "\n", 2)[1].split("\n# ", 2)[0].strip();
        return explanation.replaceAll("(?<!\n)\n(?!\n)", " ");
    }

    /** Returns the code with that id, in upper or lower case; empty if there is none. */
    public static Optional<ProblemCode> of(String id) {
        return Arrays.stream(values())
                .filter(code -> code.id().equalsIgnoreCase(id))
                .findFirst();
    }

    /** Returns all ids, in order. */
    public static List<String> ids() {
        return Arrays.stream(values()).map(ProblemCode::id).toList();
    }
}
