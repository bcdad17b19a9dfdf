package dev.orrery.services;

import dev.orrery.scenarios.run.observe.ProgramOutput;
import dev.orrery.scenarios.run.observe.ProgramOutput.Entry;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.node.ProcessExit;
import dev.orrery.sim.service.ServiceHost;
import java.util.List;

/** The parts of the programs' output that a message about a failure quotes. */
record OutputQuotes(ProgramOutput output) {
    /** The time before an exit in which a program's output may give the reason. */
    private static final long LAST_WORDS_NANOS = 1_000_000_000;

    private static final int MAX_REFUSALS = 3;
    private static final int MAX_LAST_LINES = 5;

    /** Returns the end of a message about an exit, with the reason that the program printed shortly before. */
    String lastWords(ProcessExit exit) {
        return FailureLine.suffix(linesBefore(exit));
    }

    /** Returns {@link #lastWords}, and a further line with the rest of the last output, because a start script often ends with a farewell. */
    String lastWordsAndLines(ProcessExit exit) {
        String reason = lastWords(exit);
        List<String> all = linesBefore(exit);
        List<String> last = all.subList(Math.max(0, all.size() - MAX_LAST_LINES), all.size());
        return last.stream().allMatch(line -> line.startsWith(ProgramOutput.REMARK) || reason.contains(line.strip()))
                ? reason
                : reason + "\nits last lines:\n  " + String.join("\n  ", last);
    }

    private List<String> linesBefore(ProcessExit exit) {
        return output.lines().stream()
                .filter(line -> line.source().equals(exit.node().name())
                        && line.at() <= exit.at()
                        && line.at() > exit.at() - LAST_WORDS_NANOS)
                .map(Entry::text)
                .filter(text -> !text.startsWith(ProgramOutput.REMARK) || text.startsWith(ServiceHost.FAILED_COMMAND))
                .toList();
    }

    /** Returns further lines for a message, with the last calls of a node that failed because they are not simulated. */
    String refusedCalls(NodeId node) {
        List<String> refusals = output.lines().stream()
                .filter(line -> line.source().equals(node.name()))
                .map(Entry::text)
                .filter(text -> text.startsWith(ProgramOutput.REMARK) && text.endsWith(ServiceHost.REFUSED_CALL))
                .map(text -> "\n" + text.substring(ProgramOutput.REMARK.length()))
                .distinct()
                .toList();
        return String.join("", refusals.subList(Math.max(0, refusals.size() - MAX_REFUSALS), refusals.size()));
    }
}
