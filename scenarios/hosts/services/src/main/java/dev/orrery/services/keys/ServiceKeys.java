package dev.orrery.services.keys;

import dev.orrery.scenarios.language.ProblemCode;
import dev.orrery.scenarios.language.YamlNode;
import dev.orrery.scenarios.language.form.Alias;
import dev.orrery.scenarios.language.form.ByKind;
import dev.orrery.scenarios.language.form.Choice;
import dev.orrery.scenarios.language.form.Converted;
import dev.orrery.scenarios.language.form.Entries;
import dev.orrery.scenarios.language.form.Form;
import dev.orrery.scenarios.language.form.Key;
import dev.orrery.scenarios.language.form.ListForm;
import dev.orrery.scenarios.language.form.OneOrList;
import dev.orrery.scenarios.language.form.Scope;
import dev.orrery.scenarios.language.form.Shape;
import dev.orrery.scenarios.language.form.Values;
import dev.orrery.scenarios.language.form.Vocabulary;
import dev.orrery.scenarios.language.keys.CommandForms;
import dev.orrery.scenarios.language.keys.Scalars;
import dev.orrery.sim.service.Service;
import dev.orrery.sim.service.Service.Postgres;
import dev.orrery.sim.service.Service.Ready;
import dev.orrery.sim.service.Service.Restart;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;

/** Keys of a service: {@code api: {command: ./api, replicas: 2, ready: {port: 8080}}}. */
final class ServiceKeys {
    private static final int MAX_REPLICAS = 100;
    private static final String A_COMMAND = "command: ./api";
    private static final String A_TEST = "\ntest: {run: ./test.sh}";
    private static final Form<List<String>> LINES =
            new OneOrList<>(new ListForm<>("a list of lines", Scalars.TEXT, 0, false));

    private static final Form<String> SCRIPT_OR_WORDS = new ByKind<>(
            "a shell command, or a list of words",
            CommandForms.SCRIPT,
            new Converted<>(
                    new ListForm<>("a shell command, or a list of words", Scalars.TEXT, 1, false),
                    ServiceKeys::joined,
                    script -> List.of("sh", "-c", script)),
            command -> CommandForms.SCRIPT);

    private static final Key<Postgres, List<String>> SQL = Key.<Postgres, List<String>>of(
                    "sql",
                    ProgramKeys.PATHS,
                    Postgres::sql,
                    "The scripts that initialize the database. They run once with psql, and each seed starts with a copy of the result.")
            .defaultValue("[]")
            .examples("schema.sql", "[]");
    private static final Key<Postgres, List<String>> SETTINGS = Key.<Postgres, List<String>>of(
                    "settings", LINES, Postgres::settings, "Server settings, each as name=value.")
            .defaultValue("[]")
            .examples("[synchronous_commit=off]", "[max_connections=20]");
    private static final Shape<Postgres> POSTGRES_SHAPE = Shape.<Postgres>of(
                    "postgres",
                    "The installed PostgreSQL on port 5432. The user postgres can connect to the database postgres without a password.",
                    "services: {db: {postgres: {…}}}" + A_TEST)
            .key(SQL)
            .key(SETTINGS)
            .rule((values, scope) -> Objects.requireNonNullElse(values.find(SQL), List.<String>of())
                    .forEach(script -> ProgramKeys.locate(script, values.at(SQL), scope)))
            .make(values -> new Postgres(values.get(SQL), values.get(SETTINGS)));

    private static final Key<Ready, Integer> PORT = Key.<Ready, Integer>of(
                    "port",
                    Scalars.count(1, 65_535),
                    Ready::port,
                    "A TCP port on which the service listens for other nodes.")
            .examples("8080", "3000");
    private static final Key<Ready, String> LOG = Key.<Ready, String>of(
                    "log", Scalars.TEXT, Ready::log, "A string that the service prints after each boot.")
            .examples("listening", "worker started");
    private static final Key<Ready, Integer> EXIT = Key.<Ready, Integer>of(
                    "exit",
                    Scalars.count(0, 0),
                    Ready::exit,
                    "Always 0. The service is a job, such as a migration, and is ready when it has exited successfully.")
            .examples("0", "0");
    private static final Shape<Ready> READY_SHAPE = Shape.<Ready>of(
                    "ready",
                    "The sign that a service is ready.",
                    "services: {api: {" + A_COMMAND + ", ready: {…}}}" + A_TEST)
            .key(PORT)
            .key(LOG)
            .key(EXIT)
            .exactlyOne(List.of(PORT, LOG, EXIT))
            .make(values -> new Ready(values.find(PORT), values.find(LOG), values.find(EXIT)));

