package dev.orrery.scenarios.cli;

import dev.orrery.reports.text.Format;
import dev.orrery.reports.text.TextLayout;
import dev.orrery.scenarios.cli.output.Terminal;
import dev.orrery.scenarios.invocation.UsageException;
import dev.orrery.scenarios.language.UnknownWord;
import dev.orrery.scenarios.listing.Listing;
import dev.orrery.scenarios.listing.ListingDetails;
import java.io.PrintWriter;
import java.util.Arrays;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code orrery list [KIND] [WORD...]}: lists scenarios, systems, checks and more, and searches them. */
@Command(
        name = "list",
        description = {
            "Lists or searches scenarios, systems, checks, faults and more.",
            "",
            "Without arguments, shows the topics and a few scenarios to start with. Systems, workloads and studies"
                    + " come from the class path. To see their options, add -v or run `orrery explain NAME`. The campaign/ scenarios of"
                    + " `orrery mutants` are shown only if you search for 'campaign', or with --json."
        },
        footer = {
            "%nExamples:%n",
            "  orrery list",
            "  orrery list faults",
            "  orrery list zone lost",
            "  orrery list scenarios hash",
            "  orrery list systems --json | jq \".[].options\""
        })
final class ListCommand extends Subcommand {

    /** The end of a sentence, not that of an abbreviation. */
    private static final Pattern SENTENCE_END = Pattern.compile("\\. (?=\\p{Lu})");

    /** The directory of the scenarios that {@code orrery mutants} uses, and the word that asks for them. */
    private static final String CAMPAIGN = "campaign";

    /** The kinds, as words for completion. */
    static final class Kinds implements Iterable<String> {
        @Override
        public Iterator<String> iterator() {
            return Arrays.stream(Listing.values()).map(Listing::toString).iterator();
        }
    }

    @Parameters(
            completionCandidates = Kinds.class,
            paramLabel = "TOPIC|WORD",
            arity = "0..*",
            description =
                    "A topic: scenarios, studies, systems, workloads, checks, faults, metrics (or measures),"
                            + " profiles, models, formats or algorithms. Any other words are searched for in names and descriptions.")
    private List<String> arguments = List.of();

    @Option(
            names = "--json",
            description =
                    "Print all details as JSON instead of text. Without a topic or a word," + " prints all scenarios.")
    private boolean json;

    @Option(
            names = {"-v", "--verbose"},
            description = "Also print each item's options, operations, roles and checks.")
    private boolean verbose;

    @Override
    protected int execute() {
        Optional<Listing> kind = arguments.stream().findFirst().flatMap(Listing::named);
        List<String> words = arguments.subList(kind.isPresent() ? 1 : 0, arguments.size());
        PrintWriter out = out();
        if (arguments.isEmpty() && !json) {
            ListingOverview.lines(Terminal.textWidth()).forEach(out::println);
        } else if (words.isEmpty()) {
            Listing listing = kind.orElse(Listing.SCENARIOS);
            if (json) {
                out.print(Listing.json(listing.all()));
            } else {
                List<Map<String, Object>> all = listing.all();
                List<Map<String, Object>> shown = withoutCampaign(all);
                print(shown, out);
                printHidden(all.size() - shown.size(), words, true, out);
            }
        } else {
            search(kind.map(List::of).orElse(List.of(Listing.values())), words, out);
        }
        return ExitCode.OK;
    }

    /** Prints the items that mention all words, with a heading for each kind if there are several. */
    private void search(List<Listing> kinds, List<String> words, PrintWriter out) {
        Map<String, List<Map<String, Object>>> found = new LinkedHashMap<>();
        for (Listing kind : kinds) {
            List<Map<String, Object>> items = kind.search(words);
            if (!items.isEmpty()) {
                found.put(kind.toString(), items);
            }
        }
        if (found.isEmpty()) {
            List<String> known = kinds.stream().map(Listing::toString).toList();
            throw new UsageException(
                    words.size() == 1 && kinds.size() > 1
                            ? UnknownWord.message("nothing mentions", words.get(0), known)
                            : "none of the " + (kinds.size() > 1 ? "items" : kinds.get(0)) + " mentions "
                                    + String.join(" and ", words));
        }
        if (json) {
            out.print(Listing.json(found.values().stream().flatMap(List::stream).toList()));
            return;
        }
        boolean wantsCampaign =
                words.stream().anyMatch(word -> word.toLowerCase(Locale.ROOT).contains(CAMPAIGN));
        int hidden = 0;
        String between = "";
        for (Map.Entry<String, List<Map<String, Object>>> kind : found.entrySet()) {
            List<Map<String, Object>> shown = wantsCampaign ? kind.getValue() : withoutCampaign(kind.getValue());
            hidden += kind.getValue().size() - shown.size();
            if (shown.isEmpty()) {
                continue;
            }
            out.print(between);
            if (kinds.size() > 1) {
                out.println(kind.getKey() + ":");
            }
            printNames(shown, out);
            between = System.lineSeparator();
        }
        printHidden(hidden, words, !between.isEmpty(), out);
    }

    private static List<Map<String, Object>> withoutCampaign(List<Map<String, Object>> items) {
        return items.stream()
                .filter(item -> !String.valueOf(item.get("name")).startsWith(CAMPAIGN + "/"))
                .toList();
    }

    /** Prints how many campaign scenarios were omitted, if any, and the command that lists them. */
    private static void printHidden(int hidden, List<String> words, boolean afterItems, PrintWriter out) {
        if (hidden == 0) {
            return;
        }
        if (afterItems) {
            out.println();
        }
        String command = ("orrery list " + CAMPAIGN + " " + String.join(" ", words)).strip();
        Terminal.printFitted(Format.count(hidden, "campaign scenario") + " not shown; see: " + command, out);
    }

    /** Prints all items of a kind, those with topics below headings. */
    private void print(List<Map<String, Object>> items, PrintWriter out) {
        String between = "";
        for (Map.Entry<String, List<Map<String, Object>>> topic : items.stream()
                .collect(Collectors.groupingBy(
                        item -> String.valueOf(item.getOrDefault("topic", "")),
                        LinkedHashMap::new,
                        Collectors.toList()))
                .entrySet()) {
            out.print(between);
            if (!topic.getKey().isEmpty()) {
                Terminal.printFitted(topic.getKey() + ":", out);
            }
            printNames(topic.getValue(), out);
            between = System.lineSeparator();
        }
    }

    private void printNames(List<Map<String, Object>> items, PrintWriter out) {
        int width = Terminal.textWidth();
        int column = 2 + ListingDetails.longestName(items);
        for (Map<String, Object> item : items) {
            TextLayout.entry("", column, String.valueOf(item.get("name")), firstSentence(item), width)
                    .forEach(out::println);
            if (verbose) {
                ListingDetails.lines(item, width).forEach(out::println);
            }
        }
    }

    private static String firstSentence(Map<String, Object> item) {
        String description = String.valueOf(item.get("description"));
        Matcher end = SENTENCE_END.matcher(description);
        String first = end.find() ? description.substring(0, end.start() + 1) : description;
        Object owners = item.get(ListingDetails.OWNERS);
        return owners instanceof List<?> list && !list.isEmpty()
                ? first + " [" + ListingDetails.joined(list) + "]"
                : first;
    }
}
