package dev.orrery.play.engine;

import dev.orrery.algorithms.hashing.Arc;
import dev.orrery.algorithms.hashing.Member;
import dev.orrery.algorithms.hashing.Members;
import dev.orrery.algorithms.hashing.Modulo;
import dev.orrery.algorithms.hashing.Placement;
import dev.orrery.algorithms.hashing.Ring;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** The servers of keys, for figures about hashing. See {@link PlayEngine#place}. */
final class KeyPlaces {
    private KeyPlaces() {}

    static String text(String[] servers, int vnodes, int replicas, String[] keys) {
        Members members = Members.named(servers);
        Placement placement = vnodes == 0 ? Modulo.of(members) : Ring.of(members, vnodes);
        StringBuilder text = new StringBuilder();
        for (String key : keys) {
            append(text, placement, placement.hash(key.getBytes(StandardCharsets.UTF_8)), replicas);
        }
        if (placement instanceof Ring ring) {
            for (Arc arc : ring.arcs()) {
                append(text, ring, arc.to(), replicas);
            }
        }
        return text.toString();
    }

    private static void append(StringBuilder text, Placement placement, long hash, int replicas) {
        List<Member> owners =
                placement instanceof Ring ring ? ring.replicas(hash, replicas) : List.of(placement.owner(hash));
        text.append(hash);
        owners.forEach(owner -> text.append(' ').append(owner.name()));
        text.append('\n');
    }
}
