package dev.orrery.programs.hook;

import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketAddress;
import java.net.SocketException;
import java.net.SocketImpl;
import java.net.UnknownHostException;
import java.nio.Buffer;
import java.nio.MappedByteBuffer;
import java.nio.channels.FileChannel.MapMode;
import java.nio.channels.spi.SelectorProvider;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import javax.management.MBeanServer;
import org.jspecify.annotations.Nullable;

/** The virtual machine as a simulated program sees it. All methods are called on its own threads. */
public abstract class Machine {
    /** Whether a hash code is being drawn, for which the JDK may itself use hashed collections. */
    boolean isHashing;

    /** The static fields of the JDK that belong to a process, by class and name. */
    final Map<String, @Nullable Object> fields = new HashMap<>();

    /** The hashed objects that may outlive this boot: the loader's module, and lambda expressions. */
    final List<Object> inherited = new ArrayList<>();

    /** The objects that stay reachable until the program asks for a garbage collection. */
    final List<Object> referents = new ArrayList<>();

    int threadNumber;
    int pools;

    /** The number of processors. */
    protected final int processors;

    protected final long memoryBytes;

    /** Creates a machine on which nothing has run. */
    protected Machine(int processors, long memoryBytes) {
        this.processors = processors;
        this.memoryBytes = memoryBytes;
    }

    final @Nullable Object field(String name, @Nullable Object usual) {
        if (!fields.containsKey(name)) {
            fields.put(name, initial(name, usual));
        }
        return fields.get(name);
    }

    /** Returns the initial value of a static field of the JDK in a new process, given its value in the real one. */
    protected abstract @Nullable Object initial(String field, @Nullable Object usual);

    /** Starts a thread. {@code container} is the JDK's group of threads that wants to know of its end; null for none. */
    public abstract void start(Thread thread, @Nullable Object container);

    /** Waits for the end of a thread, without a limit if the time is 0. */
    public abstract void join(Thread thread, long millis) throws InterruptedException;

    /** Returns the line of the program that the current thread executes, for the end of a message. */
    public abstract String place();

    /** Returns the state of a thread. */
    public abstract Thread.State state(Thread thread);

    /** Returns the threads that live. */
    public abstract List<Thread> threads();

    /** Returns the stack of a thread that waits. */
    public abstract StackTraceElement[] stack(Thread thread);

    /** Interrupts a thread. */
    public abstract void interrupt(Thread thread);

    /** Returns the number of a thread, counted from 1 for each incarnation of a node. */
    public abstract long id(Thread thread);

    /** Lets the current thread sleep. */
    public abstract void sleep(long nanos) throws InterruptedException;

    /** Lets other threads run. */
    public abstract void pause();

    /** Lets other threads run now and then, in a loop that waits for one of them. */
    public abstract void spin();

    /** Lets other threads run now and then, in any loop that stores nothing. */
    public abstract void loop();

    /** Lets other threads run now and then. Called before each access to a field, in interleaved programs. */
    public abstract void mayPause();

    /** Parks the current thread, without a limit if the time is 0. The lock is the blocker that the caller names, or null. */
    public abstract void park(@Nullable Object lock, long nanos);

    /** Lets a parked thread, or the next park of a thread, continue. */
    public abstract void unpark(Thread thread);

    /** Enters a monitor. */
    public abstract void enter(Object monitor);

    /** Leaves a monitor. */
    public abstract void exit(Object monitor);

    /** Returns whether the current thread is in a monitor. */
    public abstract boolean holds(Object monitor);

    /** Waits while another thread has the lock of a key of a map, or of any key if it is null. */
    public abstract void awaitKey(Map<?, ?> map, @Nullable Object key);

    /** Enters the lock of a key of a map, and returns it. */
    public abstract Object enterKey(Map<?, ?> map, Object key);

    /** Leaves the lock of a key. */
    public abstract void exitKey(Object lock);

    /** Waits for a notification, without a limit if the time is 0. */
    public abstract void await(Object monitor, long millis) throws InterruptedException;

    /** Wakes one waiting thread, or all. */
    public abstract void signal(Object monitor, boolean all);

    /** Waits while another thread runs the static initializer of a class. */
    public abstract void awaitInitializer(ClassState type);

