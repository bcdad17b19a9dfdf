package comparison;

import static comparison.Steps.*;

import java.lang.foreign.*;
import java.nio.channels.*;
import java.nio.file.*;

/** Parts of the JDK that JDK 21 does not have. */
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
        }
    }
}
