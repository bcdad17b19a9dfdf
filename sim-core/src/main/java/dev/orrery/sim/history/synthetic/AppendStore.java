package dev.orrery.sim.history.synthetic;

import dev.orrery.sim.random.RandomStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * A store of initially empty texts with the operations {@code get} and {@code append}. Each part is appended once and has the form
 * {@code x client ordinal y}, as in MIT's course on distributed systems and the recordings of Porcupine.
 *
 * <p>The injected error is a text without its first part, as if that had been lost.
 */
public final class AppendStore implements AtomicObject {
    private final int keys;
    private final InjectedError error = new InjectedError();
    private final List<StringBuilder> texts = new ArrayList<>();
    private final List<Integer> partsOfClient = new ArrayList<>();

    /** @param keys the number of texts, at least 1; their keys are {@code "0"}, {@code "1"} and so on */
    public AppendStore(int keys) {
        this.keys = keys;
        for (int key = 0; key < keys; key++) {
            texts.add(new StringBuilder());
        }
    }

    /** Injects a wrong response after this number of operations, and returns this object. */
    public AppendStore withErrorAfter(long operation) {
        error.injectAfter(operation);
        return this;
    }

    @Override
    public Request nextRequest(int client, RandomStream random) {
        String key = Integer.toString(random.below(keys));
        if (random.below(2) == 0) {
            return new Request(client, "get", key, null);
        }
        while (partsOfClient.size() <= client) {
            partsOfClient.add(0);
        }
        int part = partsOfClient.get(client);
        partsOfClient.set(client, part + 1);
        return new Request(client, "append", key, "x " + client + " " + part + " y");
    }

    @Override
    public Reply serve(Request request, boolean answered) {
        error.served();
        StringBuilder text = texts.get(Integer.parseInt(Objects.requireNonNull((String) request.key())));
        if (request.f().equals("append")) {
            text.append(request.input());
            return new Reply.Done(null);
        }
        boolean wrong = text.length() > 0 && error.isDue(answered);
        return new Reply.Done(wrong ? text.substring(text.indexOf("y") + 1) : text.toString());
    }
}
