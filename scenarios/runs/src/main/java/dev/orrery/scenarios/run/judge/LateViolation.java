package dev.orrery.scenarios.run.judge;

import java.util.List;

/**
 * A violation that was found after the run, for its trace.
 *
 * @param operations the indices of the operations to blame
 * @param step the step that shows it
 */
public record LateViolation(String check, String message, List<Integer> operations, long step) {}