    private static final Key<Service, String> COMMAND = Key.<Service, String>of(
                    "command",
                    SCRIPT_OR_WORDS,
                    Service::command,
                    "The command that runs the service in the foreground. {self} stands for the node's name and {address} for its IP address.")
            .examples(".venv/bin/python -m shop", "[node, server.js]");
    private static final Key<Service, Postgres> POSTGRES = Key.<Service, Postgres>of(
                    "postgres", POSTGRES_SHAPE, Service::postgres, "Runs the installed PostgreSQL.")
            .examples("{}", "{sql: schema.sql}");
    private static final Key<Service, List<String>> REDIS = Key.<Service, List<String>>of(
                    "redis",
                    LINES,
                    Service::redis,
                    "Runs the installed Redis on port 6379, with these lines in redis.conf.")
            .examples("[]", "[appendonly yes, appendfsync always]");
    private static final ProgramKeys<Service> INPUTS = new ProgramKeys<>(Service::inputs, A_COMMAND);
    private static final Key<Service, String> PREPARE = Key.<Service, String>of(
                    "prepare",
                    SCRIPT_OR_WORDS,
                    Service::prepare,
                    "A command that creates the initial files in /data. It runs once for all seeds, and cannot reach other services.")
            .defaultDescription("none")
            .examples("./api init /data", "cp seed.db /data")
            .exampleSiblings(A_COMMAND);
    private static final Key<Service, Integer> REPLICAS = Key.<Service, Integer>of(
                    "replicas",
                    Scalars.count(1, MAX_REPLICAS),
                    Service::replicas,
                    "The number of nodes. Several replicas of api are named api-1, api-2 and so on. The host name api resolves to all of them, and faults can target the role api.")
            .defaultValue("1")
            .examples("1", "2")
            .exampleSiblings(A_COMMAND);
    private static final Key<Service, Ready> READY = Key.<Service, Ready>of(
                    "ready",
                    READY_SHAPE,
                    Service::ready,
                    "The sign that the service is ready. The test and the faults start when all services are ready.")
            .defaultDescription("a database accepts connections, or a command has run for 1s")
            .examples("{port: 8080}", "{log: listening}")
            .exampleSiblings(A_COMMAND);
    private static final Key<Service, List<String>> DEPENDS_ON = Key.<Service, List<String>>of(
                    "depends_on",
                    new OneOrList<>(new ListForm<>("a list of services", Scalars.NAME, 0, true)),
                    Service::dependsOn,
                    "The services that must be ready before this service first starts.")
            .defaultDescription("for a command, all `postgres` and `redis` services")
            .examples("[cache]", "[]")
            .exampleSiblings(A_COMMAND);
    private static final Key<Service, Restart> RESTART = Key.<Service, Restart>of(
                    "restart",
                    new Choice<Restart>("restart policy")
                            .word("after-faults", Restart.AFTER_FAULTS, "The service may crash if a fault explains it.")
                            .word("no", Restart.NO, "Every crash fails the run.")
                            .word("on-failure", Restart.ON_FAILURE, "The service exits with an error by design.")
                            .word("always", Restart.ALWAYS, "The service exits with any status by design."),
                    Service::restart,
                    "The exits that are acceptable. The service restarts 1s after such an exit. A crash loop that outlasts the faults always fails.")
            .defaultValue("after-faults")
            .examples("no", "on-failure")
            .exampleSiblings(A_COMMAND);

    private static final Key<Service, Map<String, List<String>>> ROLES = Key.<Service, Map<String, List<String>>>of(
                    "roles",
                    new Entries<>(
                            "a mapping from roles to printed strings",
                            new Vocabulary("role", ProblemCode.NOT_A_NAME, scope -> Optional.empty()),
                            LINES),
                    Service::roles,
                    "A node takes a role when it prints a line that contains the role's string, or any of a list. The longest matching string decides.")
            .whenOmitted(Map.of(), "none")
            .examples("{leader: elected, follower: stepped down}", "{leader: LEADING, follower: [FOLLOWING, LOOKING]}")
            .exampleSiblings(A_COMMAND);

    static final Shape<Service> SHAPE = INPUTS.addTo(Shape.<Service>of(
                            "service",
                            "A program that runs on one or more nodes. Its name is its host name.",
                            "services: {cache: {redis: []}, api: {…}}" + A_TEST)
                    .key(COMMAND)
                    .key(POSTGRES)
                    .key(REDIS))
            .key(PREPARE)
            .key(REPLICAS)
            .key(READY)
            .key(DEPENDS_ON)
            .key(RESTART)
            .key(ROLES)
            .alias(Alias.of("depends-on", DEPENDS_ON.name()))
            .alias(Alias.of("scale", REPLICAS.name()))
            .exactlyOne(List.of(COMMAND, POSTGRES, REDIS))
            .rule(ServiceKeys::checkReplicas)
            .rule(ServiceKeys::checkRoles)
            .make((values, scope) -> new Service(
                    values.find(COMMAND),
                    values.find(POSTGRES),
                    values.find(REDIS),
                    INPUTS.read(values, values.has(COMMAND), scope),
                    values.find(PREPARE),
                    values.get(REPLICAS),
                    values.find(READY),
                    values.find(DEPENDS_ON),
                    values.get(RESTART),
                    values.get(ROLES)));

    private ServiceKeys() {}

    private static String joined(List<String> words) {
        return words.stream()
                .map(word -> word.matches("[\\w./+:,@%-]+") ? word : "'" + word.replace("'", "'\\''") + "'")
                .collect(Collectors.joining(" "));
    }

    private static void checkReplicas(Values values, Scope scope) {
        if (values.has(POSTGRES) && Objects.requireNonNullElse(values.find(REPLICAS), 1) > 1) {
            scope.problem(
                    ProblemCode.ODD_OPTIONS,
                    values.at(REPLICAS),
                    "these are independent databases: for a standby, add a service whose command runs pg_basebackup");
        }
    }

    private static void checkRoles(Values values, Scope scope) {
        Map<String, List<String>> roles = values.find(ROLES);
        if (roles == null || roles.isEmpty() || !(values.at(ROLES) instanceof YamlNode.Mapping places)) {
            return;
        }
        places.entries().forEach(entry -> Scalars.NAME.read(entry.key(), scope));
        List<String> strings = roles.values().stream().flatMap(List::stream).toList();
        if (strings.stream().filter(string -> !string.isBlank()).distinct().count() < strings.size()) {
            scope.problem(ProblemCode.GIVEN_TWICE, places, "give each role its own string, which must not be empty");
        }
    }
}
