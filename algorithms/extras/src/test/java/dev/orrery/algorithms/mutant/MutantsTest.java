package dev.orrery.algorithms.mutant;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.algorithms.dynamo.DynamoMutants;
import dev.orrery.algorithms.paxos.PaxosMutants;
import dev.orrery.algorithms.paxos.PaxosRules;
import dev.orrery.algorithms.raft.BugHooks;
import dev.orrery.algorithms.raft.RaftRules;
import dev.orrery.algorithms.raft.mutant.RaftMutants;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class MutantsTest {
    private static final List<Mutants<?>> FAMILIES = List.of(RaftMutants.ALL, PaxosMutants.ALL, DynamoMutants.ALL);

    @Test
    void noMutantYieldsTheCorrectRules() {
        assertSame(RaftRules.class, RaftMutants.ALL.rules(Mutants.NONE).getClass());
        assertSame(BugHooks.class, RaftMutants.ALL.rules(Mutants.NONE).bugs().getClass());
        assertSame(PaxosRules.class, PaxosMutants.ALL.rules(Mutants.NONE).getClass());
    }

    @Test
    void eachMutantOverridesOneDecision() {
        for (Mutants<?> family : FAMILIES) {
            for (Mutant<?> mutant : family.all()) {
                long overridden = Stream.of(plantedClass(mutant).getDeclaredMethods())
                        .filter(method -> !method.isSynthetic())
                        .count();
                assertEquals(1, overridden, mutant.code());
            }
        }
    }

    @Test
    void mutantsAreFoundByTheirCodes() {
        for (Mutants<?> family : FAMILIES) {
            assertEquals(family.codes().size(), new TreeSet<>(family.codes()).size(), "codes are told apart");
            for (Mutant<?> mutant : family.all()) {
                assertEquals(
                        mutant.code(), family.find(mutant.code()).orElseThrow().code());
            }
        }
    }

    @Test
    void unknownCodeIsRefusedWithTheListOfValidOnes() {
        IllegalArgumentException unknown =
                assertThrows(IllegalArgumentException.class, () -> PaxosMutants.ALL.rules("P99"));
        String message = String.valueOf(unknown.getMessage());
        assertTrue(message.startsWith("'P99' is not one of none, P01, P02"), message);
    }

    private static Class<?> plantedClass(Mutant<?> mutant) {
        Object rules = mutant.rules().get();
        if (rules instanceof RaftRules raft && raft.bugs().getClass() != BugHooks.class) {
            assertSame(RaftRules.class, raft.getClass(), mutant.code());
            return raft.bugs().getClass();
        }
        return rules.getClass();
    }
}
