package dev.orrery.play.build;

import java.util.Collection;
import java.util.Set;
import org.teavm.extension.spi.resources.ResourcesPolicy;

/** The resources that the compiled program keeps: its version, the profiles, and the names of the bundled scenarios. */
public final class EngineResources implements ResourcesPolicy {
    private static final String VERSION = "dev/orrery/scenarios/version/";
    private static final String PROFILES = "dev/orrery/scenarios/language/keys/";
    private static final String LIBRARY = "dev/orrery/scenarios/library/";

    private static final Set<String> NAMES = Set.of(
            VERSION + "version.properties",
            VERSION + "commit.properties",
            LIBRARY + "index.txt",
            PROFILES + "products.yaml",
            PROFILES + "places.yaml",
            PROFILES + "disks.yaml");

    static boolean keeps(String name) {
        return NAMES.contains(name);
    }

    @Override
    public String[] supplyResources(Collection<? extends String> available) {
        return NAMES.stream().sorted().toArray(String[]::new);
    }
}
