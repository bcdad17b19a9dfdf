package dev.orrery.scenarios.language.keys;

import dev.orrery.scenarios.WorkloadSpec.Keys;
import dev.orrery.scenarios.language.ProblemCode;
import dev.orrery.scenarios.language.form.Form;
import dev.orrery.scenarios.language.form.Key;
import dev.orrery.scenarios.language.form.Scope;
import dev.orrery.scenarios.language.form.Shape;
import dev.orrery.scenarios.language.form.Values;
import dev.orrery.scenarios.language.keys.FileForm.Loaded;
import dev.orrery.scenarios.samples.KeySample;
import dev.orrery.scenarios.samples.MeasurementException;
import dev.orrery.sim.check.Counted;
import dev.orrery.sim.workload.WorkloadHooks;
import java.io.IOException;

/** Keys that read a workload's keys and their popularity from a file: {@code keys: {file: access.log}}. */
final class KeyFileKeys {
    private static final Key<Values, String> FILE = FileForm.file(
                    "a list of keys, a CSV or TSV table, or an access log, which may be gzipped")
            .examples("keys.txt", "access.log");

    private static final Key<Values, String> FIELD = FileForm.key(
                    "field", FileForm.STRING, "The table column or access log field that contains the key.")
            .defaultDescription("the whole line of a list, the URL of an access log, or the column named key")
            .examples("user", "item")
            .exampleSiblings("file: trace.csv");

    private KeyFileKeys() {}

    /** Returns a form that accepts a key file as well as a mapping of keys. */
    static Form<Keys> orKeyFile(Form<Keys> keys) {
        Shape<Values> reference = Shape.<Values>of(
                        "key file",
                        "Keys read from a file, with the same popularity as in the file. A run has at most "
                                + Counted.of(KeySample.MAX_KEYS, "key")
                                + ". For a larger file it uses the most requested"
                                + " keys and a sample of the others. With a sample, a limit on the load balance cannot pass, and"
                                + " neither can any threshold of a scenario with a cache.",
                        "workload: {name: register, keys: {…}}")
                .key(FILE)
                .key(FIELD)
                .make(values -> values);
        return new FileForm<>(
                keys.expected() + ", or a key file such as {file: access.log}", keys, reference, KeyFileKeys::load);
    }

    private static Loaded<Keys> load(InputFiles files, Values values, Scope scope)
            throws IOException, MeasurementException {
        KeySample sample = files.keys(values.get(FILE), values.find(FIELD));
        for (String warning : sample.warnings()) {
            scope.problem(ProblemCode.PARTIAL_KEY_FILE, values.at(FILE), warning);
        }
        sample.doubts().forEach(doubt -> files.omit(values.get(FILE) + ": " + doubt));
        String numbered = scope.known(Facts.WORKLOAD)
                .filter(workload -> !WorkloadHooks.of(workload).usesKeyNames())
                .map(workload -> "; the workload " + workload.name() + " does not use the names of the keys")
                .orElse("");
        int used = sample.names().size();
        return new Loaded<>(
                Keys.named(sample.names(), sample.requests()),
                Counted.of(sample.requests().stream().mapToLong(Long::longValue).sum(), "request") + " for "
                        + Counted.of(sample.distinct(), "key") + " from " + values.get(FILE) + " ("
                        + sample.description() + ")"
                        + (used < sample.distinct() ? ", reduced to " + Counted.of(used, "key") : "") + numbered);
    }
}
