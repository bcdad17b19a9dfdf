package comparison;

import static comparison.Steps.*;

import java.lang.foreign.*;
import java.nio.channels.*;
import java.nio.file.*;

/** Recent additions to the JDK, such as scoped values and foreign memory. */
public final class Recent {
    private Recent() {}

    public static void main(String... names) {
        run(Recent.class, names);
    }

    static void scopedValue() throws Exception {
        ScopedValue<String> v = ScopedValue.newInstance();
        ScopedValue.where(v, "a").run(() -> {
            print(v.get());
            sleep(5);
            print("after waiting " + v.get());
            ScopedValue.where(v, "b").run(() -> {
                sleep(5);
                print(v.get());
            });
            print(v.get());
        });
        print(v.isBound());
        attempt("get unbound", v::get);
    }

    static void scopedValueInThreads() throws Exception {
        ScopedValue<String> v = ScopedValue.newInstance();
        Thread a = start(() -> ScopedValue.where(v, "A").run(() -> {
            for (int i = 0; i < 3; i++) {
                sleep(100);
                if (!v.get().equals("A")) print("wrong");
            }
            print("A done");
        }));
        sleep(100);
        print("main bound " + v.isBound());
        a.join();
    }

    static void mappedSegment() throws Exception {
        Path path = Path.of("a");
        Files.writeString(path, "12345");
        try (FileChannel channel = FileChannel.open(path);
                Arena arena = Arena.ofConfined()) {
            MemorySegment memory = channel.map(FileChannel.MapMode.READ_ONLY, 1, 4, arena);
            print(memory.byteSize() + " " + (char) memory.get(ValueLayout.JAVA_BYTE, 0));
            memory.load();
            print(memory.isLoaded());
        }
    }

    private static java.lang.invoke.MethodHandle function(String name, FunctionDescriptor type) {
        Linker linker = Linker.nativeLinker();
        return linker.downcallHandle(linker.defaultLookup().find(name).orElseThrow(), type);
    }

    static void nativeMemory() throws Throwable {
        var malloc = function("malloc", FunctionDescriptor.of(ValueLayout.ADDRESS, ValueLayout.JAVA_LONG));
        var free = function("free", FunctionDescriptor.ofVoid(ValueLayout.ADDRESS));
        MemorySegment memory = ((MemorySegment) malloc.invokeExact(8L)).reinterpret(8);
        memory.set(ValueLayout.JAVA_LONG, 0, 42);
        print(memory.get(ValueLayout.JAVA_LONG, 0));
        free.invokeExact(memory);
        int page = (int) function("getpagesize", FunctionDescriptor.of(ValueLayout.JAVA_INT))
                .invokeExact();
        print(Integer.bitCount(page));
        var advise = function(
                "posix_madvise",
                FunctionDescriptor.of(
                        ValueLayout.JAVA_INT, ValueLayout.ADDRESS, ValueLayout.JAVA_LONG, ValueLayout.JAVA_INT));
        print((int) advise.invokeExact(Arena.global().allocate(page, page), (long) page, 0));
    }

    static void preparedNativeCalls() {
        Linker linker = Linker.nativeLinker();
        print(linker.defaultLookup().find("no_such_function").isPresent());
        print(function("getpid", FunctionDescriptor.of(ValueLayout.JAVA_INT)).type());
        print(linker.downcallHandle(FunctionDescriptor.of(MemoryLayout.structLayout(ValueLayout.JAVA_INT)))
                .type());
        var nothing = java.lang.invoke.MethodHandles.zero(void.class);
        print(linker.upcallStub(nothing, FunctionDescriptor.ofVoid(), Arena.global())
                .byteSize());
    }
}
