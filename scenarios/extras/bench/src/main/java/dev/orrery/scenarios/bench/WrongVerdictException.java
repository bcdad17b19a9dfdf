package dev.orrery.scenarios.bench;

/** Reports that a measured check gave a wrong verdict, which makes its speed meaningless. */
final class WrongVerdictException extends RuntimeException {
    private static final long serialVersionUID = 1;

    WrongVerdictException(String message) {
        super(message);
    }
}
