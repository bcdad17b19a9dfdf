package dev.orrery.algorithms.mutant;

/** The planted bugs of an algorithm, which {@code orrery explain} finds through {@link java.util.ServiceLoader}. */
public interface MutantProvider {
    /** Returns the planted bugs. */
    Mutants<?> mutants();
}
