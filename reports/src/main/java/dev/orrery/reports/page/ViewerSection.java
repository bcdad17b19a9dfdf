package dev.orrery.reports.page;

import dev.orrery.reports.text.Markup;
import dev.orrery.reports.trace.PackedTrace;
import dev.orrery.scenarios.folder.SavedRun;

/** Section with the viewer, or with the command that records a trace for it. */
final class ViewerSection {
    private ViewerSection() {}

    static void write(Markup page, SavedRun run, PackedTrace trace) {
        Section.open(page, "viewer", "Trace viewer");
        if (trace.blocks().isEmpty()) {
            trace.notices().forEach(notice -> Section.note(page, notice));
            if (trace.notices().isEmpty()) {
                Section.note(page, "This run has no trace: no check failed, and --trace was not set.");
            }
            Section.note(page, "Run it again with --trace to see every event and message here.");
            Section.copyable(page, "with-trace", "the command that records a trace", withTrace(run));
        } else {
            page.raw(PageResources.viewer());
            page.open("noscript").element("p", "The viewer needs JavaScript.").close();
            trace.notices().forEach(notice -> Section.note(page, notice));
        }
        page.close().line();
    }

    private static String withTrace(SavedRun run) {
        return run.reproduce() + " --trace";
    }
}
