package dev.orrery.programs.net;

import java.io.IOException;
import java.nio.channels.CancelledKeyException;
import java.nio.channels.ClosedSelectorException;
import java.nio.channels.SelectableChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.spi.AbstractSelectableChannel;
import java.nio.channels.spi.AbstractSelectionKey;
import java.nio.channels.spi.AbstractSelector;
import java.nio.channels.spi.SelectorProvider;
import java.util.AbstractSet;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Waits for any of several channels. */
final class SimulatedSelector extends AbstractSelector {
    private final Network network;
    private final Set<SelectionKey> keys = new LinkedHashSet<>();
    private final Set<SelectionKey> selected = new LinkedHashSet<>();
    /** The program's view of the selected keys, which allows only removals. */
    private final Set<SelectionKey> selectedByProgram = new AbstractSet<>() {
        @Override
        public Iterator<SelectionKey> iterator() {
            return selected.iterator();
        }

        @Override
        public int size() {
            return selected.size();
        }

        @Override
        public boolean contains(Object key) {
            return selected.contains(key);
        }

        @Override
        public boolean remove(Object key) {
            return selected.remove(key);
        }

        @Override
        public void clear() {
            selected.clear();
        }
    };

    private boolean isWoken;
    /** Whether the last look at the channels has found one that is ready. */
    private boolean isAnyReady;

    SimulatedSelector(SelectorProvider provider, Network network) {
        super(provider);
        this.network = network;
    }

    /** A channel that a selector can wait for. */
    interface Selectable {
        /** Returns the operations that would not wait. */
        int readyOperations();
    }

    private final class Key extends AbstractSelectionKey {
        private final AbstractSelectableChannel channel;
        private int interest;
        private int ready;

        Key(AbstractSelectableChannel channel, int interest) {
            this.channel = channel;
            this.interest = interest;
        }

        @Override
        public SelectableChannel channel() {
            return channel;
        }

        @Override
        public Selector selector() {
            return SimulatedSelector.this;
        }

        @Override
        public int interestOps() {
            requireValid();
            return interest;
        }

        private void requireValid() {
            if (!isValid()) {
                throw new CancelledKeyException();
            }
        }

        @Override
        public SelectionKey interestOps(int operations) {
            requireValid();
            if ((operations & ~channel.validOps()) != 0) {
                throw new IllegalArgumentException();
            }
            interest = operations;
            network.changed();
            return this;
        }

        @Override
        public int readyOps() {
            requireValid();
            return ready;
        }

        /** Updates the ready operations, and returns whether they have changed. */
        boolean update() {
            int now = ((Selectable) channel).readyOperations() & interest;
            if (now == 0) {
                return false;
            }
            isAnyReady = true;
            int before = selected.contains(this) ? ready : 0;
            ready = before | now;
            selected.add(this);
            return ready != before;
        }
    }

    @Override
    protected SelectionKey register(AbstractSelectableChannel channel, int operations, @Nullable Object attachment) {
        Key key = new Key(channel, operations);
        key.attach(attachment);
        keys.add(key);
        network.changed();
        return key;
    }

    @Override
    public Set<SelectionKey> keys() {
        requireOpen();
        return Collections.unmodifiableSet(keys);
    }

    @Override
    public Set<SelectionKey> selectedKeys() {
        requireOpen();
        return selectedByProgram;
    }

    private void requireOpen() {
        if (!isOpen()) {
            throw new ClosedSelectorException();
        }
    }

    @Override
    public int selectNow() {
        requireOpen();
        removeCancelled();
        isWoken = false;
        return update();
    }

    private int update() {
        int news = 0;
        isAnyReady = false;
        for (SelectionKey key : keys) {
            news += key.isValid() && ((Key) key).update() ? 1 : 0;
        }
        return news;
    }

    private void removeCancelled() {
        for (SelectionKey key : List.copyOf(cancelledKeys())) {
            cancelledKeys().remove(key);
            keys.remove(key);
            selected.remove(key);
            deregister((AbstractSelectionKey) key);
        }
    }

    @Override
    public int select() {
        return select(0);
    }

    @Override
    public int select(long timeoutMillis) {
        if (timeoutMillis < 0) {
            throw new IllegalArgumentException("Negative timeout");
        }
        requireOpen();
        long timeoutNanos = timeoutMillis * 1_000_000;
        long begin = network.monotonic();
        removeCancelled();
        int news = update();
        // A channel that was ready before ends the wait, although its key has not changed.
        while (!isAnyReady && !isWoken && isOpen() && !Thread.currentThread().isInterrupted()) {
            long left = timeoutNanos == 0 ? 0 : timeoutNanos - (network.monotonic() - begin);
            if (timeoutNanos > 0 && left <= 0) {
                break;
            }
            network.awaitChange(left);
            removeCancelled();
            news = update();
        }
        isWoken = false;
        return news;
    }

    @Override
    public int select(Consumer<SelectionKey> action) {
        return select(action, 0);
    }

    /** Selects in place of the JDK's method, which would wait in monitors. */
    @Override
    public int select(Consumer<SelectionKey> action, long timeoutMillis) {
        if (timeoutMillis >= 0) {
            selected.clear();
        }
        select(timeoutMillis);
        return perform(action);
    }

    @Override
    public int selectNow(Consumer<SelectionKey> action) {
        selected.clear();
        selectNow();
        return perform(action);
    }

    private int perform(Consumer<SelectionKey> action) {
        List<SelectionKey> ready = List.copyOf(selected);
        selected.clear();
        ready.forEach(action);
        return ready.size();
    }

    @Override
    public Selector wakeup() {
        isWoken = true;
        network.changed();
        return this;
    }

    @Override
    protected void implCloseSelector() throws IOException {
        wakeup();
        for (SelectionKey key : new ArrayList<>(keys)) {
            key.cancel();
            deregister((AbstractSelectionKey) key);
        }
        keys.clear();
        selected.clear();
    }
}
