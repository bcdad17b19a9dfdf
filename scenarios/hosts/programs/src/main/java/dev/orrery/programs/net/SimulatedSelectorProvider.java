package dev.orrery.programs.net;

import dev.orrery.programs.hook.Hooks;
import java.net.ProtocolFamily;
import java.net.StandardProtocolFamily;
import java.nio.channels.DatagramChannel;
import java.nio.channels.Pipe;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.channels.spi.AbstractSelector;
import java.nio.channels.spi.SelectorProvider;

/** Creates the channels and selectors of a program. */
final class SimulatedSelectorProvider extends SelectorProvider {
    private final Network network;

    SimulatedSelectorProvider(Network network) {
        this.network = network;
    }

    @Override
    public AbstractSelector openSelector() {
        return new SimulatedSelector(this, network);
    }

    @Override
    public ServerSocketChannel openServerSocketChannel() {
        return new SimulatedServerSocketChannel(this, network);
    }

    @Override
    public SocketChannel openSocketChannel() {
        return new SimulatedSocketChannel(this, network, null);
    }

    private static void requireInternet(ProtocolFamily family) {
        if (family == StandardProtocolFamily.UNIX) {
            throw Hooks.refusal("Unix sockets are not simulated; use a port on localhost");
        }
    }

    @Override
    public SocketChannel openSocketChannel(ProtocolFamily family) {
        requireInternet(family);
        return openSocketChannel();
    }

    @Override
    public ServerSocketChannel openServerSocketChannel(ProtocolFamily family) {
        requireInternet(family);
        return openServerSocketChannel();
    }

    @Override
    public Pipe openPipe() {
        return new SimulatedPipe(this, network);
    }

    @Override
    public DatagramChannel openDatagramChannel() {
        return new SimulatedDatagramChannel(this, network);
    }

    @Override
    public DatagramChannel openDatagramChannel(ProtocolFamily family) {
        return openDatagramChannel();
    }
}
