package dev.orrery.supervisor;

import static dev.orrery.supervisor.Machines.bash;
import static dev.orrery.supervisor.Machines.output;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.abort;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A real directory that a program can read, except for its hidden paths. All runs have seed 0. */
final class SharedFilesTest extends BothConfinements {
    private static final String PYTHON = "/usr/bin/python3";
    private static final FileTime COMPILED = FileTime.fromMillis(1_600_000_000_000L);

    private Path project;

    @BeforeEach
    void createProject(@TempDir Path directory) throws IOException {
        project = directory.toRealPath().resolve("project");
        write("src/app.py", "print('old')\n");
        try {
            Files.createSymbolicLink(project.resolve("latest"), Path.of("runs/log"));
        } catch (IOException | UnsupportedOperationException unsupported) {
            abort("this test needs symbolic links: " + unsupported);
        }
    }

    private Path write(String path, String content) throws IOException {
        Files.createDirectories(project.resolve(path).getParent());
        return Files.writeString(project.resolve(path), content);
    }

    private NativeProgram inProject(String script) {
        return bash("cd " + project + "; " + script)
                .readOnly(project.resolve("src"))
                .readOnly(project)
                .hiding(project.resolve("runs"))
                .hiding(project.resolve("src/.git"));
    }

    @Test
    void sharedFileCannotBeTruncated() throws IOException {
        List<String> lines = output(inProject("ln -s $PWD/src/app.py /tmp/link; " + PYTHON + """
                 -c "
                import os
                for path in 'src/app.py', '/tmp/link':
                    for cut in lambda: os.truncate(path, 0), lambda: os.open(path, os.O_RDONLY | os.O_TRUNC):
                        try: cut()
                        except OSError: print('denied')"
                """));

        assertEquals(List.of("denied", "denied", "denied", "denied"), lines);
        assertEquals("print('old')\n", Files.readString(project.resolve("src/app.py")));
    }

    @Test
    void hiddenPathsAndRealTimesChangeNothing() throws IOException {
        NativeProgram program = inProject("""
                ls -laUiR --full-time; stat . src runs latest; cat latest runs/log $PWD/runs/log runs/../src/app.py src/.git
                test -r runs; echo $?; mkdir runs runs/new; touch runs/log; cd runs""");
        List<String> before = output(program);

        write("runs/log", "output");
        write("src/.git", "repository");
        Files.setLastModifiedTime(project.resolve("src/app.py"), COMPILED);

        assertEquals(before, output(program));
    }

    @Test
    void hiddenPathDoesNotAppearDuringARun() throws IOException {
        try (Machines machines = new Machines(0)) {
            machines.add("n1", inProject("sleep 2; echo * src/*; cat runs/log"));
            machines.run(ofSeconds(1));
            write("runs/log", "output");

            assertEquals(
                    List.of("latest src src/app.py", "cat: runs/log: No such file or directory"),
                    machines.run(ofSeconds(2)));
        }
    }

    @Test
    void directoryWithAHiddenPathIsReadOnly() {
        assertEquals(List.of("latest src"), output(inProject("exec 2> /dev/null; touch new; rm latest; echo *")));
    }

    @Test
    void relativePathDoesNotLeaveTheNode() throws IOException {
        write("../neighbour", "");

        assertEquals(List.of("project", "1"), output(inProject("ls ..; test -e ../neighbour; echo $?")));
    }

    /** Compiles the module, changes its source without changing its size, and imports it. */
    private List<String> importAfterChangeAt(FileTime time) throws Exception {
        Machines.command(PYTHON);
        Path source = Files.setLastModifiedTime(project.resolve("src/app.py"), COMPILED);
        assertEquals(
                0,
                new ProcessBuilder(PYTHON, "-Em", "py_compile", source.toString())
                        .start()
                        .waitFor());
        Files.setLastModifiedTime(write("src/app.py", "print('new')\n"), time);
        return output(inProject(PYTHON + " -c 'import src.app'"));
    }

    @Test
    void pythonUsesACompiledModuleWithTheTimeOfItsSource() throws Exception {
        assertEquals(List.of("old"), importAfterChangeAt(COMPILED));
    }

    @Test
    void pythonIgnoresAStaleCompiledModule() throws Exception {
        assertEquals(List.of("new"), importAfterChangeAt(FileTime.fromMillis(COMPILED.toMillis() + 1000)));
    }
}
