package dev.orrery.scenarios.language.keys;

import dev.orrery.scenarios.StudySpec;
import dev.orrery.scenarios.language.ProblemCode;
import dev.orrery.scenarios.language.form.Key;
import dev.orrery.scenarios.language.form.Scope;
import dev.orrery.scenarios.language.form.Shape;
import dev.orrery.scenarios.language.form.Values;
import dev.orrery.scenarios.study.StudyProvider;
import dev.orrery.sim.random.Seed;
import dev.orrery.sim.system.Options;
import java.util.Map;
import java.util.Optional;

/** Keys of a study. The first of them distinguishes a study from a scenario. */
final class StudyKeys {
    /** The key that marks a file as a study. */
    static final String STUDY = "study";

    private static final Key<StudySpec, String> PROVIDER = Key.<StudySpec, String>of(
                    STUDY,
                    Vocabularies.STUDY,
                    study -> study.provider().name(),
                    "The name of the study. `orrery list studies` lists the available studies.")
            .required()
            .examples("election-time", "election-time")
            .provides((name, scope) ->
                    scope.provide(Facts.STUDY, Catalog.onClassPath().study(name)));

    private static final Key<StudySpec, String> NAME = Key.<StudySpec, String>of(
                    "name", Scalars.NAME, StudySpec::name, "The name used in results and for the output directory.")
            .required()
            .examples("raft-election-time", "my-first-study");

    private static final Key<StudySpec, String> DESCRIPTION = Key.<StudySpec, String>of(
                    "description",
                    Scalars.TEXT,
                    StudySpec::description,
                    "The purpose of the study, in a sentence or two.")
            .whenOmitted("", "none")
            .examples("How long elections take.", "\"Elections: how long they take.\"");

    private static final Key<StudySpec, Seed> SEED = Key.<StudySpec, Seed>of(
                    "seed",
                    Scalars.SEED,
                    study -> study.seed().orElse(null),
                    "The seed of the study. A seed on the command line overrides it.")
            .defaultDescription("chosen at random for each run, and printed")
            .examples("42", "0x2B");

    private static final Key<StudySpec, Map<String, String>> OPTIONS = Key.<StudySpec, Map<String, String>>of(
                    "options",
                    new OptionsForm(STUDY, scope -> scope.known(Facts.STUDY).map(StudyProvider::options)),
                    study -> SystemKeys.chosen(study.provider().options(), study.options()),
                    "The options of the study. `orrery list studies -v` shows them with their defaults.")
            .defaultValue("{}")
            .examples("{trials: 100}", "{trials: 200}");

    /** The form of the file. */
    static final Shape<StudySpec> SHAPE = Shape.<StudySpec>of(
                    STUDY, "A study is an experiment, often with many runs, that produces tables and charts.", "…")
            .key(PROVIDER)
            .key(NAME)
            .key(DESCRIPTION)
            .key(SEED)
            .key(OPTIONS)
            .rule(StudyKeys::checkOptions)
            .condition(() -> OptionsForm.conditions(STUDY, Catalog.onClassPath().studies(), StudyProvider::options))
            .make(values -> {
                StudyProvider provider = Catalog.onClassPath().study(values.get(PROVIDER));
                return new StudySpec(
                        values.get(NAME),
                        values.get(DESCRIPTION).strip(),
                        provider,
                        Options.of(provider.options(), values.get(OPTIONS)),
                        Optional.ofNullable(values.find(SEED)));
            });

    private StudyKeys() {}

    private static void checkOptions(Values values, Scope scope) {
        String name = values.find(PROVIDER);
        Map<String, String> chosen = values.find(OPTIONS);
        if (name == null || chosen == null) {
            return;
        }
        StudyProvider provider = Catalog.onClassPath().study(name);
        String objection = provider.validate(Options.of(provider.options(), chosen));
        if (objection != null) {
            scope.problem(ProblemCode.WRONG_OPTION, OptionsForm.place(values.at(OPTIONS), objection), objection);
        }
    }
}
