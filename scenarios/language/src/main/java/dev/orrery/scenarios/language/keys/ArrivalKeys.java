package dev.orrery.scenarios.language.keys;

import dev.orrery.reports.document.JsonText;
import dev.orrery.scenarios.WorkloadSpec;
import dev.orrery.scenarios.language.ProblemCode;
import dev.orrery.scenarios.language.YamlNode;
import dev.orrery.scenarios.language.form.Form;
import dev.orrery.scenarios.language.form.Key;
import dev.orrery.scenarios.language.form.ListForm;
import dev.orrery.scenarios.language.form.Scope;
import dev.orrery.scenarios.language.form.Shape;
import dev.orrery.scenarios.language.form.TextForm;
import dev.orrery.scenarios.language.form.Values;
import dev.orrery.scenarios.samples.ArrivalSample;
import dev.orrery.scenarios.samples.MeasurementException;
import dev.orrery.sim.check.Counted;
import dev.orrery.sim.time.Durations;
import dev.orrery.sim.workload.TimedRequest;
import dev.orrery.sim.workload.shared.Requests;
import java.io.IOException;
import java.util.List;

/** Keys for requests that arrive at the times of a log: {@code arrivals: {file: access.log}}. */
final class ArrivalKeys {
    private static final Form<List<TimedRequest>> LIST = new ListForm<>(
            "a list of requests",
            new TextForm<>(
                    "a time, a service time or -, and a key, such as '7ms 94ms /cart'",
                    ProblemCode.WRONG_KIND,
                    TimedRequest::parse,
                    TimedRequest::toString,
                    JsonText.object("type", "string")),
            1,
            false);

    private static final Key<Values, String> FILE = FileForm.file(
                    "a request log that `orrery report` can read, or a CSV file with the columns at_ms, work_ms and key")
            .examples("arrivals.csv", "access.log");

    private static final Key<Values, String> FIELD = FileForm.key(
                    "field", FileForm.STRING, "The field that contains the key, such as path or client.")
            .defaultDescription("the column named key, or the URL with its query")
            .examples("url", "client")
            .exampleSiblings("file: access.log");

    private static final Key<Values, String> POOL = FileForm.key(
                    "pool", FileForm.STRING, "The backend or upstream whose requests are replayed.")
            .defaultDescription("the log must have at most one")
            .examples("shop", "search")
            .exampleSiblings("file: pools.csv");

    private static final Key<Values, String> FORMAT = FileForm.key(
                    "format",
                    FileForm.STRING,
                    "An nginx or Apache format string, or the names of fields, as for --log-format.")
            .defaultDescription("the format is detected")
            .examples("start=at_ms", "start=work_ms")
            .exampleSiblings("file: arrivals.csv");

    private static final Shape<Values> LOG = Shape.<Values>of(
                    "arrival log",
                    "Requests read from a log, with the first request at time 0. A run replays at most the first "
                            + Counted.of(ArrivalSample.MAX_REQUESTS, "request")
                            + ", and cannot pass if it outlasts them. It also cannot pass if over 1% of the lines are unreadable.",
                    "system: {name: load-balancer, options: {policy: hash}}\nworkload: {name: requests, arrivals: {…}}")
            .key(FILE)
            .key(FIELD)
            .key(POOL)
            .key(FORMAT)
            .make(values -> values);

    static final Key<WorkloadSpec, List<TimedRequest>> ARRIVALS = Key.<WorkloadSpec, List<TimedRequest>>of(
                    "arrivals",
                    new FileForm<>(
                            "a list of requests, or a log such as {file: access.log}", LIST, LOG, ArrivalKeys::load),
                    workload -> workload.provider() instanceof Requests requests && requests.setsOwnPace()
                            ? requests.arrivals()
                            : null,
                    "For the requests workload: the requests to replay, instead of a rate and keys. Each has its arrival time, its"
                            + " service time (- for cpu.service-time), and its key. A log file is stored in this form. In front of caches, the service"
                            + " time can be HIT|MISS|ENTRY|SIZE: the times of a hit and of a miss, the number of the cache entry, and its size in the unit of"
                            + " cache-size, or 0 if it is never cached.")
            .defaultDescription("requests are generated")
            .examples("[7ms 94ms /cart, 22ms - /home]", "{file: access.log}")
            .exampleFrame("system: load-balancer\nworkload: {name: requests, …}");

    private ArrivalKeys() {}

    private static FileForm.Loaded<List<TimedRequest>> load(InputFiles files, Values values, Scope scope)
            throws IOException, MeasurementException {
        ArrivalSample sample =
                files.arrivals(values.get(FILE), values.find(FORMAT), values.find(FIELD), values.find(POOL));
        sample.warnings()
                .forEach(warning -> scope.problem(
                        ProblemCode.PARTIAL_KEY_FILE, values.at(FILE), InputFiles.inScenarioTerms(warning)));
        sample.doubts().forEach(doubt -> files.omit(values.get(FILE) + ": " + InputFiles.inScenarioTerms(doubt)));
        long last = sample.requests().get(sample.requests().size() - 1).at();
        if (sample.isCut() && last < scope.known(Facts.END).orElse(Long.MAX_VALUE)) {
            files.omit("the requests of the log after " + Durations.brief(last)
                    + " do not fit into a scenario: use a shorter log");
        }
        return new FileForm.Loaded<>(
                sample.requests(),
                Counted.of(sample.requests().size(), "request") + " from " + values.get(FILE) + " ("
                        + sample.description() + ")");
    }

    static void check(Values values, Scope scope) {
        List<TimedRequest> arrivals = values.find(ARRIVALS);
        if (arrivals == null) {
            return;
        }
        if (scope.known(Facts.WORKLOAD)
                .filter(workload -> !(workload instanceof Requests))
                .isPresent()) {
            scope.problem(
                    ProblemCode.NEEDS_ANOTHER_KEY,
                    values.keyAt(ARRIVALS),
                    "only the requests workload replays 'arrivals': to use the keys of a log, write 'keys: {file: …}'");
            return;
        }
        for (Key<WorkloadSpec, ?> key : List.of(
                LoadKeys.RATE,
                LoadKeys.THINK,
                LoadKeys.STAGES,
                LoadKeys.ARRIVAL,
                LoadKeys.DISPATCH,
                WorkloadKeys.KEYS_KEY)) {
            if (values.has(key)) {
                scope.problem(
                        ProblemCode.EXCLUDE_EACH_OTHER,
                        values.keyAt(key),
                        "'arrivals' gives the time and the key of each request: remove '" + key + "'");
            }
        }
        checkTimes(arrivals, values.at(ARRIVALS), scope);
    }

    private static void checkTimes(List<TimedRequest> arrivals, YamlNode place, Scope scope) {
        for (int i = 1; i < arrivals.size(); i++) {
            if (arrivals.get(i).at() < arrivals.get(i - 1).at()) {
                scope.problem(
                        ProblemCode.WRONG_KIND,
                        place instanceof YamlNode.Sequence list ? list.items().get(i) : place,
                        "this request arrives before the previous request: sort 'arrivals' by time");
                return;
            }
        }
        long end = scope.known(Facts.END).orElse(Long.MAX_VALUE);
        long late = arrivals.stream().filter(request -> request.at() >= end).count();
        if (late > 0) {
            scope.problem(
                    ProblemCode.NEVER_BEGINS,
                    place,
                    "the run ends at " + Durations.format(end) + " and omits " + Counted.of(late, "request")
                            + ": set 'duration' to more than "
                            + Durations.format(arrivals.get(arrivals.size() - 1).at()));
        }
    }
}
