package dev.orrery.acceptance;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.orrery.scenarios.project.Program;
import dev.orrery.scenarios.project.ProjectFiles;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * A fresh clone on a user's machine, in a directory with a space in its name, with another time zone and umask. Its launcher is on the PATH as
 * {@code orrery}. Maven installs into a separate repository, which links to the artifacts that this build has downloaded.
 *
 * @param home the directory that contains the clone and the repository
 */
record Clone(Path home) {

    /** Commits the current sources, and clones them by their URL. */
    static Clone create(Path home) throws IOException, InterruptedException {
        ProjectFiles.copySources(home.resolve("origin"));
        Clone clone = new Clone(home);
        clone.succeeds(home, """
                mkdir -p bin repository/dev
                for group in "$DOWNLOADED"/* "$DOWNLOADED"/dev/*; do
                    name=${group#"$DOWNLOADED"/}
                    [[ $name = dev || $name = dev/orrery ]] || ln -s "$group" "repository/$name"
                done
                printf '#!/bin/sh\\nexec "$MAVEN" -B -ntp "$@"\\n' > bin/mvn && chmod +x bin/mvn
                (cd origin && git init -q && git add -A && git -c user.name=test -c user.email=test@localhost commit -qm sources)
                git clone -q "file://$PWD/origin" "a clone"
                ln -s "$PWD/a clone/scenarios/orrery" bin/orrery
                """);
        return clone;
    }

    Path sources() {
        return home.resolve("a clone");
    }

    Path repository() {
        return home.resolve("repository");
    }

    /** Returns the environment of a user with this JDK. */
    Map<String, String> environment() {
        Path jdk = Path.of(System.getProperty("java.home"));
        return Map.of(
                "PATH",
                        String.join(
                                File.pathSeparator,
                                home.resolve("bin").toString(),
                                jdk.resolve("bin").toString(),
                                System.getenv("PATH")),
                "JAVA_HOME", jdk.toString(),
                "MAVEN", Path.of(System.getProperty("maven.home"), "bin", "mvn").toString(),
                // The examples run too few seeds for the optimizing compiler to pay off.
                "MAVEN_OPTS",
                        "-XX:TieredStopAtLevel=1 -DargLine=-XX:TieredStopAtLevel=1 -Dmaven.repo.local=" + repository(),
                "DOWNLOADED", System.getProperty("maven.repo.local"),
                "TZ", "Pacific/Chatham",
                // Shrinking ends by the wall clock, so its output would differ between machines.
                "ORRERY_SHRINK", "0s",
                // Not a directory, so that the launcher does not spend time on a class archive.
                "XDG_CACHE_HOME", ProjectFiles.jar().toString());
    }

    /** Runs a bash script that must succeed. */
    Program.Outcome succeeds(Path directory, String script) throws IOException, InterruptedException {
        List<String> words = List.of("bash", "-ec", "umask 077\n" + script);
        Program.Outcome outcome = new Program(words, directory, environment()).run();
        assertEquals(0, outcome.exitCode(), () -> script + outcome);
        return outcome;
    }

    /** Removes the links to downloaded artifacts, because JUnit warns about each link in a temporary directory. */
    void unlink() throws IOException, InterruptedException {
        succeeds(home, "find repository -maxdepth 2 -type l -delete");
    }
}
