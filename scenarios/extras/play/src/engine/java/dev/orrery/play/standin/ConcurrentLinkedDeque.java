package dev.orrery.play.standin;

import java.util.ArrayDeque;

/** Stands for {@link java.util.concurrent.ConcurrentLinkedDeque}: a page has one thread. */
public final class ConcurrentLinkedDeque<E> extends ArrayDeque<E> {
    private static final long serialVersionUID = 1;
}
