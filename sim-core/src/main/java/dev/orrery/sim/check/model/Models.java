package dev.orrery.sim.check.model;

import dev.orrery.sim.check.model.LockModels.CountingSemaphoreModel;
import dev.orrery.sim.check.model.LockModels.LockModel;
import dev.orrery.sim.check.model.LockModels.MutexModel;
import dev.orrery.sim.check.model.LockModels.SemaphoreModel;
import dev.orrery.sim.check.model.QueueModels.DequeModel;
import dev.orrery.sim.check.model.QueueModels.PriorityQueueModel;
import dev.orrery.sim.check.model.QueueModels.QueueModel;
import dev.orrery.sim.check.model.QueueModels.StackModel;
import dev.orrery.sim.history.Operation;
import java.util.ArrayList;
import java.util.List;
import java.util.ServiceLoader;
import java.util.TreeMap;

/** A registry of models by name. It contains the built-in models and any models that a {@link ModelProvider} adds or replaces. */
public final class Models {

    private record Entry(String name, String description, Model<?> model) implements ModelProvider {}

    private final TreeMap<String, ModelProvider> byName = new TreeMap<>();

    /** Returns whether Orrery wrote a model, and therefore knows what its operations and responses mean. */
    public static boolean isBuiltIn(Model<?> model) {
        Model<?> kind = model instanceof InitializedModel<?> begun ? begun.model() : model;
        return kind instanceof BundledModel
                || (kind instanceof ModelProvider && kind.getClass().getName().startsWith("dev.orrery."));
    }

    /** Returns whether a custom model overrides {@link Model#object}. */
    public static boolean namesObjects(Model<?> model) {
        Model<?> kind = model instanceof InitializedModel<?> begun ? begun.model() : model;
        try {
            return !isBuiltIn(kind)
                    && kind.getClass().getMethod("object", Operation.class).getDeclaringClass() != Model.class;
        } catch (NoSuchMethodException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    /** Finds the models on the class path. */
    public Models() {
        add("register", "A single value, which may be absent: read, write.", new KeyValueModel());
        add("cas-register", "A single value, which may be absent: read, write, cas [from to].", new KeyValueModel());
        add("key-value", "An optional value for each key: read, write, cas, delete.", new KeyValueModel());
        add("multi-register", "Registers that a txn reads and writes atomically.", new MultiRegisterModel());
        add("echo", "A server that returns each request unchanged: echo.", new EchoModel());
        add(EtcdModel.NAME, "etcd's keys and revisions, as recorded by its robustness tests.", new EtcdModel());
        add("append", "A list: append, read (whole list), write (whole list).", new AppendModel());
        add("text", "A string: append, get (whole string), put (whole string).", new TextModel());
        add("counter", "A number: add, increment or incr, decrement or decr, read or get.", new CounterModel());
        add("set", "A set: add or broadcast, remove, contains, read (whole set).", new SetModel());
        add("queue", "A FIFO queue: enqueue, dequeue, peek, drain.", new QueueModel());
        add(
                "deque",
                "A double-ended queue: push-front, push-back, pop-front, pop-back, peek-front, peek-back.",
                new DequeModel());
        add("stack", "A stack: push, pop, peek.", new StackModel());
        add("priority-queue", "A priority queue, smallest value first: insert, poll, peek.", new PriorityQueueModel());
        add("mutex", "A lock without an owner: acquire, release.", new MutexModel());
        add("owner-mutex", "A lock that only its owner can release: acquire, release.", LockModel.ownerAware());
        add("reentrant-mutex", "A lock that its owner can acquire twice: acquire, release.", LockModel.reentrant());
        add("fenced-mutex", "A lock with fencing tokens: acquire, release.", LockModel.fenced());
        add(
                "reentrant-fenced-mutex",
                "A lock with fencing tokens that its owner can acquire twice: acquire, release.",
                LockModel.reentrantFenced());
        add(
                "semaphore",
                "A semaphore, with two permits by default: acquire or release a number of permits.",
                new SemaphoreModel(2));
        add(
                "counting-semaphore",
                "A semaphore without owners, initially with no permits: incr, decr.",
                new CountingSemaphoreModel());
        ServiceLoader.load(ModelProvider.class).forEach(provider -> byName.put(provider.name(), provider));
    }

    private void add(String name, String description, Model<?> model) {
        byName.put(name, new Entry(name, description, model));
    }

    /** Returns the model with the given name. If there is none, throws an {@link IllegalArgumentException} that lists all names. */
    public Model<?> named(String name) {
        ModelProvider provider = byName.get(name);
        if (provider == null) {
            throw new IllegalArgumentException(
                    "unknown model '" + name + "'; the models are " + String.join(", ", names()));
        }
        return provider.model();
    }

    /** Returns the names of all models, in alphabetical order. */
    public List<String> names() {
        return new ArrayList<>(byName.keySet());
    }

    /** Returns whether a {@link ModelProvider} on the class path added or replaced the model with the given name. */
    public boolean isProvided(String name) {
        return byName.containsKey(name) && !(byName.get(name) instanceof Entry);
    }

    /** Returns all models, sorted by name. */
    public List<ModelProvider> all() {
        return new ArrayList<>(byName.values());
    }
}
