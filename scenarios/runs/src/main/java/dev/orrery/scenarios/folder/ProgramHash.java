package dev.orrery.scenarios.folder;

import dev.orrery.reports.run.RunFolderException;
import dev.orrery.reports.text.TextFile;
import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.ServiceSystem;
import dev.orrery.scenarios.run.Subject;
import dev.orrery.sim.system.Binary;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** The hash of the program that a scenario names. The scenario has only its path, and another program gives another run. */
public final class ProgramHash {
    private ProgramHash() {}

    /** Writes the hash as {@code sha256sum} does, if the scenario has a program that can be read. */
    static void save(RunFolder folder, Scenario scenario) throws FolderException {
        if (scenario.system().provider() instanceof ServiceSystem system) {
            MountChecksums.save(folder, system);
        }
        Optional<String> line =
                scenario.system().program().flatMap(program -> of(program).map(hash -> hash + "  " + program + "\n"));
        if (line.isPresent()) {
            folder.write(RunFolder.PROGRAM_HASH, out -> out.write(line.get()));
        }
    }

    /** Returns a note for the user if the program is no longer that of the run in a folder. */
    public static Optional<String> change(Path folder, Scenario scenario) throws IOException {
        if (scenario.system().isNative()) {
            try {
                return changedBinaries(
                        SavedRun.result(folder).versions().binaries(),
                        scenario.system().cluster().binaries());
            } catch (RunFolderException onlyATrace) {
                return Optional.empty();
            }
        }
        Path file = folder.resolve(RunFolder.PROGRAM_HASH);
        if (!Files.isRegularFile(file)) {
            return Optional.empty();
        }
        String recorded = TextFile.read(file);
        return scenario.system()
                .program()
                .filter(program -> of(program).filter(recorded::startsWith).isEmpty())
                .map(program -> "the program " + program + " was changed after the run: its hash does not match");
    }

    private static Optional<String> changedBinaries(List<Binary> recorded, List<Binary> current) {
        String gone = missingFrom(current, recorded);
        return gone.isEmpty()
                ? Optional.empty()
                : Optional.of("the run used " + gone + ", but this machine has " + missingFrom(recorded, current)
                        + "; a seed reproduces a run only with the same binaries");
    }

    private static String missingFrom(List<Binary> others, List<Binary> binaries) {
        return binaries.stream()
                .filter(binary -> !others.contains(binary))
                .map(binary -> binary.path() + " (" + binary.describe() + ")")
                .collect(Collectors.joining(" and "));
    }

    private static Optional<String> of(String program) {
        try {
            return Optional.of(Subject.hash(Files.readAllBytes(Path.of(program))));
        } catch (IOException missing) {
            return Optional.empty();
        }
    }
}
