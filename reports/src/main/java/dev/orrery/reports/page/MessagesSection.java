package dev.orrery.reports.page;

import dev.orrery.reports.text.Format;
import dev.orrery.reports.text.Markup;
import dev.orrery.scenarios.output.SavedRun;
import dev.orrery.scenarios.result.RunResult.MessageCounts;
import java.util.Comparator;
import java.util.List;

/** Section with the messages sent, delivered, lost and duplicated, by type, most frequent first. */
final class MessagesSection {
    private MessagesSection() {}

    static void write(PageFrame frame, SavedRun run) {
        List<MessageCounts> types = run.result().messages().stream()
                .sorted(Comparator.comparingLong(MessageCounts::sent).reversed())
                .toList();
        Markup page = frame.folded("messages", "Messages");
        if (types.isEmpty()) {
            Section.note(page, "No messages were sent.");
        } else {

            new HtmlTable<>(types)
                    .name("Type", MessageCounts::type)
                    .count("Sent", MessageCounts::sent)
                    .count("Delivered", MessageCounts::delivered)
                    .count("Lost", MessageCounts::lost)
                    .number("", type -> type.lost() == 0 ? "" : Format.percent(type.lost(), type.sent()))
                    .count("Duplicated", MessageCounts::duplicated)
                    .write(page);
        }
    }
}
