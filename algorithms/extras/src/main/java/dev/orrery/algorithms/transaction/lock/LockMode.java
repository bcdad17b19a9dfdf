package dev.orrery.algorithms.transaction.lock;

/**
 * The mode of a lock. The intention modes are for an object that contains others, such as a table: they announce locks on its parts.
 */
public enum LockMode {
    /** Intention to lock parts for reading. */
    INTENTION_SHARED(0b00001, 0b01111, 0b00001),
    /** Intention to lock parts for writing. */
    INTENTION_EXCLUSIVE(0b00010, 0b00011, 0b00011),
    /** Reading of the whole object. */
    SHARED(0b00100, 0b00101, 0b00101),
    /** Reading of the whole object, with the intention to lock parts for writing. */
    SHARED_INTENTION_EXCLUSIVE(0b01000, 0b00001, 0b01111),
    /** Writing of the whole object. */
    EXCLUSIVE(0b10000, 0b00000, 0b11111);

    /** The bit that stands for this mode in sets. */
    private final int bit;

    /** The set of compatible modes. */
    private final int compatible;

    /** The set of modes that this one includes. */
    private final int included;

    LockMode(int bit, int compatible, int included) {
        this.bit = bit;
        this.compatible = compatible;
        this.included = included;
    }

    /** Returns whether two transactions can hold these modes of one object at the same time. */
    public boolean isCompatible(LockMode other) {
        return (compatible & other.bit) != 0;
    }

    /** Returns whether this mode allows all that the other one allows. */
    public boolean includes(LockMode other) {
        return (included & other.bit) != 0;
    }

    /** Returns the weakest mode that includes both. */
    public LockMode and(LockMode other) {
        for (LockMode mode : values()) {
            if (mode.includes(this) && mode.includes(other)) {
                return mode;
            }
        }
        throw new AssertionError("the exclusive mode includes all others");
    }
}
