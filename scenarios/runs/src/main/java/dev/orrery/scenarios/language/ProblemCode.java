package dev.orrery.scenarios.language;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * The kinds of errors and warnings in a scenario file. A code never changes its meaning: a kind that no longer occurs
 * leaves a gap in the numbers.
 */
public enum ProblemCode {
    EMPTY(1, "the file is empty", """
            The file is empty, or contains only comments.

            Why: an empty file is most likely the wrong file, or was truncated.

            Fix: write the scenario, or specify the file that contains it."""),
    TOO_LARGE(2, "the file is too large", """
            The file is larger than 1 MiB (1048576 bytes).

            Why: a scenario is written by hand and is at most a few hundred lines long. A file this large is most likely
            a trace or another result that was passed by mistake.

            Fix: specify the scenario file."""),
    NOT_TEXT(3, "the file is not UTF-8 text", """
            The file contains invalid UTF-8 or a NUL character.

            Why: if Orrery guessed the encoding, the same file could mean different things on different machines. UTF-16
            is accepted if the file starts with a byte order mark.

            Fix: save the file as UTF-8. If it is an archive or an image, specify the scenario file instead."""),
    CONTROL_CHARACTER(4, "a control character", """
            The file contains a character that YAML does not allow: a control character other than a line break, or a
            byte order mark that is not at the start of the file.

            Why: these characters are invisible, so the file differs from what you see.

            Fix: delete the character. Inside double quotes, you can write it as an escape sequence: "\\u0007"."""),
    TAB(5, "a tab in the indentation", """
            A line is indented with a tab.

            Why: in YAML, indentation determines the structure, and programs disagree on the width of a tab. Tabs are
            allowed elsewhere, including at the start of lines in JSON syntax, where indentation has no meaning.

            Fix: use spaces. Most editors can insert spaces when you press the tab key."""),
    SYNTAX(6, "invalid YAML", """
            The file has a YAML syntax error at this position. The rest of the file was not checked.

            Why: common causes are an unclosed bracket or quote (the message then shows where it was opened),
            inconsistent indentation, a colon without a space after it, and an unquoted string that contains ': ' or
            starts with one of @ ` % & * ! | > { [.

            Fix: check the marked position and the line before it."""),
    TOO_DEEP(7, "nested too deeply", """
            Mappings and sequences are nested more than 64 levels deep.

            Why: a scenario has only a few levels, so this is a mistake, or a file designed to exhaust the parser.

            Fix: remove the extra brackets or indentation."""),
    SEVERAL_DOCUMENTS(8, "more than one document", """
            The file contains several YAML documents, separated by a '---' line.

            Why: a file holds one scenario. Reading only the first document would silently drop the others.

            Fix: put each document in a separate file."""),
    DIRECTIVE(9, "a directive", """
            The file starts with a YAML directive: %YAML or %TAG.

            Why: a scenario is always YAML 1.2 and has no tags, so a directive that asks for anything else would be
            ignored.

            Fix: delete the line."""),
    ANCHOR(10, "an anchor", """
            A value has an anchor (&name), so that it can be reused elsewhere.

            Why: in a scenario, each value is written where it is used. Reused values make error locations ambiguous,
            and a few lines can expand to billions of values.

            Fix: delete the anchor and write the value wherever you need it. If a string starts with &, put it in
            quotes."""),
    ALIAS(11, "an alias", """
            A value is reused with an alias (*name).

            Why: in a scenario, each value is written where it is used. Some YAML parsers read an alias as a plain
            string, which silently produces a wrong value.

            Fix: replace the alias with the value. If a string starts with *, put it in quotes."""),
    MERGE_KEY(12, "a merge key", """
            A mapping includes the keys of another mapping with <<.

            Why: merge keys belong to YAML 1.1 and are not part of YAML 1.2. In a scenario, each value is written where
            it is used.

            Fix: write the keys explicitly."""),
    TAG(13, "a tag", """
            A value has a type tag: !tag or !!type.

            Why: the key determines the type of its value, so a tag is either redundant or wrong.

            Fix: delete the tag. If a string starts with !, put it in quotes."""),
    UNKNOWN_KEY(14, "an unknown key", """
            A mapping contains a key that it does not support.

            Why: if unknown keys were ignored, a run would silently test less than the file appears to specify.

            Fix: correct the spelling, or move the key to the mapping that it belongs to."""),
    DUPLICATE_KEY(15, "a duplicate key", """
            A mapping contains the same key twice.

            Why: only one of the values can apply, and YAML parsers disagree on which one.

            Fix: delete one of them."""),
    KEY_NOT_TEXT(16, "a key that is not a string", """
            A key is itself a mapping or a sequence. The rest of the file was not checked.

            Why: YAML allows this, but every key in a scenario is a plain word. Usually a bracket or a brace was meant
            to be part of a string.

            Fix: use a plain word, or put the string in quotes."""),
    WRONG_KIND(17, "a value of the wrong type", """
            A value does not have the type that its key expects. Strings, lists and mappings are different types, and a
            key with nothing after its colon has no value.

            Why: guessing what you meant could make a run do something that the file does not specify.

            Fix: use the type shown in the message. Write a list as [a, b] and a mapping as {key: value}, or spread
            either over several lines."""),
    MISSING_KEY(18, "a key is missing", """
            A required key is missing from a mapping.

            Why: no single value suits every scenario, so the key has no default.

            Fix: add the key. `orrery explain KEY` shows its syntax."""),
    NOT_A_DURATION(19, "not a duration", """
            A value is not a duration, or is out of range.

            Why: a duration is a number with a unit: ns, us, ms, s, m or h. A bare number could mean seconds or
            milliseconds. A duration is never negative, and is at most 292 years, the limit of a 64-bit nanosecond
            count.

            Fix: write, for example, 250us, 1.5s or 2h."""),
    NOT_A_NUMBER(20, "not a number, or out of range", """
            A value is not an integer, or is outside the range shown in the message.

            Why: the limits keep a run's memory use and run time within reach of a typical machine. A number outside
            them is most likely a typo.

            Fix: write an integer within the range, using only digits."""),
    NOT_A_PERCENTAGE(21, "not a percentage", """
            A value is not a percentage from 0% to 100%.

            Why: 0.5 could mean one half or half a percent, so the % sign is required.

            Fix: write, for example, 0.1% or 50%."""),
    NOT_A_RATE(22, "not a rate", """
            A value is not a rate greater than 0.

            Why: a rate is a positive integer, a slash and a time unit: ns, us, ms, s, m or h.

            Fix: write, for example, 200/s or 30/m."""),
    NOT_A_SIZE(23, "not a size", """
            A value is not a size in bytes.

            Why: a size is an integer with a unit: B, KiB, MiB or GiB, or kB, MB or GB for powers of ten. A bare number
            is ambiguous.

            Fix: write, for example, 512B, 64KiB or 1GiB."""),
    NOT_A_RANGE(24, "not a range of durations", """
            A value is neither a duration nor a range of durations.

            Why: a range is two durations separated by two dots, with the shorter one first. Each time a duration is
            needed, it is chosen at random from the range.

            Fix: write, for example, 150ms..300ms, or 2s for a constant."""),
    NOT_A_DISTRIBUTION(25, "not a distribution", """
            The parameters of a distribution are inconsistent. For example, the 99th percentile is below the median.

            Why: no values can be sampled from such a distribution.

            Fix: see the scenario reference for the parameters of each distribution."""),
    NOT_A_SEED(26, "not a seed", """
            A value is not a seed, or needs more than 64 bits.

            Why: a seed is an integer from 0 to 18446744073709551615, written in decimal or as 0x followed by up to 16
            hexadecimal digits.

            Fix: write, for example, 42 or 0x2A."""),
    UNKNOWN_WORD(27, "a value that is not allowed here", """
            A value is not one of the choices that its key allows.

            Why: Orrery cannot apply a value that it does not know.

            Fix: use one of the values listed in the message. The scenario reference explains each of them."""),
    NOT_A_FLAG(28, "neither true nor false", """
            A value is not true or false.

            Why: yes, on and 1 mean true to some YAML parsers, but not to others.

            Fix: write true or false."""),
    NOT_A_NAME(29, "an invalid name", """
            A name is empty, is too long, or contains a character that is not allowed.

            Why: names are used for directories, columns and command-line arguments, so they consist of lower-case
            letters, digits and hyphens, and start with a letter.

            Fix: write, for example, raft-leader-isolated."""),
    UNKNOWN_SYSTEM(30, "an unknown system", """
            The name in 'system' is not a known system.

            Why: Orrery looks for systems on the class path, and did not find this name there.

            Fix: run `orrery list systems` to see the names. To use your own system, put its jar on the class path and
            list its provider in META-INF/services/dev.orrery.sim.system.SystemProvider."""),
    UNKNOWN_NODE(31, "an unknown node", """
            The scenario has no node with this name.

            Why: 'system.nodes' defines the servers, which are named n1, n2 and so on if it is a number. The clients are
            named c1, c2 and so on, up to 'workload.clients'.

            Fix: correct the name or the number of nodes."""),
    UNKNOWN_ZONE(32, "an unknown zone", """
            No node is in a zone with this name.

            Why: a fault in a zone without nodes would have no effect. You set the servers' zones in 'system.nodes' and
            the clients' zones in 'workload'. Clients can be in a zone without servers if a distance or a partition
            refers to that zone.

            Fix: correct the name, or put nodes in the zone: nodes: [{name: n1, zone: a}, {name: n2, zone: b}]."""),
    UNKNOWN_ROLE(33, "an unknown role", """
            The system has no role with this name.

            Why: each system defines its own roles. A fault that targets any other role would never fire.

            Fix: run `orrery list systems` to see the roles of each system."""),
    UNKNOWN_EVENT(34, "an unknown event", """
            The system has no event with this name, or the event has no such field.

            Why: a trigger or a goal would wait forever for this event.

            Fix: run `orrery list systems` to see the events of each system."""),
    UNKNOWN_OPERATION(35, "an unknown operation", """
            The workload has no operation with this name, or the system does not support it.

            Why: an operation would fail unless both the workload and the system support it.

            Fix: use one of the operations listed in the message, or choose another workload."""),
    UNKNOWN_WORKLOAD(36, "an unknown workload", """
            The name in 'workload' is not a known workload.

            Why: Orrery looks for workloads on the class path, and did not find this name there.

            Fix: run `orrery list workloads` to see the names. To use your own workload, put its jar on the class path
            and list its provider in META-INF/services/dev.orrery.sim.workload.WorkloadProvider."""),
    UNKNOWN_CHECK(37, "an unknown check", """
            No check with this name applies to this system and workload.

            Why: a check belongs to a system, a workload, or a CheckProvider on the class path. Another system's check
            has nothing to verify here.

            Fix: run `orrery list checks` to see the checks and what they belong to."""),
    UNKNOWN_OPTION(38, "an unknown option", """
            The system or the workload has no option with this name.

            Why: if unknown options were ignored, a run would silently test less than the file appears to specify.

            Fix: run `orrery list systems` or `orrery list workloads` to see the options."""),
    UNKNOWN_FAULT(39, "an unknown fault", """
            An entry in 'faults' has a key that is neither a fault type nor one of at, every, when and for.

            Why: each entry has one key for the fault type, and one key for when the fault starts.

            Fix: run `orrery list faults` to see all fault types."""),
    GIVEN_TWICE(40, "a duplicate name", """
            The same name appears twice in a list, or in several related lists.

            Why: each name must be unique, and a node cannot be in two groups simultaneously.

            Fix: delete one of them."""),
    LIST_TOO_SHORT(41, "a list with too few entries", """
            A list is empty, or has too few entries.

            Why: an empty list could mean either nothing or everything.

            Fix: add the missing entries, or omit the key."""),
    EXCLUDE_EACH_OTHER(42, "mutually exclusive keys", """
            A mapping has two keys that cannot be used together.

            Why: the keys contradict each other. For example, 'at' means once and 'every' means repeatedly, and a closed
            loop has no rate.

            Fix: delete one of the keys, or split the entry in two."""),
    NEEDS_ANOTHER_KEY(43, "a key that requires another key, or has no effect", """
            A key only has an effect together with another key, or with a different value of that key.

            Why: if keys without an effect were ignored, a run would silently test less than the file appears to
            specify.

            Fix: add the other key, or delete this one."""),
    TOO_LATE(44, "after the end of the run", """
            Something is scheduled after the end of the run.

            Why: it would never happen, and the run would appear to have passed the test.

            Fix: increase 'duration', or schedule it earlier."""),
    CUTS_OFF_NO_NODE(45, "a partition that has no effect", """
            A partition does not separate any nodes, because there is only one group or only one node.

            Why: a partition needs two sides, so the fault would have no effect.

            Fix: specify two groups, or use more nodes."""),
    EXPECT_NO_CHECK(46, "the check that is expected to fail does not run", """
            The value of 'expect' is neither 'pass' nor one of this run's checks.

            Why: a check that does not run cannot fail, so the run could never end as expected.

            Fix: add the check to 'checks', or correct the name."""),
    NOT_A_THRESHOLD(47, "not a threshold", """
            A threshold is not a comparison with a limit, its limit has the wrong unit, or its key is not a metric.

            Why: a threshold is one of < <= > >= followed by a limit in the metric's unit, for example "< 500ms". It
            needs quotes because > has a special meaning in YAML.

            Fix: see the scenario reference for the metrics and their units."""),
    WRONG_OPTION(48, "an invalid option value", """
            An option of the system or the workload has an invalid value.

            Why: each option accepts only certain values. The message explains what is wrong with this one.

            Fix: run `orrery list systems` or `orrery list workloads` to see the options, their types and their
            defaults."""),
    NOT_SERVED(49, "a workload that the system does not support", """
            The workload has an operation that the system does not support.

            Why: every such operation would fail, and the run would test nothing.

            Fix: choose another workload. `orrery list systems` and `orrery list workloads` show the operations of each.
            For a store that can return several values for one key, use mv-register."""),
    NOT_A_COMPARISON(50, "not a comparison", """
            A trigger's condition is not a valid comparison with an integer.

            Why: a condition is an integer, or one of == != < <= > >= followed by an integer, for example {term: ">=
            2"}. A comparison needs quotes because > has a special meaning in YAML.

            Fix: write the condition in this form."""),
    HITS_NO_NODE(51, "a fault that cannot affect any node", """
            A fault needs more nodes than the scenario has, or targets nodes that it cannot affect.

            Why: the fault would have no effect, and the run would appear to have passed the test.

            Fix: specify existing servers, or fewer servers."""),

