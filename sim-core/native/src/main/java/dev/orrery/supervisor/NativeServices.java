package dev.orrery.supervisor;

import dev.orrery.sim.SimulationException;
import dev.orrery.sim.node.Host;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.service.Service;
import dev.orrery.sim.service.ServiceHost;
import dev.orrery.sim.system.Binary;
import dev.orrery.sim.system.SetupException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The host that runs a scenario's services and its test as native programs. */
public final class NativeServices implements ServiceHost {
    @Override
    public Launcher service(
            Service service, String directory, UnaryOperator<String> scripts, UnaryOperator<String> filter) {
        Workspace workspace = new Workspace(service.inputs(), Path.of(directory));
        try {
            NativeProgram program = service.command() != null
                    ? workspace.command(service.command())
                    : workspace.equip(database(service, Path.of(directory), scripts));
            if (service.prepare() != null) {
                program = workspace.prepared(program, service.prepare());
            }
            for (Map.Entry<String, List<String>> role : service.roles().entrySet()) {
                for (String printed : role.getValue()) {
                    program = program.role(role.getKey(), printed);
                }
            }
            return new Prepared(program.restarting(service.restart()), service, directory, filter);
        } catch (IllegalArgumentException | SimulationException failed) {
            throw new SetupException(filter.apply(String.valueOf(failed.getMessage())), /* isUnsupported= */ false);
        }
    }

    private static NativeProgram database(Service service, Path directory, UnaryOperator<String> scripts) {
        Service.Postgres postgres = service.postgres();
        if (postgres == null) {
            return RealServers.redis(Objects.requireNonNull(service.redis()).toArray(String[]::new));
        }
        NativeProgram program = RealServers.postgres(postgres.settings().toArray(String[]::new));
        for (String script : postgres.sql()) {
            Path file = Workspace.existing(directory, script);
            program = RealServers.withSql(program, String.valueOf(file.getFileName()), scripts.apply(file.toString()));
        }
        return program;
    }

    @Override
    public Launcher test(String command, Service.Inputs inputs, String directory, UnaryOperator<String> filter) {
        return new Prepared(
                new Workspace(inputs, Path.of(directory)).command(command).restarting(Service.Restart.NO),
                null,
                directory,
                filter);
    }

    @Override
    public SortedMap<String, String> checksums(List<String> paths, String directory) {
        Path project = Workspace.existing(Path.of(directory), ".");
        return MountedFiles.checksums(
                paths.stream().map(path -> Workspace.existing(project, path)).toList(), project);
    }

    @Override
    public @Nullable String warning() {
        return NativeProgram.warning();
    }

    /** The program of a service, or of the test if the service is null. */
    private record Prepared(
            NativeProgram program, @Nullable Service service, String directory, UnaryOperator<String> filter)
            implements Launcher {
        @Override
        public Boot boot(Host host, List<NodeId> nodes, Map<String, String> replicas) {
            NativeProcess process = new NativeProcess(() -> program, host, nodes, (lastLines, status) -> {});
            process.replicas = replicas;
            // A stack trace must be the same in every checkout, or a moved run would not replay.
            Pattern paths = Pattern.compile(Pattern.quote(directory) + "(?=(/[\\w.-]+))");
            process.console.filter = line -> filter.apply(paths.matcher(line)
                    .replaceAll(path -> Files.exists(Path.of(path.group() + path.group(1))) ? "." : "$0"));
            return new Boot(
                    process,
                    service == null ? () -> null : new Readiness(service, process, host)::obstacle,
                    process.missing::onThisMachine);
        }

        @Override
        public List<Binary> binaries() {
            return program.binaries();
        }
    }
}
