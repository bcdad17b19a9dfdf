package dev.orrery.programs.hook;

import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.SymbolLookup;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.util.List;
import java.util.Optional;

/** The calls of native functions through {@code java.lang.foreign}. A program can prepare any call, but can make only a few harmless calls. */
public final class Downcalls {
    /** The functions that really run. They manage memory, as direct buffers do. */
    private static final List<String> REAL = List.of("malloc", "calloc", "realloc", "free");

    /** The functions that return zero without running. A simulated mapping has no real pages, and {@code dlsym} finds nothing. */
    private static final List<String> IGNORED = List.of("madvise", "posix_madvise", "dlsym");

    private static final List<String> PAGE_SIZE = List.of("getpagesize");
    private static final int PAGE_BYTES = 4_096;

    private static final MethodHandle ADDRESS;
    private static final MethodHandle IS_REAL;
    private static final MethodHandle RESULT;
    private static final long[] REAL_ADDRESSES = find(REAL);
    private static final long[] IGNORED_ADDRESSES = find(IGNORED);
    private static final long[] PAGE_SIZE_ADDRESSES = find(PAGE_SIZE);

    static {
        try {
            MethodHandles.Lookup lookup = MethodHandles.lookup();
            ADDRESS = lookup.findVirtual(MemorySegment.class, "address", MethodType.methodType(long.class));
            IS_REAL = lookup.findStatic(Downcalls.class, "isReal", MethodType.methodType(boolean.class, long.class));
            RESULT = lookup.findStatic(
                    Downcalls.class, "result", MethodType.methodType(Object.class, Object.class, long.class));
        } catch (ReflectiveOperationException other) {
            throw new ExceptionInInitializerError(other);
        }
    }

    private Downcalls() {}

    /** Returns the addresses of functions in the C library, with -1 for a missing function. */
    private static long[] find(List<String> names) {
        SymbolLookup library = Linker.nativeLinker().defaultLookup();
        long[] addresses = new long[names.size()];
        for (int i = 0; i < addresses.length; i++) {
            Optional<MemorySegment> symbol = library.find(names.get(i));
            addresses[i] = symbol.isEmpty() ? -1 : symbol.get().address();
        }
        return addresses;
    }

    /** Returns a handle that checks the function, which is its first parameter, in each call. */
    static MethodHandle guard(MethodHandle call) {
        List<Class<?>> parameters = call.type().parameterList();
        Object zero = call.type().returnType().isInstance(MemorySegment.NULL) ? MemorySegment.NULL : (Object) 0;
        MethodHandle result = MethodHandles.filterArguments(RESULT.bindTo(zero), 0, ADDRESS);
        MethodHandle simulated = MethodHandles.dropArguments(result, 1, parameters.subList(1, parameters.size()));
        return MethodHandles.guardWithTest(
                MethodHandles.filterArguments(IS_REAL, 0, ADDRESS), call, simulated.asType(call.type()));
    }

    // Called through IS_REAL.
    @SuppressWarnings("UnusedMethod")
    private static boolean isReal(long function) {
        return contains(REAL_ADDRESSES, function) || !Hooks.isSimulated();
    }

    // Called through RESULT.
    @SuppressWarnings("UnusedMethod")
    private static Object result(Object zero, long function) {
        if (contains(IGNORED_ADDRESSES, function)) {
            return zero;
        }
        if (contains(PAGE_SIZE_ADDRESSES, function)) {
            return PAGE_BYTES;
        }
        throw Hooks.refusal(Hooks.NATIVE_CODE);
    }

    private static boolean contains(long[] addresses, long function) {
        for (long each : addresses) {
            if (each == function) {
                return true;
            }
        }
        return false;
    }
}
