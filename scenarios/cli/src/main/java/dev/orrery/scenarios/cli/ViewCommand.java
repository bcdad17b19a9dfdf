package dev.orrery.scenarios.cli;

import dev.orrery.reports.Report;
import dev.orrery.reports.run.RunFolderException;
import dev.orrery.scenarios.browser.Browser;
import dev.orrery.scenarios.browser.PageServer;
import dev.orrery.scenarios.cli.options.OutputOptions;
import dev.orrery.scenarios.cli.output.ProgressDisplay;
import dev.orrery.scenarios.invocation.UsageException;
import dev.orrery.scenarios.output.FolderException;
import dev.orrery.scenarios.output.KeyStepsFile;
import dev.orrery.scenarios.output.RunFolder;
import dev.orrery.scenarios.rerun.ViewerFiles;
import dev.orrery.scenarios.sweep.SweepFolder;
import java.io.IOException;
import java.net.BindException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code orrery view RUN}: shows the page of a run in the browser. */
@Command(
        name = "view",
        description = {
            "Opens a result's HTML report in the browser.",
            "",
            "If a run has no trace, Orrery records it by running the seed again, and checks the digest. A failed run's report opens at the first violation, and marks the suspect steps among the key steps."
        },
        exitCodeList = {
            " 0:the report was opened, or its path was printed if there is no browser",
            " 2:the run does not exist, or the port is in use"
        },
        footer = {
            "%nExamples:%n",
            "  orrery view runs/latest",
            "  orrery view runs/latest --port 8000   serves the report, e.g. for a tunnel"
        })
final class ViewCommand extends Subcommand {
    private static final int HIGHEST_PORT = 65_535;

    @Parameters(paramLabel = "RUN", description = "The directory of a run, a sweep or another result.")
    private Path run = Path.of("");

    @Option(
            names = "--port",
            paramLabel = "N",
            description = "Serve the report on localhost until you press Ctrl-C. Use 0 for any free port.")
    private @Nullable Integer port;

    @Mixin
    private OutputOptions outputOptions = new OutputOptions();

    @Override
    protected int execute() throws RunFolderException, FolderException, InterruptedException {
        if (!Files.isDirectory(run)) {
            throw new UsageException("the directory " + run + " does not exist");
        }
        if (port != null && (port < 0 || port > HIGHEST_PORT)) {
            throw new UsageException("--port must be from 0 to " + HIGHEST_PORT + ", not " + port);
        }
        if (Files.isRegularFile(run.resolve(RunFolder.RESULT))) {
            addViewerFiles();
        }
        try {
            Path page = page();
            return port == null ? open(page) : serve(page, port);
        } catch (BindException taken) {
            throw new UsageException("port " + port + " is in use: choose another port, or 0 for any free port", taken);
        } catch (IOException failed) {
            throw FolderException.of("show the report of", run, failed);
        }
    }

    private void addViewerFiles() {
        String steps = Files.exists(run.resolve(KeyStepsFile.NAME)) ? "suspect steps" : "key steps";
        String missing = Files.exists(run.resolve(RunFolder.TRACE)) ? steps : "trace";
        Optional<String> problem;
        try (ProgressDisplay display = outputOptions.of(false).progress()) {
            problem = ViewerFiles.complete(run, display.ofRun());
        }
        problem.ifPresent(reason -> report("note: the report opens without the run's " + missing + ": " + reason));
    }

    /** Returns the page; writes it if it is missing, or older than the run, its shrunk case or its explanation. */
    private Path page() throws IOException, RunFolderException, FolderException {
        Path page = run.resolve(Report.PAGE);
        if (!Files.isRegularFile(page)) {
            SweepFolder.writeReport(run);
        }
        if (!Files.isRegularFile(page)) {
            return Report.writePage(run);
        }
        FileTime written = Files.getLastModifiedTime(page);
        for (String name : List.of(
                RunFolder.RESULT, RunFolder.TRACE, KeyStepsFile.NAME, RunFolder.SHRINKING, RunFolder.EXPLANATION)) {
            Path file = run.resolve(name);
            if (Files.exists(file) && Files.getLastModifiedTime(file).compareTo(written) > 0) {
                try {
                    return Report.writePage(run);
                } catch (IOException kept) {
                    report("note: the report opens as it is: " + kept.getMessage());
                    break;
                }
            }
        }
        return page;
    }

    private int open(Path page) {
        if (!Browser.open(page)) {
            report("orrery: no browser found; open " + page + " manually, or serve it with --port N");
        }
        return ExitCode.OK;
    }

    private int serve(Path page, int wanted) throws IOException, InterruptedException {
        try (PageServer server = PageServer.start(page, wanted)) {
            out().println(server.address());
            out().flush();
            report("orrery: serving the report; press Ctrl-C to stop");
            new CountDownLatch(1).await();
        }
        return ExitCode.OK;
    }
}
