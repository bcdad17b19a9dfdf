package com.example;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.orrery.programs.Definitions;
import dev.orrery.programs.Node;
import dev.orrery.programs.Sim;
import dev.orrery.sim.random.Seed;
import java.beans.Introspector;
import java.io.ObjectStreamClass;
import java.io.Serializable;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.ref.ReferenceQueue;
import java.lang.ref.WeakReference;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.ListResourceBundle;
import java.util.ResourceBundle;
import java.util.UUID;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.ConstantDynamic;
import org.objectweb.asm.Handle;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/** Tests that a boot with reused classes finds nothing of an earlier boot. {@code JdkTest} runs them in a process with the agent. */
// The mutable static state is the subject, and some members exist only for their effect on initialization.
@SuppressWarnings({"MutablePublicArray", "UnnecessaryStringBuilder", "UnusedMethod", "UnusedVariable"})
public final class ReuseTrials {
    private static final List<String> ORDER = new ArrayList<>();
    private static int nodes;

    private interface Observation extends Node.Task<Object, Exception> {}

    private record Boot(String observed, Object module) {}

    /** Boots a node. A node with a new name gets a new class loader. */
    private static Boot boot(String node, long seed, Observation code) {
        List<Boot> result = new ArrayList<>();
        Sim.run(new Seed(seed), sim -> {
            Node started = sim.start(node);
            result.add(new Boot(String.valueOf(started.call(code)), started.call(() -> ReuseTrials.class.getModule())));
        });
        return result.get(0);
    }

    /** Returns what seed 1 observes, after checking that it is the same in a new loader and after seed 2 in a reused loader. */
    private static String inEachBoot(Observation code) {
        String node = "node" + ++nodes;
        Boot first = boot(node, 1, code);
        boot(node, 2, code);
        Boot later = boot(node, 1, code);
        assertSame(first.module, later.module, "the classes were not reused");
        assertEquals(first.observed, later.observed);
        return first.observed;
    }

    /** Compares each boot with the JVM, which runs the same code on the test's own classes. */
    private static void assertAsOnTheJvm(Observation code) throws Exception {
        assertEquals(String.valueOf(code.call()), inEachBoot(code));
    }

    private static final class Counter {
        static final List<String> NAMES = new ArrayList<>();
        static long count;
    }

    @Test
    void staticFieldsStartAnew() throws Exception {
        assertAsOnTheJvm(() -> List.of(++Counter.count, Counter.NAMES.add("a"), Counter.NAMES.size()));
    }

    private interface Shared {
        int[] CELL = {0};
    }

    private static final class Heir implements Shared {
        static int increment() {
            return ++CELL[0];
        }
    }

    @Test
    void compiledCodeSeesTheNewFieldsOfAnInterface() throws Exception {
        assertAsOnTheJvm(() -> {
            for (int i = 0; i < 200_000; i++) {
                Heir.increment();
            }
            return List.of(
                    Shared.CELL[0], ((int[]) Shared.class.getField("CELL").get(null))[0]);
        });
    }

    private enum Level {
        HIGH
    }

    @Retention(RetentionPolicy.RUNTIME)
    private @interface Marked {
        Level value() default Level.HIGH;
    }

    /** A bean with annotations. */
    @Marked
    public interface Bean {
        /** Returns a property. */
        @Marked(Level.HIGH)
        String getName();
    }

    @Test
    void cachesOfTheJdkHoldNoEarlierEnumConstant() throws Exception {
        assertAsOnTheJvm(() -> {
            Bean proxy = (Bean) Proxy.newProxyInstance(
                    Bean.class.getClassLoader(),
                    new Class<?>[] {Bean.class},
                    (self, method, arguments) -> String.valueOf(isHigh(method)));
            return List.of(
                    Bean.class.getAnnotation(Marked.class).value() == Level.HIGH,
                    isHigh(Bean.class.getMethod("getName")),
                    isHigh(Introspector.getBeanInfo(Bean.class)
                            .getPropertyDescriptors()[0]
                            .getReadMethod()),
                    proxy.getName(),
                    Level.valueOf("HIGH") == Level.HIGH,
                    EnumSet.allOf(Level.class).iterator().next() == Level.HIGH);
        });
    }

