package dev.orrery.scenarios.cli.tools;

import dev.orrery.algorithms.proxy.LoadBalancer;
import dev.orrery.reports.text.TextLayout;
import dev.orrery.scenarios.browser.Browser;
import dev.orrery.scenarios.cli.ExitCode;
import dev.orrery.scenarios.cli.Subcommand;
import dev.orrery.scenarios.cli.options.Converters;
import dev.orrery.scenarios.cli.options.OverrideOption;
import dev.orrery.scenarios.invocation.UsageException;
import dev.orrery.scenarios.language.keys.ScenarioWriter;
import dev.orrery.scenarios.output.FolderException;
import dev.orrery.scenarios.output.RunFolder;
import dev.orrery.scenarios.play.PlayPage;
import dev.orrery.scenarios.play.PlaySite;
import dev.orrery.scenarios.run.Subject;
import dev.orrery.scenarios.source.InputFile;
import dev.orrery.scenarios.source.RunArgument;
import dev.orrery.sim.random.Seed;
import dev.orrery.sim.system.SystemProvider;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code orrery play [SCENARIO|RUN]}: shows a page on which people break a running cluster. */
@Command(
        name = "play",
        description = {
            "Opens an interactive cluster in the browser for you to break.",
            "",
            "Kill a server, partition the network or drop a single message. The rest of the run is recomputed"
                    + " immediately, and shown next to the previous version. Your actions form a scenario that"
                    + " `orrery run` reproduces event by event. Without an argument, the page starts with lessons.",
            "",
            "The page is a single file that contains the whole simulator. It needs no server and no network."
        },
        exitCodeList = {
            " 0:the page was written, and opened if there is a browser",
            " 2:the scenario is invalid or cannot run in a browser, the run does not exist, or the page cannot be written"
        },
        footer = {
            "%nExamples:%n",
            "  orrery play                               lessons about consensus and locks",
            "  orrery play my-scenario.yaml",
            "  orrery play runs/latest                   a run, shortly before its first violation",
            "  orrery play runs/latest --at 12.5s        the same run at another time",
            "  orrery play --out site                    a static site with articles and lessons"
        })
final class PlayCommand extends Subcommand {
    private static final String DEFAULT_PAGE = "runs/play.html";

    @Parameters(
            paramLabel = "SCENARIO|RUN",
            arity = "0..1",
            description = "A bundled scenario, a scenario file or a run directory. Default: the lessons.")
    private @Nullable String scenario;

    @Option(
            names = "--at",
            paramLabel = "TIME",
            converter = Converters.ToDuration.class,
            description = "The virtual time to start at, such as 12.5s.")
    private @Nullable Long at;

    @Option(
            names = "--seed",
            paramLabel = "N",
            description = "The seed of the run. Default: the seed of the scenario or the run, or else 1.")
    private @Nullable Seed seed;

    @Mixin
    private OverrideOption override = new OverrideOption();

    @Option(
            names = "--out",
            paramLabel = "DIR",
            description = "Write DIR/index.html without opening it. Without a scenario, this is the home page of a site"
                    + " with articles, lessons and a gallery. By default, the page is written to "
                    + DEFAULT_PAGE + ".")
    private @Nullable Path out;

    @Option(
            names = "--url",
            paramLabel = "URL",
            description = "The URL at which the site in --out will be published. Link previews require it.")
    private @Nullable URI url;

    @Override
    protected int execute() throws FolderException {
        Path site = scenario == null ? out : null;
        checkUrl(site != null);
        String text = scenario == null ? null : text(scenario);
        PlayPage page = PlayPage.find();
        if (page == null) {
            throw new UsageException(
                    "this build does not include the playground; use a release archive, or run scenarios/orrery in a"
                            + " clone");
        }
        Path target = out == null ? Path.of(DEFAULT_PAGE) : out.resolve("index.html");
        if (site == null) {
            page.write(target, text, at);
        } else {
            PlaySite.write(page, site, url);
        }

        out().println(TextLayout.field("page", target.toString()));
        if (out == null && !Browser.open(target)) {
            report("orrery: no browser found; open the page manually");
        }
        return ExitCode.OK;
    }

    private void checkUrl(boolean writesSite) {
        if (url != null && !writesSite) {
            throw new UsageException("--url applies only to the site; use it with --out and without a scenario");
        }
        if (url != null && !url.toString().matches("https?://[^?#]+")) {
            throw new UsageException(
                    "--url '" + url + "' is not a valid site URL; use a URL such as https://example.org/orrery");
        }
    }

    /** Returns the text of the scenario with its seed. */
    private String text(String word) throws FolderException {
        if (Files.isDirectory(Path.of(word))) {
            RunArgument run = override.run(word, seed);
            requirePlayable(run.subject());
            return planOf(Path.of(word), run);
        }
        Subject subject = override.scenario(word).subject();
        requirePlayable(subject);
        // The written form includes the content of data files, which a browser cannot open.
        return ScenarioWriter.write(
                seed == null ? subject.scenario() : subject.scenario().withSeed(seed));
    }

    /**
     * Returns the executed scenario of a run. It names the nodes that faults hit, so a change of the past leaves later faults as
     * they are.
     */
    private String planOf(Path folder, RunArgument run) throws FolderException {
        Path plan = folder.resolve(RunFolder.PLAN);
        if (seed != null || !Files.exists(plan)) {
            return ScenarioWriter.write(run.subject().scenario().withSeed(run.seed()));
        }
        return InputFile.read(plan) + run.subject().scenario().defaults().comment();
    }

    /** Rejects all but the simulated algorithms. The page omits the load balancer, to keep its download small. */
    private static void requirePlayable(Subject subject) {
        SystemProvider system = subject.scenario().system().provider();
        if (system instanceof LoadBalancer || !system.getClass().getName().startsWith("dev.orrery.algorithms.")) {
            throw new UsageException(
                    "the playground does not include " + system.name() + "; use `orrery run` and open its report");
        }
    }
}
