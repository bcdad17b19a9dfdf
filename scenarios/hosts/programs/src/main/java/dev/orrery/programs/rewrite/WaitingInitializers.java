package dev.orrery.programs.rewrite;

import static dev.orrery.programs.rewrite.HookCalls.HOOKS;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.objectweb.asm.Attribute;
import org.objectweb.asm.ByteVector;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/**
 * A visitor that guards the uses of other classes, and marks a class whose static initializer reaches a blocking call through the class's own
 * methods. The mark is a part of the class file, so it is cached with the file.
 */
final class WaitingInitializers extends ClassVisitor {
    private static final byte[] MARK = "orrery:waits".getBytes(StandardCharsets.UTF_8);
    private static final String INITIALIZER = "<clinit>()V";

    /** The node of the call graph that stands for all blocking calls. */
    private static final String WAIT = "";

    /** The names of blocking methods, by class. */
    private static final Map<String, Set<String>> BLOCKING = Map.ofEntries(
            Map.entry(HOOKS, Set.of("await")),
            Map.entry("java/io/FileDescriptor", Set.of("sync")),
            Map.entry("java/lang/Thread", Set.of("sleep", "join")),
            Map.entry("java/net/DatagramSocket", Set.of("receive")),
            Map.entry("java/net/HttpURLConnection", Set.of("connect", "getInputStream", "getResponseCode")),
            Map.entry("java/net/ServerSocket", Set.of("accept")),
            Map.entry("java/net/Socket", Set.of("<init>", "connect", "getInputStream")),
            Map.entry("java/net/http/HttpClient", Set.of("send")),
            Map.entry("java/nio/channels/FileChannel", Set.of("force")),
            Map.entry("java/nio/channels/ServerSocketChannel", Set.of("accept")),
            Map.entry("java/nio/channels/SocketChannel", Set.of("open", "connect", "read")),
            Map.entry("java/sql/DriverManager", Set.of("getConnection")),
            Map.entry("java/util/concurrent/CompletableFuture", Set.of("get")),
            Map.entry("java/util/concurrent/Future", Set.of("get")),
            Map.entry("java/util/concurrent/FutureTask", Set.of("get")),
            Map.entry("javax/sql/DataSource", Set.of("getConnection")));

    /** The names of blocking methods in any class of {@code java.util.concurrent}. */
    private static final Set<String> CONCURRENT = Set.of(
            "acquire",
            "await",
            "awaitTermination",
            "invokeAll",
            "invokeAny",
            "join",
            "lock",
            "lockInterruptibly",
            "park",
            "parkNanos",
            "sleep",
            "take",
            "tryAcquire",
            "tryLock");

    private final boolean hasGuards;
    private final boolean guardsCalls;
    private final Map<String, List<String>> calls = new HashMap<>();
    private String self = "";
    /** Whether any call of another class outside the JDK counts as blocking. */
    private boolean isSuspicious;

    /** @param guardsCalls whether calls of static methods need a guard, because they may lead to a class that is not reusable */
    WaitingInitializers(ClassVisitor next, boolean hasGuards, boolean guardsCalls) {
        super(Opcodes.ASM9, next);
        this.hasGuards = hasGuards;
        this.guardsCalls = guardsCalls;
    }

    /**
     * Returns whether the initializer of a class calls another class outside the JDK, other than to get a logger. Such a call may open a connection.
     * This is true of too many library classes to move them all.
     */
    static boolean callsOtherClasses(byte[] bytes) {
        WaitingInitializers scan = new WaitingInitializers(
                new ClassVisitor(Opcodes.ASM9) {}, /* hasGuards= */ false, /* guardsCalls= */ false);
        scan.isSuspicious = true;
        new ClassReader(bytes).accept(scan, ClassReader.SKIP_DEBUG | ClassReader.SKIP_FRAMES);
        return scan.waits(INITIALIZER, new HashSet<>());
    }

    /** Returns whether a rewritten class file has the mark. ASM writes unknown attributes last. */
    static boolean isMarked(byte[] bytes) {
        return Arrays.equals(bytes, Math.max(0, bytes.length - MARK.length), bytes.length, MARK, 0, MARK.length);
    }

    @Override
    public void visit(int version, int access, String name, String signature, String parent, String[] interfaces) {
        self = name;
        super.visit(version, access, name, signature, parent, interfaces);
    }

    private boolean isGuarded(String type) {
        return hasGuards && !type.equals(self) && ClassUses.isOutsideJdk(type);
    }

    @Override
    public MethodVisitor visitMethod(int access, String method, String type, String signature, String[] exceptions) {
        List<String> called = new ArrayList<>();
        calls.put(method + type, called);
        return new ClassUses(super.visitMethod(access, method, type, signature, exceptions), this::isGuarded) {
            @Override
            public void visitMethodInsn(int opcode, String owner, String name, String descriptor, boolean isInterface) {
                if (owner.equals(self)) {
                    called.add(name + descriptor);
                } else if (BLOCKING.getOrDefault(owner, Set.of()).contains(name)
                        || (owner.startsWith("java/util/concurrent/") && CONCURRENT.contains(name))
                        || (isSuspicious
                                && isOutsideJdk(owner)
                                && !name.startsWith("getLog")
                                && !name.equals("values")
                                && !name.equals("ordinal"))
                        // Many initializers call synchronized methods of their own class, which are rarely contended.
                        || (name.equals("monitorEnter") && method.equals("<clinit>"))) {
                    called.add(WAIT);
                }
                if (guardsCalls && opcode == Opcodes.INVOKESTATIC && !isInterface) {
                    guard(owner);
                }
                if (owner.equals("java/lang/Class") && name.equals("forName") && !descriptor.contains("Module")) {
                    boolean usesCaller = !descriptor.contains("ClassLoader");
                    if (usesCaller) {
                        super.visitLdcInsn(Type.getObjectType(self));
                    }
                    String hook = usesCaller ? descriptor.replace(")", "Ljava/lang/Class;)") : descriptor;
                    super.visitMethodInsn(opcode, HOOKS, name, hook, false);
                } else {
                    super.visitMethodInsn(opcode, owner, name, descriptor, isInterface);
                }
            }
        };
    }

    private boolean waits(String method, Set<String> visited) {
        return method.equals(WAIT)
                || (visited.add(method)
                        && calls.getOrDefault(method, List.of()).stream().anyMatch(next -> waits(next, visited)));
    }

    @Override
    public void visitEnd() {
        if (waits(INITIALIZER, new HashSet<>())) {
            super.visitAttribute(new Attribute("OrreryWaits") {
                @Override
                protected ByteVector write(ClassWriter writer, byte[] code, int length, int maxStack, int maxLocals) {
                    return new ByteVector().putByteArray(MARK, 0, MARK.length);
                }
            });
        }
        super.visitEnd();
    }
}