    private static boolean isHigh(Method method) {
        return method.getAnnotation(Marked.class).value() == Level.HIGH;
    }

    /** A bundle with mutable state. */
    public static final class Texts extends ListResourceBundle {
        @Override
        protected Object[][] getContents() {
            return new Object[][] {{"text", new StringBuilder()}};
        }
    }

    @Test
    void resourceBundleIsCreatedAgain() throws Exception {
        assertAsOnTheJvm(() -> ((StringBuilder)
                        ResourceBundle.getBundle(Texts.class.getName()).getObject("text"))
                .append('x')
                .toString());
    }

    @Test
    void hashCodeOfALambdaExpressionFollowsTheSeed() {
        Observation hash = () -> ((Runnable) () -> {}).hashCode();
        String fresh = inEachBoot(hash);
        assertEquals(false, fresh.equals(boot("node" + nodes, 2, hash).observed));
    }

    private static String note(String name) {
        ORDER.add(name);
        return name;
    }

    private interface WithDefault {
        String NAME = note("interface with a default method");

        default void run() {}
    }

    private interface Plain {
        String PLAIN = note("plain interface");
    }

    private static class Base {
        static final String BASE = note("base");

        static synchronized void work() {}
    }

    private static final class Derived extends Base implements WithDefault, Plain {
        static final String DERIVED = note("derived");

        Derived(String unused) {}
    }

    private static final class ByHandle {
        static String value = note("by a handle");
    }

    private static final class ByName {
        static final String VALUE = note("by name");
    }

    @Test
    void classesAreInitializedInTheOrderOfTheJvm() throws Exception {
        assertAsOnTheJvm(() -> {
            Derived.work();
            note(Derived.BASE + " again");
            Object unused = new Derived(note("argument"));
            note(Derived.PLAIN + " again");
            note(MethodHandles.lookup()
                            .findStaticVarHandle(ByHandle.class, "value", String.class)
                            .get() + " again");
            Class.forName(ByName.class.getName(), false, ByName.class.getClassLoader());
            note("loaded");
            Class.class.getMethod("forName", String.class).invoke(null, ByName.class.getName());
            return ORDER;
        });
    }

    private static final class Failing {
        static final int VALUE = Integer.parseInt("x");

        static synchronized int get() {
            return VALUE;
        }
    }

    @Test
    void failedInitializerRunsAgainInTheNextBoot() throws Exception {
        assertAsOnTheJvm(() -> List.of(
                assertThrows(LinkageError.class, Failing::get).getClass().getName(),
                assertThrows(LinkageError.class, Failing::get)
                        .getCause()
                        .getClass()
                        .getName()));
    }

    @SuppressWarnings("serial")
    private static final class Inspected implements Serializable {
        static final List<String> CALLERS = Arrays.stream(new Throwable().getStackTrace())
                .limit(2)
                .map(StackTraceElement::getMethodName)
                .toList();
        static final String WALKED = StackWalker.getInstance()
                .walk(frames -> frames.findFirst().orElseThrow().getMethodName());

        static Object all() {
            return List.of(CALLERS, WALKED, Counter.NAMES == null);
        }
    }

    @Test
    void reflectionAndStackTracesShowTheOriginalClass() throws Exception {
        assertAsOnTheJvm(() -> List.of(
                Inspected.all(),
                Modifier.toString(Inspected.class.getDeclaredField("CALLERS").getModifiers()),
                Inspected.class.getDeclaredMethods().length,
                ObjectStreamClass.lookup(Inspected.class).getSerialVersionUID()));
    }

