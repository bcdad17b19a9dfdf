package dev.orrery.scenarios.language.keys;

import dev.orrery.scenarios.WorkloadSpec;
import dev.orrery.scenarios.language.ProblemCode;
import dev.orrery.scenarios.language.YamlNode;
import dev.orrery.scenarios.language.form.Definitions;
import dev.orrery.scenarios.language.form.Form;
import dev.orrery.scenarios.language.form.Key;
import dev.orrery.scenarios.language.form.ListForm;
import dev.orrery.scenarios.language.form.Scope;
import dev.orrery.scenarios.language.form.TextForm;
import dev.orrery.scenarios.language.form.Values;
import dev.orrery.sim.check.Counted;
import dev.orrery.sim.time.Durations;
import dev.orrery.sim.workload.TimedRequest;
import dev.orrery.sim.workload.shared.Requests;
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
                    Definitions.object("type", "string")),
            1,
            false);

    static final Key<WorkloadSpec, List<TimedRequest>> ARRIVALS = Key.<WorkloadSpec, List<TimedRequest>>of(
                    "arrivals",
                    LIST,
                    workload -> workload.provider() instanceof Requests requests && requests.setsOwnPace()
                            ? requests.arrivals()
                            : null,
                    "For the requests workload: the requests to replay, instead of a rate and keys. Each has its arrival time, its"
                            + " service time (- for cpu.service-time), and its key. A log file is stored in this form.")
            .defaultDescription("requests are generated")
            .examples("[7ms 94ms /cart, 22ms - /home]", "[1s - /cart]")
            .exampleFrame("system: load-balancer\nworkload: {name: requests, …}");

    private ArrivalKeys() {}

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
