package dev.orrery.programs;

import dev.orrery.programs.file.Structures;
import dev.orrery.programs.hook.Hooks;
import dev.orrery.programs.thread.Monitors;
import dev.orrery.programs.thread.Threads;
import java.lang.management.MemoryUsage;
import java.lang.management.ThreadInfo;
import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The native methods of the JDK that describe processes and measure the virtual machine, as they answer on a machine that runs nothing but the program.
 * Nothing has been compiled or collected there, since this differs between runs.
 */
final class ProcessCalls {
    private static final long INITIAL_PROCESS = 1;
    private static final int TERMINATION = 15;
    private static final int STATUS_OF_SIGNAL = 128;
    private static final long MAX_FILES = 1 << 20;

    /** The virtual machine's code for each state of a living thread. */
    private static final Map<Thread.State, Integer> STATES = Map.of(
            Thread.State.NEW, 0,
            Thread.State.RUNNABLE, 5,
            Thread.State.BLOCKED, 0x401,
            Thread.State.WAITING, 0x11,
            Thread.State.TIMED_WAITING, 0x21,
            Thread.State.TERMINATED, 2);

    private final Threads threads;
    private final Monitors monitors;
    private final MachineSettings machine;
    private final long pid;
    private final long startMillis;
    /** The handlers of signals as the JDK numbers them: 0 for the default action, 1 to ignore the signal, 2 for the program's handler. */
    private final Map<Integer, Long> handlers = new HashMap<>();

    /**
     * Creates the calls of a process.
     *
     * @param startMillis the time of day when it began, in milliseconds since 1970
     */
    ProcessCalls(Threads threads, Monitors monitors, MachineSettings machine, long pid, long startMillis) {
        this.threads = threads;
        this.monitors = monitors;
        this.machine = machine;
        this.pid = pid;
        this.startMillis = startMillis;
    }

    /**
     * Performs a native method of the JDK.
     *
     * @param name class and name of the method
     * @param arguments its arguments, with the object first if there is one
     * @return the result, or {@link Hooks#USUAL} if the method must do its usual work
     */
    @Nullable
    Object call(String name, Object[] arguments) {
        return switch (name) {
            case "ProcessHandleImpl.isAlive0" ->
                (long) arguments[0] == pid ? startMillis : (long) arguments[0] == INITIAL_PROCESS ? 0L : -1L;
            case "ProcessHandleImpl.parent0" -> (long) arguments[0] == pid ? INITIAL_PROCESS : -1L;
            case "ProcessHandleImpl.getProcessPids0" -> processes((long) arguments[0], (long[]) arguments[1]);
            case "ProcessHandleImpl.destroy0" -> false;
            case "Info.info0" -> describe(arguments[0], (long) arguments[1]);
            case "Signal.handle0" -> {
                Long before = handlers.put((int) arguments[0], (long) arguments[1]);
                yield before == null ? 0L : before;
            }
            case "Signal.raise0" -> raise((int) arguments[0]);
            case "MemoryImpl.getMemoryUsage0", "MemoryPoolImpl.getUsage0", "MemoryPoolImpl.getPeakUsage0" ->
                new MemoryUsage(0, machine.memoryBytes() / 2, machine.memoryBytes(), machine.memoryBytes());
            case "OperatingSystemImpl.getTotalMemorySize0" -> machine.memoryBytes();
            case "OperatingSystemImpl.getFreeMemorySize0" -> machine.memoryBytes() / 2;
            case "OperatingSystemImpl.getMaxFileDescriptorCount0" -> MAX_FILES;
            case "OperatingSystemImpl.getHostConfiguredCpuCount0",
                    "OperatingSystemImpl.getHostOnlineCpuCount0",
                    "VMManagementImpl.getAvailableProcessors" -> machine.processors();
            case "VMManagementImpl.getVmArguments0" -> new String[0];
            case "VMManagementImpl.getLiveThreadCount",
                    "VMManagementImpl.getPeakThreadCount",
                    "VMManagementImpl.getTotalThreadCount" -> threads.all().size();
            case "VMManagementImpl.getDaemonThreadCount" ->
                (int) threads.all().stream().filter(Thread::isDaemon).count();
            case "ThreadImpl.getThreads" -> threads.all().toArray(Thread[]::new);
            case "ThreadImpl.findMonitorDeadlockedThreads0", "ThreadImpl.findDeadlockedThreads0" -> null;
            case "ThreadImpl.getThreadInfo1" -> {
                long[] ids = (long[]) arguments[0];
                ThreadInfo[] result = (ThreadInfo[]) arguments[2];
                for (int i = 0; i < ids.length; i++) {
                    result[i] = info(ids[i], (int) arguments[1]);
                }
                yield null;
            }
            case "ThreadImpl.dumpThreads0" -> {
                List<Thread> all = threads.all();
                long[] ids = arguments[0] == null
                        ? all.stream().mapToLong(threads::id).toArray()
                        : (long[]) arguments[0];
                ThreadInfo[] result = new ThreadInfo[ids.length];
                for (int i = 0; i < ids.length; i++) {
                    result[i] = info(ids[i], (int) arguments[3]);
                }
                yield result;
            }
            // All time that has passed.
            case "ThreadImpl.getThreadTotalCpuTime0",
                    "ThreadImpl.getThreadUserCpuTime0",
                    "OperatingSystemImpl.getProcessCpuTime0" -> threads.monotonic();
            default -> name.matches(".*(Count|Time|Size|Load|Memory|Ticks)0?") ? 0 : Hooks.USUAL;
        };
    }