    UNKNOWN_STUDY(52, "an unknown study", """
            The name in 'study' is not a known study.

            Why: Orrery looks for studies on the class path, and did not find this name there.

            Fix: run `orrery list studies` to see the names. To use your own study, put its jar on the class path and
            list its provider in META-INF/services/dev.orrery.scenarios.study.StudyProvider."""),
    WRONG_ARGUMENT(53, "an operation with an invalid argument", """
            The key or the value of a planned operation is not valid for that operation.

            Why: the system or a check could not use it. If checks identify writes by their values, the generated load
            writes numbers, and planned operations write strings.

            Fix: follow the example in the message. `orrery list workloads` shows an example of each operation."""),
    UNKNOWN_PROFILE(54, "an unknown profile", """
            The name in 'like' or 'profile' is not a known product, environment or disk.

            Why: a profile contains the documented or measured values for one version or environment, so no other
            profile can replace it.

            Fix: run `orrery list profiles` to see the names. Alternatively, specify the system and set its options
            yourself."""),
    UNUSABLE_FILE(55, "a data file that cannot be used", """
            A ping matrix, a histogram file or a key file is missing, invalid or ambiguous.

            Why: a wrong guess about your measurements would invalidate every result of the run.

            Fix: the message shows the line in the data file, or the key to add. Paths are relative to the scenario
            file."""),
    OVERLAPS_ITSELF(1, "a fault that is still active when it starts again", """
            A periodic fault lasts at least as long as its period.

            What happens: the fault starts again while it is still active, so it never ends. If you intend that, a
            single fault with a longer 'for' is clearer.""", true),
    NOTHING_AFTER_HEAL(2, "too little time after the heal", """
            The time from the heal to the end of the run is shorter than 'converge-within'.

            What happens: progress is checked over the shorter time that remains.""", true),
    NO_QUORUM(3, "the quorum may be lost", """
            The faults scheduled at fixed times can take down half of the servers or more simultaneously.

            What happens: the run continues. A system that needs a majority is unavailable during that time, which may
            be what you want to show.""", true),
    NOTHING_CHECKED(4, "nothing is checked", """
            The scenario lists no checks, and neither the system nor the workload has a default check.

            What happens: the run continues, and its verdict is inconclusive.""", true),
    LASTS_TO_THE_END(5, "a fault that never ends", """
            A fault has no 'for', and the scenario has no heal.

            What happens: the fault lasts until the end of the run. Limit it with 'for', or add 'heal'.""", true),
    NEVER_BEGINS(6, "a load stage that starts after the end of the run", """
            The earlier stages last at least as long as the run, or some of the 'arrivals' are after its end.

            What happens: this part of the load is never sent. Increase 'duration', or shorten the stages.""", true),
    ODD_OPTIONS(7, "an unusual combination of options", """
            Each option is valid, but the combination is probably unintended. The message explains why.

            What happens: the run uses the options unchanged. If that is what you want to test, ignore the warning.""", true),
    CUT_TEXT(8, "a string that is truncated at a #", """
            An unquoted description contains a word that starts with #.

            What happens: YAML treats the rest of the line as a comment, so "Ticket #123" is read as "Ticket". Put the
            string in quotes if the rest belongs to it, or add a space after the # if it is a comment.""", true),
    CLIENTS_STAY_CONNECTED(9, "a partition that does not isolate the clients in its zone", """
            The scenario has clients in zones, and a partition isolates the servers of a zone.

            What happens: each of these servers loses its links to all other servers, including servers in the same
            zone, but clients can still reach it. To isolate the whole zone together with its clients, write shape:
            zone.""", true),
    CLOCKS_EXCEED_BOUND(10, "clock errors that exceed the system's bound", """
            The system's guarantees depend on a bound on clock error, and the scenario exceeds that bound.

            What happens: the run is checked as usual, but a violation does not indicate a bug in the system. Increase
            the clock-bound option, or reduce the clock errors. To see what happens beyond the bound, ignore the
            warning.""", true),
    HIDDEN_FAULT(11, "a fault that the system masks", """
            A fault slows down one server's disk, but the system, as configured, does not wait for that disk.

            What happens: clients are not affected. Other products do wait. For example, etcd's leader handles no
            requests while its own disk syncs. The message shows which options reproduce that behaviour. To keep the
            current behaviour and silence the warning, set the option explicitly to its current value.""", true),
    MISSING_DISTANCE(12, "a pair of zones without a distance", """
            The scenario has distances between zones, but not for every pair of zones that exchange messages.

            What happens: messages between these zones use network.latency, so they may be much faster than in reality.
            Add the pair to 'distances' or to the ping matrix.""", true),
    UNUSED_DISTANCE(13, "a distance that never applies", """
            An earlier entry covers the same pair of zones, or no messages travel between the zones.

            What happens: the entry has no effect. A distance applies in both directions, and the first matching entry wins.
            Remove the entry, or correct its zones.""", true),
    PARTIAL_KEY_FILE(14, "a key file that is only partly used", """
            The file has more distinct keys or arrivals than a run can store, or lines that were skipped or look suspicious.

            What happens: the run uses the keys that the message describes. In a sample, the most requested keys keep their
            fraction of the requests, but the other requests go to fewer keys than in the file. To count every key, use
            `orrery balance`.""", true),
    UNFIT_CHECK(15, "a check that the system does not guarantee", """
            The system, as configured, can fail this check without any fault. For example, dynamo-kv returns all
            concurrent values of a key, which is not linearizable.

            What happens: the check runs as usual, but a failure does not indicate a bug in the system. The message
            suggests a suitable workload, check or option.""", true),

