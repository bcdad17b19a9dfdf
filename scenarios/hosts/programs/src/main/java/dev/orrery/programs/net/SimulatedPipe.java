package dev.orrery.programs.net;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.Pipe;
import java.nio.channels.SelectableChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.spi.SelectorProvider;
import java.util.Objects;

/** Two channels inside of one program. */
final class SimulatedPipe extends Pipe {
    private static final int CAPACITY_BYTES = 1 << 16;

    private final Network network;
    /** The bytes that were not read yet, ready to be written to. */
    private final ByteBuffer content = ByteBuffer.allocate(CAPACITY_BYTES);

    private final Source source;
    private final Sink sink;

    SimulatedPipe(SelectorProvider provider, Network network) {
        this.network = network;
        source = new Source(provider);
        sink = new Sink(provider);
    }

    @Override
    public SourceChannel source() {
        return source;
    }

    @Override
    public SinkChannel sink() {
        return sink;
    }

    private static void requireOpen(SelectableChannel end) throws ClosedChannelException {
        if (!end.isOpen()) {
            throw new ClosedChannelException();
        }
    }

    private final class Source extends SourceChannel implements SimulatedSelector.Selectable {
        Source(SelectorProvider provider) {
            super(provider);
        }

        @Override
        public int read(ByteBuffer into) throws IOException {
            requireOpen(this);
            Buffers.requireWritable(into);
            if (!into.hasRemaining()) {
                return 0;
            }
            begin();
            try {
                while (isOpen() && isBlocking() && content.position() == 0 && sink.isOpen()) {
                    network.awaitChange(0);
                }
            } finally {
                end(isOpen());
            }
            if (content.position() == 0) {
                return sink.isOpen() ? 0 : -1;
            }
            content.flip();
            int count = Math.min(content.remaining(), into.remaining());
            into.put(content.slice().limit(count));
            content.position(count).compact();
            network.changed();
            return count;
        }

        @Override
        public long read(ByteBuffer[] into) throws IOException {
            return read(into, 0, into.length);
        }

        @Override
        public long read(ByteBuffer[] into, int offset, int length) throws IOException {
            Objects.checkFromIndexSize(offset, length, into.length);
            requireOpen(this);
            return Buffers.scatter(this, into, offset, length, () -> content.position() > 0);
        }

        @Override
        public int readyOperations() {
            return content.position() > 0 || !sink.isOpen() ? SelectionKey.OP_READ : 0;
        }

        @Override
        protected void implCloseSelectableChannel() {
            network.changed();
        }

        @Override
        protected void implConfigureBlocking(boolean isBlocking) {}
    }

    private final class Sink extends SinkChannel implements SimulatedSelector.Selectable {
        Sink(SelectorProvider provider) {
            super(provider);
        }

        @Override
        public int write(ByteBuffer from) throws IOException {
            requireOpen(this);
            int sum = 0;
            while (from.hasRemaining()) {
                if (!isOpen()) {
                    throw new ClosedChannelException();
                }
                if (!source.isOpen()) {
                    throw new IOException("Broken pipe");
                }
                int count = Math.min(content.remaining(), from.remaining());
                content.put(from.slice().limit(count));
                from.position(from.position() + count);
                sum += count;
                network.changed();
                if (from.hasRemaining()) {
                    if (!isBlocking()) {
                        break;
                    }
                    begin();
                    try {
                        network.awaitChange(0);
                    } finally {
                        end(isOpen());
                    }
                }
            }
            return sum;
        }

        @Override
        public long write(ByteBuffer[] from) throws IOException {
            return write(from, 0, from.length);
        }

        @Override
        public long write(ByteBuffer[] from, int offset, int length) throws IOException {
            Objects.checkFromIndexSize(offset, length, from.length);
            requireOpen(this);
            long sum = 0;
            // In non-blocking mode, the pipe stays full after a partial write, so later buffers are not touched.
            for (int i = offset; i < offset + length; i++) {
                sum += write(from[i]);
            }
            return sum;
        }

        @Override
        public int readyOperations() {
            return content.hasRemaining() || !source.isOpen() ? SelectionKey.OP_WRITE : 0;
        }

        @Override
        protected void implCloseSelectableChannel() {
            network.changed();
        }

        @Override
        protected void implConfigureBlocking(boolean isBlocking) {}
    }
}