    /** Lists the program as the only process, a child of process 1. */
    private int processes(long parent, long[] pids) {
        if (parent != 0 && parent != INITIAL_PROCESS) {
            return 0;
        }
        pids[0] = pid;
        return 1;
    }

    private @Nullable Object describe(Object info, long described) {
        if (described == pid) {
            Structures.set(info, "startTime", startMillis);
            Structures.set(info, "totalTime", threads.monotonic());
            Structures.set(info, "user", machine.user());
            Structures.set(info, "command", "/usr/bin/java");
        }
        return null;
    }

    /** Lets the program handle the signal that asks it to end. */
    void terminate() {
        raise(TERMINATION);
    }

    private @Nullable Object raise(int signal) {
        long handler = handlers.getOrDefault(signal, 0L);
        if (handler == 0) {
            Runtime.getRuntime().exit(STATUS_OF_SIGNAL + signal);
        } else if (handler > 1) {
            try {
                Method dispatch = Class.forName("jdk.internal.misc.Signal").getDeclaredMethod("dispatch", int.class);
                dispatch.setAccessible(true);
                dispatch.invoke(null, signal);
            } catch (ReflectiveOperationException impossible) {
                throw new IllegalStateException(impossible);
            }
        }
        return null;
    }

    /** Describes a living thread; returns null for others. */
    private @Nullable ThreadInfo info(long id, int maxDepth) {
        Thread found = threads.all().stream()
                .filter(thread -> threads.id(thread) == id)
                .findFirst()
                .orElse(null);
        if (found == null) {
            return null;
        }
        StackTraceElement[] stack = found.getStackTrace();
        int depth = maxDepth < 0 ? stack.length : Math.min(maxDepth, stack.length);
        Monitors.Contention contention = monitors.contention(found);
        if (contention.lock() != null) {
            // The name of a lock contains its identity hash code.
            Hooks.beforeHashCode(contention.lock());
        }
        try {
            Constructor<ThreadInfo> constructor = ThreadInfo.class.getDeclaredConstructor(
                    Thread.class,
                    int.class,
                    Object.class,
                    Thread.class,
                    long.class,
                    long.class,
                    long.class,
                    long.class,
                    StackTraceElement[].class);
            constructor.setAccessible(true);
            return constructor.newInstance(
                    found,
                    STATES.get(found.getState()),
                    contention.lock(),
                    contention.owner(),
                    contention.blockedCount(),
                    -1,
                    contention.waitedCount(),
                    -1,
                    List.of(stack).subList(0, depth).toArray(StackTraceElement[]::new));
        } catch (ReflectiveOperationException impossible) {
            throw new IllegalStateException(impossible);
        }
    }
}