    /** Returns the class file of a supplier of a constant or a static field. */
    private static byte[] supplier(String name, Object constant) {
        ClassWriter type = new ClassWriter(ClassWriter.COMPUTE_MAXS);
        type.visit(Opcodes.V17, Opcodes.ACC_PUBLIC, name, null, "java/lang/Object", null);
        MethodVisitor code =
                type.visitMethod(Opcodes.ACC_PUBLIC | Opcodes.ACC_STATIC, "get", "()Ljava/lang/Object;", null, null);
        if (constant instanceof Field field) {
            code.visitFieldInsn(
                    Opcodes.GETSTATIC,
                    Type.getInternalName(field.getDeclaringClass()),
                    field.getName(),
                    Type.getDescriptor(field.getType()));
        } else {
            code.visitLdcInsn(constant);
        }
        code.visitInsn(Opcodes.ARETURN);
        code.visitMaxs(0, 0);
        return type.toByteArray();
    }

    @Test
    void eachBootCanGenerateAnotherClassWithTheSameName() {
        String name = "com.example.Generated";
        String observed = inEachBoot(() -> {
            ClassLoader loader = ReuseTrials.class.getClassLoader();
            assertThrows(ClassNotFoundException.class, () -> Class.forName(name));
            assertThrows(ClassNotFoundException.class, () -> loader.loadClass(name));
            String constant = UUID.randomUUID().toString();
            Class<?> type = MethodHandles.lookup().defineClass(supplier(name.replace('.', '/'), constant));
            return List.of(
                    type.getName(),
                    Class.forName(name) == type && loader.loadClass(name) == type,
                    type.getMethod("get").invoke(null).equals(constant));
        });
        assertEquals(List.of(name, true, true).toString(), observed);
    }

    @Test
    void classesAreLoadedAgainIfTheJvmKeepsAnObjectForThem() {
        Observation code = () -> MethodHandles.lookup()
                .defineClass(supplier(
                        "com/example/Dynamic",
                        new ConstantDynamic(
                                "HIGH",
                                "Lcom/example/ReuseTrials$Level;",
                                new Handle(
                                        Opcodes.H_INVOKESTATIC,
                                        "java/lang/invoke/ConstantBootstraps",
                                        "enumConstant",
                                        "(Ljava/lang/invoke/MethodHandles$Lookup;Ljava/lang/String;Ljava/lang/Class;)"
                                                + "Ljava/lang/Enum;",
                                        false))))
                .getName();
        assertNotSame(boot("dynamic", 1, code).module, boot("dynamic", 1, code).module);
    }

    @Test
    void hiddenClassInitializesTheClassesThatItUses() throws Exception {
        assertAsOnTheJvm(() -> MethodHandles.lookup()
                .defineHiddenClass(supplier("com/example/Hidden", Level.class.getField("HIGH")), true)
                .lookupClass()
                .getMethod("get")
                .invoke(null));
    }

    @Test
    void classesAreLoadedAgainIfTheProgramBypassesTheLookup() {
        Observation code =
                () -> Definitions.define(ReuseTrials.class.getClassLoader(), supplier("com/example/Unnamed", 1))
                        .getName();
        assertNotSame(boot("unnamed", 1, code).module, boot("unnamed", 1, code).module);
    }

    @Test
    void hashCodeOfAClassDoesNotDependOnItsFirstUse() {
        assertEquals("true", inEachBoot(() -> {
            MethodType.methodType(Counter.class);
            return Counter.class.hashCode() == (Counter.class.getName().hashCode() & Integer.MAX_VALUE);
        }));
    }

    @Test
    void propertyTurnsReuseOff() {
        System.setProperty("orrery.reuse", "false");
        try {
            assertNotSame(boot("plain", 1, () -> 0).module, boot("plain", 1, () -> 0).module);
        } finally {
            System.clearProperty("orrery.reuse");
        }
    }

    @Test
    void referenceIsClearedOnlyWhenTheProgramAsksForACollection() {
        assertEquals("[false, true]", inEachBoot(() -> {
            WeakReference<Object> reference = new WeakReference<>(new Object(), new ReferenceQueue<>());
            // A collection that the program did not ask for.
            Supplier<Boolean> isCleared = () -> reference.refersTo(null);
            System.class.getMethod("gc").invoke(null);
            boolean before = isCleared.get();
            System.gc();
            return List.of(before, isCleared.get());
        }));
    }
}
