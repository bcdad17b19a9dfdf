package dev.orrery.reports.page;

import dev.orrery.reports.document.Codec;
import dev.orrery.reports.text.Format;
import dev.orrery.reports.text.Markup;
import dev.orrery.scenarios.language.Overrides;
import dev.orrery.scenarios.output.SavedRun;
import dev.orrery.scenarios.result.RunResult;

/** Footer with everything that determines the run: scenario, seed, options and versions. */
final class OriginSection {
    private OriginSection() {}

    static void write(PageFrame frame, SavedRun run) {
        RunResult result = run.result();
        Markup page = frame.folded("origin", "Provenance").open("dl");
        entry(page, "seed", result.source().seed().toString());
        entry(page, "digest", Codec.hexadecimal(result.extent().digest()));
        entry(
                page,
                "scenario",
                result.source().scenario()
                        + (result.source().sha256().isEmpty()
                                ? ""
                                : ", SHA-256 " + result.source().sha256()));
        result.source().overrides().forEach(value -> entry(page, "set", Overrides.shown(value)));
        entry(page, "steps", Format.count(result.extent().events()));
        entry(page, "system", result.system().name());
        result.system().options().forEach((name, value) -> entry(page, name, value));
        entry(page, "orrery", result.source().version());
        entry(page, "result", String.valueOf(result.versions().result()));
        entry(page, "trace", String.valueOf(result.versions().trace()));
        entry(page, "java", result.versions().java());
        entry(page, "os", result.versions().os());
        result.versions().binaries().forEach(binary -> entry(page, binary.path(), binary.describe()));
        page.close();
        Section.note(
                page, "The same scenario, seed and version give the same run, event by event, and the same digest.");
    }

    private static void entry(Markup page, String name, String value) {
        page.open("div").element("dt", name).element("dd", value).close().line();
    }
}