    /** Wakes the threads that wait for the static initializer of a class. */
    public abstract void initialized(ClassState type);

    /** Returns whether the property {@link Hooks#INITIALIZERS} listed a class when this process started. */
    public abstract boolean isListed(String className);

    /** Returns the class of this boot that has the same name as a class, which an earlier boot may have generated. */
    public abstract Class<?> inThisBoot(Class<?> type) throws ClassNotFoundException;

    /** Returns the class file to define for a class that the program has generated beside another class. */
    public abstract byte[] beforeDefine(Class<?> neighbour, byte[] bytes);

    /** Returns the class file to define for a hidden class, which the JVM does not show to the agent. */
    public abstract byte[] beforeDefineHidden(Class<?> neighbour, byte[] bytes);

    /** Records a class that the program has generated. */
    public abstract void afterDefine(Class<?> type);

    /** Erases the hash codes of the objects that the next boot inherits with the classes. */
    public final void forgetHashes() {
        inherited.forEach(IdentityHashes::erase);
    }

    /** Returns {@link System#nanoTime}. */
    public abstract long nanoTime();

    /** Returns the time of day in nanoseconds since 1970. */
    public abstract long epochNanos();

    /** Returns 64 random bits. */
    public abstract long random();

    /** Returns the hash code of the next object of a class that defines none. */
    public abstract int nextHash(Class<?> type);

    /** Keeps an object from being collected as garbage while the machine runs. */
    public abstract void keep(Object object);

    /** Returns whether this machine keeps an object. */
    public abstract boolean isKept(Object object);

    /** Fails the run as soon as the current thread waits or ends. */
    public abstract void assertionFailed(AssertionError failed);

    /** Fails the run likewise, unless the assertion is a library's own. */
    public abstract void assertionCaught(AssertionError failed);

    /** Returns this machine's common pool for parallel tasks. */
    public abstract Object commonPool();

    /** Performs a native method for files; returns {@link Hooks#USUAL} if it must do its usual work. */
    public abstract @Nullable Object callSystem(String name, Object[] arguments) throws Exception;

    /** Performs a native method that describes or measures the virtual machine; returns {@link Hooks#USUAL} if it must do its usual work. */
    public abstract @Nullable Object callProcess(String name, Object[] arguments);

    /** Returns the exception for a method that the simulation refuses, with what to use instead. */
    public abstract RuntimeException refusal(String advice);

    /** Maps a part of an open file into memory. */
    public abstract MappedByteBuffer map(Object channel, MapMode mode, long from, long size) throws IOException;

    /** Ends the mapping of a buffer, and returns whether it was mapped. */
    public abstract boolean unmap(Buffer buffer);

    /** Writes mapped memory to the disk. */
    public abstract void force(MappedByteBuffer memory);

    /** Returns the loader of the program's classes. */
    public abstract ClassLoader classLoader();

    /** Returns the number of this process. */
    public abstract long pid();

    /** Returns the time of day when this process began, in milliseconds since 1970. */
    public abstract long startMillis();

    /** Returns the addresses of a host. */
    public abstract InetAddress[] resolve(String host) throws UnknownHostException;

    /** Returns the name of a host by its address; the address as text if it is not known. */
    public abstract String name(InetAddress address);

    /** Returns the name and the address of this host. */
    public abstract InetAddress localHost() throws UnknownHostException;

    /** Returns the network interfaces of this host. */
    public abstract List<NetworkInterface> networkInterfaces();

    /** Creates the implementation of a socket. */
    public abstract SocketImpl socket(boolean isServer);

    /** Creates a socket for datagrams, which can also do multicast, and binds it unless the address is null. */
    public abstract DatagramSocket datagrams(@Nullable SocketAddress address) throws SocketException;

    /** Waits for a packet. */
    public abstract void receive(DatagramSocket socket, DatagramPacket into) throws IOException;

    /** Returns the provider of channels and selectors. */
    public abstract SelectorProvider provider();

    /** Returns the registry of management beans. */
    public abstract MBeanServer beans();

    /** Ends the program, after its shutdown hooks if it wants them. */
    public abstract void exit(int status, boolean withHooks);
}
