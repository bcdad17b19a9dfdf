package dev.orrery.maelstrom;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.abort;

import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@EnabledOnOs(value = OS.LINUX, disabledReason = "native programs need Linux")
final class ReadablePathsTest {
    private Path home = Path.of("");

    @BeforeEach
    void createHome(@TempDir Path folder) throws IOException {
        home = folder.toRealPath();
    }

    private Path create(String... names) throws IOException {
        for (String name : names) {
            Files.createDirectories(home.resolve(name).getParent());
            Files.createFile(home.resolve(name)).toFile().setExecutable(true);
        }
        return home.resolve(names[0]);
    }

    private static void link(Path link, Path target) throws IOException {
        try {
            Files.createSymbolicLink(link, target);
        } catch (FileSystemException denied) {
            abort("this test needs symbolic links: " + denied);
        }
    }

    /** Returns the readable paths in the home, in whose PATH a tilde stands for it. */
    private List<String> readable(Path script, String path) {
        return new ReadablePaths(Map.of("HOME", home.toString(), "PATH", path.replace("~", home.toString())))
                .of(new Executable(script, List.of("/usr/bin/env", "python3"), false), List.of()).stream()
                        .filter(each -> each.startsWith(home) || home.startsWith(each))
                        .map(each -> home.relativize(each).toString())
                        .sorted()
                        .toList();
    }

    @Test
    void scriptInTheHomeReadsOnlyTheFilesOfItsLanguage() throws IOException {
        Path script = create("node.py", "library.py", "letter.txt", "bin/tool");
        assertEquals(List.of("bin", "library.py", "node.py"), readable(script, "~:~/bin:/"));
    }

    @Test
    void installationIsReadableWithoutTheDataBesideIt() throws IOException {
        Path script =
                create("a/node.py", ".local/bin/tool", ".local/lib/x", ".local/share/letter.txt", ".pyenv/shims/pip");
        assertEquals(
                List.of(".local/bin", ".local/lib", ".pyenv", "a", "a/node.py"),
                readable(script, "~/.local/bin:~/.pyenv/shims"));
    }

    @Test
    void interpreterOfAVirtualEnvironmentBringsItsInstallation() throws IOException {
        Path script = create("a/node.py", "venv/bin/pip", "venv/pyvenv.cfg", "python/lib/os.py");
        link(home.resolve("venv/bin/python3"), create("python/bin/python3"));
        assertEquals(
                List.of(
                        "a",
                        "a/node.py",
                        "python/bin",
                        "python/bin/python3",
                        "python/lib",
                        "venv/bin",
                        "venv/bin/python3",
                        "venv/pyvenv.cfg"),
                readable(script, "~/venv/bin"));
    }

    @Test
    void packagesAboveAScriptAreReadableUnlessTheyAreLinks() throws IOException {
        Path script = create("a/src/node.js", "a/node_modules/x", "a/package.json", "letters/one.txt");
        link(home.resolve("a/src/node_modules"), home.resolve("letters"));
        assertEquals(List.of("a/node_modules", "a/package.json", "a/src", "a/src/node.js"), readable(script, ""));
    }
}
