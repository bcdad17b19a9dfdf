package dev.orrery.services.keys;

import dev.orrery.scenarios.language.Problem;
import dev.orrery.scenarios.language.ProblemCode;
import dev.orrery.scenarios.language.YamlNode;
import dev.orrery.scenarios.language.form.Fact;
import dev.orrery.scenarios.language.form.Form;
import dev.orrery.scenarios.language.form.Key;
import dev.orrery.scenarios.language.form.ListForm;
import dev.orrery.scenarios.language.form.OneOrList;
import dev.orrery.scenarios.language.form.Scope;
import dev.orrery.scenarios.language.form.Shape;
import dev.orrery.scenarios.language.form.Values;
import dev.orrery.scenarios.language.keys.CommandForms;
import dev.orrery.scenarios.language.keys.Facts;
import dev.orrery.scenarios.language.keys.FileForm;
import dev.orrery.scenarios.samples.MeasurementException;
import dev.orrery.sim.service.Service;
import dev.orrery.sim.system.NativeSystem;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;

/**
 * The keys that a service and the test share: {@code mount}, {@code environment} and {@code files}.
 *
 * @param <R> the type of the mapping's value
 */
final class ProgramKeys<R> {
    /** The project directory, against which paths are resolved. */
    static final Fact<String> DIRECTORY = new Fact<>("project directory");

    static final Form<List<String>> PATHS =
            new OneOrList<>(new ListForm<>("a path or a list of paths", FileForm.STRING, 0, true));

    /** The directories that each node has for itself. */
    private static final String NODE_DIRECTORIES = "/(data|tmp|etc|run|dev|dev/shm|(proc|sys)(/.*)?)?";

    private final Key<R, List<String>> mount;
    private final Key<R, Map<String, String>> environment;
    private final Key<R, Map<String, String>> files;

    /** Creates the keys, whose examples stand beside a command. */
    ProgramKeys(Function<R, Service.Inputs> inputs, String command) {
        mount = Key.<R, List<String>>of(
                        "mount",
                        PATHS,
                        whole -> inputs.apply(whole).mounts(),
                        "The real files and directories that the program can read, relative to the project directory. They are read-only, and keep their"
                                + " absolute paths. The first directory is the working directory. Without a mount, that is /data, the node's disk.")
                .defaultDescription("the project directory, for a command without `files`")
                .examples(".", "[]")
                .exampleSiblings(command);
        environment = Key.<R, Map<String, String>>of(
                        "environment",
                        new EnvironmentForm(),
                        whole -> inputs.apply(whole).environment(),
                        "Environment variables. The program does not inherit yours.")
                .allowEmpty()
                .defaultValue("{}")
                .examples("{PORT: 8080}", "[MODE=safe]")
                .exampleSiblings(command);
        files = Key.<R, Map<String, String>>of(
                        "files",
                        CommandForms.FILES,
                        whole -> inputs.apply(whole).files(),
                        "Files that are in /data before the first boot.")
                .allowEmpty()
                .defaultValue("{}")
                .examples("{app.conf: workers 2}", "{app.conf: workers 4}")
                .exampleSiblings(command);
    }

    Shape<R> addTo(Shape<R> shape) {
        return shape.key(mount).key(environment).key(files).rule(this::check);
    }

    /** Returns the values of a valid mapping. */
    Service.Inputs read(Values values, boolean hasCommand, Scope scope) {
        List<String> mounts = values.find(mount);
        if (mounts == null) {
            mounts = hasCommand && values.get(files).isEmpty() ? defaultMounts(values, scope) : List.of();
        }
        return new Service.Inputs(mounts, values.get(environment), values.get(files));
    }

    private static List<String> defaultMounts(Values values, Scope scope) {
        String directory = scope.known(DIRECTORY).orElse(".");
        if (directory.matches(NODE_DIRECTORIES)) {
            scope.problem(ProblemCode.ODD_OPTIONS, values.mapping(), unmountable(directory));
            return List.of();
        }
        return List.of(".");
    }

    private static String unmountable(String directory) {
        return directory
                + " cannot be mounted, because each node has its own: move your files to a subdirectory, or write 'mount: []'";
    }

    private void check(Values values, Scope scope) {
        for (String path : Objects.requireNonNullElse(values.find(mount), List.<String>of())) {
            String located = locate(path, values.at(mount), scope);
            if (located.matches(NODE_DIRECTORIES)) {
                scope.problem(ProblemCode.UNUSABLE_FILE, values.at(mount), unmountable(located));
            }
        }
        for (String path : Objects.requireNonNullElse(values.find(files), Map.<String, String>of())
                .keySet()) {
            String problem = NativeSystem.problemWithFile(path);
            if (problem != null) {
                scope.problem(ProblemCode.NOT_A_NAME, values.at(files), problem);
            }
        }
    }

    /** Returns the absolute form of a path in the project, and reports it if it does not exist. Without access to files, returns the path itself. */
    static String locate(String path, YamlNode at, Scope scope) {
        FileForm.Source source = scope.known(Facts.FILES).orElse(null);
        try {
            return source == null ? path : source.locate(scope.known(DIRECTORY).orElse(""), path);
        } catch (MeasurementException failed) {
            scope.problem(
                    ProblemCode.UNUSABLE_FILE,
                    at,
                    "cannot use " + Problem.quoted(path) + ": "
                            + (path.contains(":/")
                                    ? "a mount keeps its real path, so write only the part before the colon"
                                    : failed.getMessage()));
            return path;
        }
    }
}
