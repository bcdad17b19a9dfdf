package dev.orrery.scenarios.compare;

import dev.orrery.reports.document.Codec;
import dev.orrery.reports.document.Document;
import dev.orrery.scenarios.compare.VariantCurves.Sums;
import dev.orrery.scenarios.output.Fingerprint;
import dev.orrery.scenarios.result.Verdict;
import dev.orrery.scenarios.seeds.Ending;
import dev.orrery.scenarios.seeds.ResultSize;
import dev.orrery.scenarios.seeds.SeedRange;
import dev.orrery.scenarios.version.Version;
import dev.orrery.sim.request.RequestLedger;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The results of a comparison so far. As JSON, they are the file from which an interrupted comparison is resumed. A resumed comparison has the
 * same result as an uninterrupted one.
 */
public final class ComparisonState {
    private static final Document<Saved> DOCUMENT = new Document<>(
            "orrery-comparison-part",
            2,
            keys -> new Saved(
                    keys.key("version", Saved::version, Codec.TEXT.as(text -> text, ComparisonState::current)),
                    keys.key("seeds", Saved::seeds, Codec.TEXT),
                    keys.key("inputs", Saved::inputs, Codec.map(Codec.object(Fingerprint::keys))),
                    keys.key("curves", Saved::curves, Codec.list(Sums.CODEC)),
                    keys.key("runs", Saved::runs, Codec.map(Codec.list(RunFigures.CODEC)))));

    private final List<Variant> variants;
    private final SeedRange seeds;
    private final Map<String, Fingerprint> inputs = new LinkedHashMap<>();
    private final List<VariantCurves> curves;
    /** By place of a seed in its range, the figures of all variants. */
    private final SortedMap<Long, List<RunFigures>> figures = new TreeMap<>();

    /**
     * Creates the state before the first run.
     *
     * @param variants the baseline first
     */
    public ComparisonState(List<Variant> variants, SeedRange seeds) {
        this.variants = variants;
        this.seeds = seeds;
        variants.forEach(variant -> inputs.put(variant.name(), Fingerprint.of(variant.subject())));
        curves = variants.stream()
                .map(variant -> variant.subject().scenario())
                .map(scenario -> new VariantCurves(scenario.fixedWarmUp(), scenario.duration()))
                .toList();
    }

    List<Variant> variants() {
        return variants;
    }

    SeedRange seeds() {
        return seeds;
    }

    synchronized long done() {
        return figures.size();
    }

    synchronized ResultSize size() {
        return new ResultSize(
                done(), figures.values().stream().flatMap(List::stream).anyMatch(run -> run.verdict() == Verdict.FAIL));
    }

    synchronized boolean has(long place) {
        return figures.containsKey(place);
    }

    /**
     * Adds the runs of one seed.
     *
     * @param ledgers the ledger of each variant; null if its run failed with an exception
     */
    synchronized void add(long place, List<RunFigures> found, List<@Nullable RequestLedger> ledgers) {
        figures.put(place, found);
        for (int i = 0; i < ledgers.size(); i++) {
            RequestLedger ledger = ledgers.get(i);
            if (ledger != null) {
                curves.get(i).add(ledger);
            }
        }
    }

    /** Returns the differences that these runs show. */
    synchronized Comparison compare(Ending ending) {
        return new Comparison(variants, seeds, ending, figures, curves);
    }

    /**
     * The document of a state.
     *
     * @param inputs the fingerprint of each scenario by the name of its variant
     * @param runs the figures of all variants by the place of a seed
     */
    private record Saved(
            String version,
            String seeds,
            Map<String, Fingerprint> inputs,
            List<Sums> curves,
            Map<String, List<RunFigures>> runs) {}

    /** Returns the state as JSON. */
    public synchronized String text() {
        Map<String, List<RunFigures>> runs = new LinkedHashMap<>();
        figures.forEach((place, found) -> runs.put(place.toString(), found));
        return DOCUMENT.text(new Saved(
                Version.current().stamp(),
                seeds.toString(),
                inputs,
                curves.stream().map(VariantCurves::sums).toList(),
                runs));
    }

    /**
     * Returns the state in a file.
     *
     * @param begun the same comparison before its first run
     * @throws IllegalArgumentException if the text is not the state of this comparison; the message says why
     */
    public static ComparisonState read(String text, ComparisonState begun) {
        Saved saved = DOCUMENT.read(text);
        require("seeds", saved.seeds(), begun.seeds.toString());
        require("variants", List.copyOf(saved.inputs().keySet()), List.copyOf(begun.inputs.keySet()));
        begun.inputs.forEach((name, now) -> {
            List<String> changes = saved.inputs().getOrDefault(name, now).changes(now);
            if (!changes.isEmpty()) {
                throw new IllegalArgumentException(String.join(", ", changes) + "; to start again, omit --resume");
            }
        });
        ComparisonState state = new ComparisonState(begun.variants, begun.seeds);
        for (int i = 0; i < state.curves.size(); i++) {
            state.curves.get(i).add(saved.curves().get(i));
        }
        saved.runs().forEach((place, found) -> state.figures.put(Long.valueOf(place), found));
        return state;
    }

    /** Rejects another version before its runs are read, because it may have other metrics. */
    private static String current(String version) {
        require("version", version, Version.current().stamp());
        return version;
    }

    private static void require(String key, Object there, Object now) {
        if (!there.equals(now)) {
            throw new IllegalArgumentException("'" + key + "' was " + there + " before, but is " + now + " now");
        }
    }
}
