package dev.orrery.scenarios.trickster;

import dev.orrery.sim.node.Host;
import dev.orrery.sim.node.Message;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.node.Process;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;

/** A server that breaks a rule of the simulator when it receives a message. */
record Trickster(Host host, String trick) implements Process {
    /** Static state, which one run illegally passes to the next. */
    static final AtomicLong ASKED = new AtomicLong();

    @Override
    public void start() {
        if (trick.equals("link-at-start")) {
            throw new NoSuchFieldError("a trick");
        }
    }

    @Override
    public void receive(NodeId from, Message message) {
        switch (trick) {
            case "throw" -> throw new IllegalStateException("a trick");
            case "assert" -> throw new AssertionError("a trick");
            case "link" -> throw new NoSuchMethodError("a trick");
            case "initialize" -> host.note(Settings.NAME);
            case "lack" -> throw TrickyChecks.missing("com.example.Codec");
            case "recurse" -> receive(from, message);
            case "spin" -> host.send(host.self(), message);
            case "remember" -> host.note("asked " + ASKED.incrementAndGet() + " times");
            case "random-metric" -> host.metrics().counter("asked", "questions").add(ASKED.incrementAndGet());
            case "thread" -> touchFromOutside(from, message);
            default -> {}
        }
    }

    /** A class that cannot be initialized. */
    private static final class Settings {
        static final String NAME = read();

        private static String read() {
            throw new IllegalStateException("no settings");
        }
    }

    /** Sends from another thread, and rethrows the resulting exception here. */
    private void touchFromOutside(NodeId to, Message message) {
        AtomicReference<RuntimeException> refused = new AtomicReference<>();
        Thread outside = new Thread(
                () -> {
                    try {
                        host.send(to, message);
                    } catch (RuntimeException exception) {
                        refused.set(exception);
                    }
                },
                "outside");
        outside.start();
        try {
            outside.join();
        } catch (InterruptedException impatient) {
            Thread.currentThread().interrupt();
        }
        RuntimeException exception = refused.get();
        if (exception != null) {
            throw exception;
        }
    }
}
