package dev.orrery.sim.network;

import dev.orrery.sim.node.Message;
import dev.orrery.sim.node.SelfDescribingMessage;
import dev.orrery.sim.random.Mix;
import java.util.Arrays;

/**
 * The kinds of messages sent so far. A kind is a class, which users know by its simple name, or the kind that an {@link SelfDescribingMessage} chooses. There
 * are few kinds, so a linear search is faster than hashing, and it needs no identity hash code.
 */
final class MessageKinds {
    private Kind[] kinds = {};

    Kind of(Message message) {
        Class<?> type = message.getClass();
        for (Kind kind : kinds) {
            if (kind.type == type) {
                return kind.chosen ? named(message) : kind;
            }
        }
        return named(message);
    }

    private Kind named(Message message) {
        Class<?> type = message.getClass();
        String name = SelfDescribingMessage.kindOf(message);
        for (Kind kind : kinds) {
            if (kind.type == type && kind.name.equals(name)) {
                return kind;
            }
        }
        Kind kind = new Kind(type, message instanceof SelfDescribingMessage, name, kinds.length, Mix.hash(name));
        kinds = Arrays.copyOf(kinds, kinds.length + 1);
        kinds[kind.number] = kind;
        return kind;
    }

    int count() {
        return kinds.length;
    }

    /** Returns the name of the kind with a number. */
    String name(int number) {
        return kinds[number].name;
    }

    /**
     * A kind of message.
     *
     * @param chosen whether messages of this class choose their kind
     * @param number position in order of first use. It changes when a scenario gains a kind, so it only serves as an index
     * @param hash hash of its name. It never changes, so random keys are made from it
     */
    record Kind(Class<?> type, boolean chosen, String name, int number, long hash) {}
}