    SMALLER_QUORUM(16, "a lock with fewer servers than nodes", """
            The last node of a lock is the protected resource, so an odd number of nodes has an even number of servers.

            What happens: the lock tolerates one failure fewer than the number suggests. For example, 'nodes: 3' has two
            servers and stops when either fails. Write 'servers: 3' for three servers and the resource.""", true),

    IGNORED_KEY(17, "a key that has no effect", """
            The system or the workload does not use this key, or uses it only with other options.

            What happens: the run is the same as without the key. Remove the key, or follow the message.""", true),

    NEVER_APPLIES(18, "a check or a metric that can never apply", """
            A check or a threshold needs data that this system or workload does not produce.

            What happens: with any seed, it is inconclusive or not exercised instead of passing. Remove it, or use the
            system or workload that the message specifies.""", true),

    FAULT_IN_WARM_UP(19, "a fault that starts during the warm-up", """
            A fault starts before the warm-up ends. 'like' and 'profile' can set a warm-up even if the scenario has none.

            What happens: latencies, outages and thresholds exclude the warm-up, so they miss some or all of the fault's
            impact. Start the fault later, or set a shorter 'warm-up'.""", true),

    NEEDS_STABLE_STORAGE(20, "a wiped disk in a system that assumes stable storage", """
            A server restarts with an empty disk, but Raft assumes that it remembers its votes and its log.

            What happens: safety checks can fail although the system has no bug. To model a new disk, use replace-node if
            the system supports it. To demonstrate the failure, specify the failing check in 'expect'.""", true);

    private final int number;
    private final String title;
    private final String explanation;
    private final boolean warning;

    ProblemCode(int number, String title, String explanation) {
        this(number, title, explanation, false);
    }

    ProblemCode(int number, String title, String explanation, boolean warning) {
        this.number = number;
        this.title = title;
        this.explanation = explanation;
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
