package dev.orrery.scenarios.cli.options;

import dev.orrery.scenarios.browser.Browser;
import dev.orrery.scenarios.invocation.Invocation;
import java.nio.file.Files;
import java.nio.file.Path;
import picocli.CommandLine.Option;

/** The option that opens the HTML report. */
public final class OpenOption {
    @Option(names = "--open", description = "Open the HTML report in your browser.")
    private boolean open;

    /** Shows a report in the desktop's browser, if the user asked for that. */
    public void show(Path report) {
        if (open && Files.notExists(report)) {
            Invocation.report("orrery: the run has no report");
        } else if (open && !Browser.open(report)) {
            Invocation.report("orrery: no browser found; the report is at " + report.toAbsolutePath());
        }
    }
}
