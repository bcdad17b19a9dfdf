package dev.orrery.sim.check.transaction.dependency;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.sim.check.transaction.dependency.OrderSolver.Answer;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Compares the solver with a brute-force search of all assignments. */
@Tag("seeds")
final class OrderSolverTest {
    private static final int PROBLEMS = Boolean.getBoolean("orrery.allSeeds") ? 3_000 : 300;
    private static final int NODES = 9;
    private static final int VARIABLES = 7;

    @Test
    void agreesWithBruteForce() {
        int possible = 0;
        for (int seed = 0; seed < PROBLEMS; seed++) {
            Problem problem = new Problem(seed);
            boolean expected = problem.isPossible();
            OrderSolver solver = problem.solver();

            assertEquals(
                    expected ? Answer.POSSIBLE : Answer.IMPOSSIBLE,
                    solver.solve(Long.MAX_VALUE, Long.MAX_VALUE),
                    "seed " + seed);
            if (!expected) {
                assertTrue(problem.hasCycle(solver.shortestCycle()), "no cycle is told, seed " + seed);
            }
            possible += expected ? 1 : 0;
        }
        assertTrue(possible > PROBLEMS / 10 && possible < PROBLEMS * 9 / 10, possible + " of " + PROBLEMS);
    }

    @Test
    void returnsUnknownWhenTheBudgetIsSpent() {
        assertEquals(Answer.UNKNOWN, new Problem(1).solver().solve(1, Long.MAX_VALUE));
    }

    /** A random problem: fixed edges, and variables that each choose between two sets of further edges. */
    private static final class Problem {
        private final DependencyGraph graph;
        private final List<List<int[]>> literals = new ArrayList<>();

        Problem(long seed) {
            Random random = new Random(seed);
            DependencyGraph.Builder known = new DependencyGraph.Builder(NODES);
            for (int i = 0; i < 4; i++) {
                int from = random.nextInt(NODES - 1);
                known.edge(from, from + 1 + random.nextInt(NODES - from - 1), Dependency.WW, 0);
            }
            graph = known.build();
            for (int literal = 0; literal < 2 * VARIABLES; literal++) {
                List<int[]> edges = new ArrayList<>();
                for (int i = 1 + random.nextInt(3); i > 0; i--) {
                    int from = random.nextInt(NODES);
                    edges.add(new int[] {from, (from + 1 + random.nextInt(NODES - 1)) % NODES});
                }
                literals.add(edges);
            }
        }

        OrderSolver solver() {
            OrderSolver solver = new OrderSolver(new TopologicalOrder(graph));
            for (List<int[]> edges : literals) {
                solver.literal();
                edges.forEach(edge -> solver.edge(edge[0], edge[1]));
            }
            return solver;
        }

        boolean isPossible() {
            for (int sides = 0; sides < 1 << VARIABLES; sides++) {
                int[] chosen = new int[VARIABLES];
                for (int choice = 0; choice < VARIABLES; choice++) {
                    chosen[choice] = 2 * choice + (sides >> choice & 1);
                }
                if (!hasCycle(chosen)) {
                    return true;
                }
            }
            return false;
        }

        boolean hasCycle(int[] chosen) {
            DependencyGraph.Builder all = graph.toBuilder();
            for (int literal : chosen) {
                literals.get(literal).forEach(edge -> all.edge(edge[0], edge[1], Dependency.WW, 0));
            }
            return StrongComponents.of(all.build(), ~0).count() < NODES;
        }
    }
}
