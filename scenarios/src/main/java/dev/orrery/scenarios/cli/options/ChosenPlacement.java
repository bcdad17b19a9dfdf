package dev.orrery.scenarios.cli.options;

import dev.orrery.algorithms.hashing.Algorithm;
import dev.orrery.algorithms.hashing.Placement;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The placement that {@link PlacementOptions} and the node files select.
 *
 * @param description the algorithm and its settings, such as {@code nginx (hash consistent)}
 * @param then the placement for the nodes of {@code --then}, which may use another hash function
 * @param notes what was detected in the node files
 * @param warnings reasons why the result may not be what the user meant
 * @param keyField what the configuration hashes, as a field of an access log: {@code url}, {@code path}, {@code decoded-path},
 *     {@code client}, {@code referer}, {@code user-agent} or {@code user}. For any other key, this is the expression from the
 *     configuration. It is null if the configuration does not say.
 */
public record ChosenPlacement(
        Algorithm algorithm,
        String description,
        Placement placement,
        @Nullable Placement then,
        List<String> notes,
        List<String> warnings,
        @Nullable String keyField) {

    /** Copies the lists. */
    public ChosenPlacement {
        notes = List.copyOf(notes);
        warnings = List.copyOf(warnings);
    }
}
