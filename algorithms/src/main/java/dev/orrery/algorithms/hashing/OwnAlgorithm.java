package dev.orrery.algorithms.hashing;

import dev.orrery.algorithms.Plugins;
import dev.orrery.sim.BrokenInvariant;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.ServiceLoader;
import java.util.stream.Stream;

/** A user's algorithm. Its placements are tried first, so that a mistake in them is not reported as an error in Orrery. */
record OwnAlgorithm(PlacementProvider provider) implements NamedAlgorithm {
    static final List<OwnAlgorithm> ALL = Plugins.byName(
                    ServiceLoader.load(PlacementProvider.class),
                    PlacementProvider::name,
                    Stream.of(Algorithm.values()).map(Algorithm::toString).toList())
            .values()
            .stream()
            .map(OwnAlgorithm::new)
            .toList();

    private static final int PROBES = 256;

    @Override
    public String description() {
        return provider.description();
    }

    @Override
    public Placement place(Members members) {
        try {
            Placement placement = provider.place(members);
            for (int key = 0; key < PROBES; key++) {
                byte[] bytes = Integer.toString(key).getBytes(StandardCharsets.UTF_8);
                long hash = placement.hash(bytes);
                int owner = placement.locate(hash);
                if (owner != placement.locate(placement.hash(bytes.clone()))) {
                    throw new IllegalArgumentException(
                            this
                                    + " gave one key two owners: hash and locate must depend only on the key's bytes and the members");
                }
                if (owner < 0 || owner >= members.size()) {
                    throw new IllegalArgumentException(this + " returned " + owner + " from locate(" + hash
                            + "), but a member's index must be from 0 to " + (members.size() - 1));
                }
            }
            Members next = Members.of(members.epoch() + 1, members.given());
            if (!placement.with(next).members().equals(next)
                    || !placement.members().equals(members)) {
                throw new IllegalArgumentException(
                        this + " must return a new placement of the given members from with(next)");
            }
            return placement;
        } catch (IllegalArgumentException unsupported) {
            throw unsupported;
        } catch (RuntimeException | LinkageError thrown) {
            throw new IllegalArgumentException(this + " threw " + BrokenInvariant.describe(thrown), thrown);
        }
    }

    @Override
    public String toString() {
        return provider.name();
    }
}
