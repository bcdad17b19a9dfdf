package dev.orrery.scenarios.regression;

import dev.orrery.reports.document.Codec;
import dev.orrery.reports.document.JsonText;
import dev.orrery.reports.log.Endpoints;
import dev.orrery.scenarios.Secrets;
import dev.orrery.scenarios.output.Draft;
import dev.orrery.scenarios.output.FolderException;
import dev.orrery.scenarios.output.OutputFile;
import dev.orrery.scenarios.output.OutputKind;
import dev.orrery.scenarios.output.RunFolder;
import dev.orrery.scenarios.shrink.RunSize;
import dev.orrery.scenarios.shrink.ShrinkResult;
import dev.orrery.scenarios.shrink.Shrinker;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;

/** The result of shrinking a run of the named scenario, with the file in which to save it. */
public record ShrunkCase(String scenario, ShrinkResult shrunk, Path file) {
    /**
     * Saves the case, unless the file has a smaller one.
     *
     * @param inRun whether the file is in a run directory, which also gets the {@link #json} document
     * @return whether the case was saved
     */
    public boolean save(boolean inRun) throws FolderException {
        if (holdsSmallerCase()) {
            return false;
        }
        if (inRun) {
            try (Draft draft = Draft.begin(file.resolveSibling(""), OutputKind.CASE)) {
                draft.write(RunFolder.SHRUNK, SavedCase.text(shrunk));
                draft.write(RunFolder.SHRINKING, json());
                draft.commit();
            }
        } else {
            OutputFile.write(file, OutputKind.CASE, SavedCase.text(shrunk, file));
        }
        return true;
    }

    /** Returns whether a search that was cut short would replace a smaller case of the same failure. */
    private boolean holdsSmallerCase() {
        if (shrunk.atFixedPoint() || !Files.isRegularFile(file)) {
            return false;
        }
        try {
            SavedCase earlier = Corpus.read(file);
            return earlier.subject() != null
                    && Shrinker.size(earlier.subject(), earlier.seed(), shrunk.signature())
                            .filter(size -> size.decisions() < shrunk.after().decisions())
                            .isPresent();
        } catch (InvalidCaseException | IOException unreadable) {
            return false;
        }
    }

    /** Returns the result as a JSON document. */
    public String json() {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("format", "orrery-shrunk");
        json.put("v", 2);
        json.put("scenario", scenario);
        json.put("seed", shrunk.seed().toString());
        json.put("check", shrunk.signature().check());
        json.put("signature", shrunk.signature().shape());
        json.put("before", json(shrunk.before()));
        json.put("after", json(shrunk.after()));
        json.put("runs", shrunk.runs());
        json.put("atFixedPoint", shrunk.atFixedPoint());
        json.put(
                "steps",
                shrunk.steps().stream()
                        .map(step -> JsonText.object("dimension", step.dimension(), "runs", step.runs()))
                        .toList());
        json.put("digest", Codec.hexadecimal(shrunk.run().result().extent().digest()));
        json.put("file", file.toString());
        String yaml = shrunk.subject().text();
        boolean mayHaveSecrets = yaml.contains("environment")
                || Secrets.PASSWORD.matcher(yaml).find()
                || !Endpoints.hideValue(yaml).equals(yaml);
        json.put("yaml", mayHaveSecrets ? "" : yaml);
        return JsonText.line(json);
    }

    private static Map<String, Object> json(RunSize size) {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("virtualNanos", size.durationNanos());
        json.put("events", size.events());
        json.put("servers", size.servers());
        json.put("clients", size.clients());
        json.put("operations", size.operations());
        json.put("keys", size.keys());
        json.put("faults", size.faults());
        json.put("faultNanos", size.faultNanos());
        json.put("messagesByChance", size.randomDeliveries());
        json.put("messagesNamed", size.explicitDeliveries());
        json.put("options", size.options());
        json.put("decisions", size.decisions());
        return json;
    }
}
