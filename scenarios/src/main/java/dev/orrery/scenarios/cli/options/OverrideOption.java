package dev.orrery.scenarios.cli.options;

import dev.orrery.scenarios.folder.FolderException;
import dev.orrery.scenarios.language.Overrides;
import dev.orrery.scenarios.language.keys.ProductConfiguration;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import picocli.CommandLine;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/** The option that sets values of a scenario. */
public final class OverrideOption {

    @Option(
            names = Overrides.OPTION,
            paramLabel = "KEY=VALUE",
            description = "Override a scenario value, such as system.nodes=3 or faults.0.for=2s. The value is YAML, and"
                    + " null removes the key. Can be repeated.")
    private List<String> arguments = List.of();

    @Option(
            names = "--config",
            paramLabel = "FILE",
            description = "Read the product and its options from its configuration file, such as etcd.conf.yml,"
                    + " consul.hcl, cassandra.yaml, sentinel.conf or patroni.yml, or from its start command."
                    + " Settings that are not simulated are listed. Can be repeated.")
    private List<Path> configurations = List.of();

    /**
     * Returns the values: those of configuration files, and then those that were set.
     *
     * @throws ParameterException if an argument is not a key and a value, or a file cannot be read
     */
    public Overrides values(CommandLine command) {
        Set<String> all = new LinkedHashSet<>();
        for (Path file : configurations) {
            try {
                ProductConfiguration configuration =
                        ProductConfiguration.read(file.toString(), Files.readAllBytes(file));
                all.addAll(configuration.values());
                configuration.notes().forEach(command.getErr()::println);
            } catch (IOException unreadable) {
                throw new ParameterException(
                        command, FolderException.of("read", file, unreadable).getMessage(), unreadable);
            }
        }
        all.addAll(arguments);
        return values(command, List.copyOf(all));
    }

    static Overrides values(CommandLine command, List<String> arguments) {
        try {
            return new Overrides(arguments);
        } catch (IllegalArgumentException wrong) {
            throw new ParameterException(command, Overrides.OPTION + ": " + wrong.getMessage(), wrong);
        }
    }
}
