package dev.orrery.scenarios.cli.options;

import dev.orrery.scenarios.config.ConfigurationFiles;
import dev.orrery.scenarios.config.ProductConfiguration;
import dev.orrery.scenarios.config.Source;
import dev.orrery.scenarios.invocation.UsageException;
import dev.orrery.scenarios.language.Overrides;
import dev.orrery.scenarios.output.RunFolder;
import dev.orrery.scenarios.source.RunArgument;
import dev.orrery.scenarios.source.ScenarioArgument;
import dev.orrery.scenarios.source.ScenarioSource;
import dev.orrery.scenarios.source.ScenarioText;
import dev.orrery.sim.random.Seed;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The option that sets values of a scenario. */
public final class OverrideOption {

    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec = CommandSpec.create();

    @Option(
            names = Overrides.OPTION,
            paramLabel = "KEY=VALUE",
            description = "Override a scenario value, such as system.nodes=3 or faults.0.for=2s. The value is YAML, and"
                    + " null removes the key. Can be repeated.")
    private List<String> arguments = List.of();

    @Option(
            names = "--config",
            paramLabel = "FILE",
            description = "Read the settings of the scenario's product from its configuration file, such as"
                    + " etcd.conf.yml, sentinel.conf or patroni.yml, or from a Kubernetes manifest, Helm values, a"
                    + " Compose file or a start command. Prints the settings that it uses. Can be repeated.")
    private List<Path> configurations = List.of();

    private List<Source> sources = List.of();
    private ProductConfiguration configuration = ProductConfiguration.NONE;

    /**
     * Returns the values from configuration files, followed by the values that were set. Prints the notes and warnings about the files.
     *
     * @param scenario the text of the scenario, which may specify the product
     * @throws UsageException if an argument is not a key and a value, or a file cannot be read
     */
    public Overrides values(String scenario) {
        Overrides set = values(arguments);
        if (configurations.isEmpty()) {
            return set;
        }
        sources = configurations.stream().map(ConfigurationFiles::source).toList();
        configuration = ConfigurationFiles.read(sources, scenario, set);
        configuration.notes().forEach(spec.commandLine().getErr()::println);
        warn(configuration.warnings());
        Set<String> all = new LinkedHashSet<>(configuration.values());
        all.removeAll(arguments);
        all.addAll(arguments);
        return values(List.copyOf(all));
    }

    /** Returns what {@link #values} read from the configuration files, with its notes and warnings. */
    public ProductConfiguration configuration() {
        return configuration;
    }

    /** Returns the texts of the configuration files that {@link #values} read. */
    public List<Source> sources() {
        return sources;
    }

    /** Warns about unused files. Call this next to the verdict, which may otherwise seem to be about the files. */
    public void warnOfUnusedFiles() {
        warn(configuration.unused());
    }

    /** Prints warnings about the files, after any pending output. */
    public void warn(List<String> warnings) {
        spec.commandLine().getOut().flush();
        warnings.forEach(warning -> spec.commandLine().getErr().println("warning: " + warning));
        spec.commandLine().getErr().flush();
    }

    /** Reads a scenario, and sets the values in it. */
    public ScenarioArgument scenario(String word) {
        ScenarioText text = ScenarioText.read(word);
        Overrides values = values(text.text());
        warnOfUnusedFiles();
        return text.parse(null, values);
    }

    /** Reads a run as {@link RunArgument#read} does. Values can be set only if the word is a scenario. */
    public RunArgument run(String word, @Nullable Seed seed) {
        if (!ScenarioSource.isFolder(word)) {
            return RunArgument.of(scenario(word), seed);
        }
        if (!arguments.isEmpty() || !configurations.isEmpty()) {
            throw new UsageException(Overrides.OPTION + " changes a scenario, but " + word + " is a run: specify "
                    + Path.of(word, RunFolder.SCENARIO) + " and --seed N instead");
        }
        return RunArgument.read(word, seed);
    }

    static Overrides values(List<String> arguments) {
        try {
            return new Overrides(arguments);
        } catch (IllegalArgumentException wrong) {
            throw new UsageException(Overrides.OPTION + ": " + wrong.getMessage(), wrong);
        }
    }
}
