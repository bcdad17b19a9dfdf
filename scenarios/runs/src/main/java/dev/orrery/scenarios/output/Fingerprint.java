package dev.orrery.scenarios.output;

import dev.orrery.reports.document.Codec;
import dev.orrery.reports.document.Keys;
import dev.orrery.reports.run.RunFolderException;
import dev.orrery.reports.text.TextFile;
import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.SystemSpec;
import dev.orrery.scenarios.run.Subject;
import dev.orrery.scenarios.version.Version;
import dev.orrery.sim.check.Counted;
import dev.orrery.sim.history.ControlCharacters;
import dev.orrery.sim.system.Binary;
import dev.orrery.sim.system.ClusterHooks;
import dev.orrery.sim.system.SystemHooks;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Everything besides the seed that determines a run. Stored results count for the current inputs only if their fingerprints are equal.
 *
 * @param version Orrery's version, such as {@code 0.1.0+g1a2b3c4}
 * @param sha256 the hash of the scenario's text, which includes the values from its data files
 * @param files by name, the checksums of the user's programs, classes and mounted files
 */
public record Fingerprint(String version, String sha256, Map<String, String> files) {
    static final String MOUNTS = "mounts.txt";
    static final String CLASSES = "classes.txt";
    private static final int MAX_LISTED = 5;

    /** Returns the fingerprint of a scenario on this machine. */
    public static Fingerprint of(Subject subject) {
        SystemSpec system = subject.scenario().system();
        Map<String, String> files =
                byName(system.isNative() ? ClusterHooks.of(system.cluster()).binaries() : List.of());
        lists(subject.scenario()).values().forEach(files::putAll);
        return new Fingerprint(Version.current().stamp(), subject.sha256(), files);
    }

    /** Reads the fingerprint of a stored run, given the version and the hash from its result or trace. */
    public static Fingerprint read(Path run, String version, String sha256) throws IOException {
        Map<String, String> files = new TreeMap<>();
        for (String list : List.of(MOUNTS, RunFolder.PROGRAM_HASH, CLASSES)) {
            files.putAll(readList(run.resolve(list)));
        }
        try {
            files.putAll(byName(SavedRun.result(run).versions().binaries()));
        } catch (RunFolderException onlyATrace) {
            // A trace does not list its binaries.
        }
        return new Fingerprint(version, sha256, files);
    }

    /** Describes the fields in a JSON document. */
    public static Fingerprint keys(Keys<Fingerprint> keys) {
        String sha256 = keys.key("sha256", Fingerprint::sha256, Codec.TEXT);
        return new Fingerprint(
                keys.key("version", Fingerprint::version, Codec.TEXT),
                sha256,
                keys.key("files", Fingerprint::files, Codec.map(Codec.TEXT)));
    }

    /** Describes how later inputs differ from these; empty if they are equal. */
    public List<String> changes(Fingerprint later) {
        List<String> changes = new ArrayList<>();
        if (!version.equals(later.version)) {
            changes.add("Orrery has changed from version " + version + " to " + later.version);
        }
        if (!sha256.equals(later.sha256)) {
            changes.add("the scenario or a data file has changed");
        }
        List<String> names = Stream.concat(files.keySet().stream(), later.files.keySet().stream())
                .distinct()
                .filter(name -> !Objects.equals(files.get(name), later.files.get(name)))
                .map(name -> name
                        + (!files.containsKey(name) ? " (new)" : later.files.containsKey(name) ? "" : " (deleted)"))
                .toList();
        if (!names.isEmpty()) {
            changes.add("these inputs have changed: " + Counted.first(MAX_LISTED, names));
        }
        return changes;
    }

    /** Omits the files that another fingerprint lacks. They are often a command's saved output. */
    public Fingerprint limitedTo(Fingerprint other) {
        Map<String, String> common = new TreeMap<>(files);
        common.keySet().retainAll(other.files.keySet());
        return new Fingerprint(version, sha256, common);
    }

    /** Writes the checksums that a run's result does not contain. The program's hash has the format of {@code sha256sum}. */
    static void save(RunFolder folder, Scenario scenario) throws FolderException {
        for (Map.Entry<String, Map<String, String>> list : lists(scenario).entrySet()) {
            String separator = list.getKey().equals(RunFolder.PROGRAM_HASH) ? "  " : "\t";
            String text = list.getValue().entrySet().stream()
                    .map(file -> file.getValue() + separator + file.getKey() + "\n")
                    .collect(Collectors.joining());
            folder.write(list.getKey(), out -> out.write(text));
        }
    }

    /** Returns the lists of checksums by their names in a run directory. */
    private static Map<String, Map<String, String>> lists(Scenario scenario) {
        Map<String, Map<String, String>> lists = new TreeMap<>();
        SystemHooks system = scenario.system().hooks();
        if (system.projectDirectory().isPresent()) {
            Map<String, String> mounts = new TreeMap<>();
            system.projectChecksums().forEach((path, checksum) -> mounts.put(ControlCharacters.escape(path), checksum));
            lists.put(MOUNTS, mounts);
        }
        scenario.system().program().ifPresent(program -> lists.put(RunFolder.PROGRAM_HASH, hashOf(program)));
        if (UserClasses.areUsedBy(scenario)) {
            lists.put(CLASSES, Map.of("the classes on the CLASSPATH", UserClasses.Loaded.CHECKSUM));
        }
        return lists;
    }

    private static Map<String, String> hashOf(String program) {
        try {
            return Map.of(program, Subject.hash(Files.readAllBytes(Path.of(program))));
        } catch (IOException missing) {
            return Map.of();
        }
    }

    /** Omits the directories, which differ between machines. */
    private static Map<String, String> byName(List<Binary> binaries) {
        Map<String, String> hashes = new TreeMap<>();
        binaries.forEach(binary ->
                hashes.merge("the binary " + binary.path().replaceFirst(".*/", ""), binary.sha256(), String::concat));
        return hashes;
    }

    static Map<String, String> readList(Path file) throws IOException {
        Map<String, String> checksums = new TreeMap<>();
        if (Files.isRegularFile(file)) {
            TextFile.read(file)
                    .lines()
                    .map(line -> line.split("\t| {2}", 2))
                    .filter(row -> row.length == 2)
                    .forEach(row -> checksums.put(row[1], row[0]));
        }
        return checksums;
    }
}
