package dev.orrery.algorithms.transaction.db;

import dev.orrery.algorithms.transaction.Outcomes;
import dev.orrery.algorithms.transaction.ResourceManager;
import dev.orrery.algorithms.transaction.lock.TransactionId;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A process with transactions on locks, for checks. */
interface TransactionProcess extends Outcomes.Source, ResourceManager.Source {

    /** Returns its transactions; null while it does not serve. */
    @Nullable
    TransactionEngine engine();

    @Override
    default @Nullable Outcomes knownOutcomes() {
        return engine();
    }

    @Override
    default List<ResourceManager> resourceManagers() {
        TransactionEngine engine = engine();
        return engine == null ? List.of() : List.of(engine);
    }

    @Override
    default Collection<TransactionId> decisions() {
        TransactionEngine engine = engine();
        return engine == null ? List.of() : engine.decisions();
    }
}
