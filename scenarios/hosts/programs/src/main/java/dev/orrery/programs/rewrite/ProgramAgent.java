package dev.orrery.programs.rewrite;

import dev.orrery.sim.system.Linux;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.lang.instrument.Instrumentation;
import java.lang.instrument.UnmodifiableClassException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.jar.JarOutputStream;
import org.jspecify.annotations.Nullable;

/**
 * The Java agent that prepares a virtual machine for simulated programs. The first program loads it, unless {@code -javaagent:orrery-programs.jar}
 * has done so. It is for tests, and changes classes of the JDK, so never add it to a virtual machine that serves users.
 */
public final class ProgramAgent {
    static final int TESTED_JDK = 25;

    private static final String HOOK_PACKAGE = "dev/orrery/programs/hook/";
    private static final List<String> HOOK_CLASSES = List.of(
            "ClassState",
            "Downcalls",
            "Hooks",
            "IdentityHashes",
            "Machine",
            "MapCalls",
            "Memory",
            "RawFields",
            "Reflections",
            "ReusedClasses",
            "ReusedClasses$Switch",
            "StaticFields",
            "Statics",
            "ThreadSwitch");

    private static volatile boolean isInstalled;

    /** The reason why the agent could not be loaded; null before the attempt. */
    private static @Nullable String refusal;

    private ProgramAgent() {}

    /** Installs the agent in a virtual machine that runs already. */
    public static void agentmain(String arguments, Instrumentation instrumentation)
            throws IOException, UnmodifiableClassException, ReflectiveOperationException {
        premain(arguments, instrumentation);
    }

    /** Called by the virtual machine before the program's own main method. */
    public static void premain(String arguments, Instrumentation instrumentation)
            throws IOException, UnmodifiableClassException, ReflectiveOperationException {
        // Only a constant is safe here, because the JVM must also start without sim-core on its class path.
        if (!Linux.NAME.equals(System.getProperty("os.name"))) {
            return;
        }
        if (Runtime.version().feature() != TESTED_JDK) {
            System.err.println("orrery: simulated programs are tested on JDK " + TESTED_JDK
                    + ", and may behave differently on JDK " + Runtime.version().feature());
        }
        Path jar = hooks();
        instrumentation.appendToBootstrapClassLoaderSearch(new JarFile(jar.toFile()));
        unlink(jar);
        // The class is not initialized yet, since it needs the packages that are opened here.
        Module hooks =
                Class.forName("dev.orrery.programs.hook.Hooks", false, null).getModule();
        Module ours = ProgramAgent.class.getModule();
        instrumentation.redefineModule(
                Object.class.getModule(),
                Set.of(),
                Map.of(
                        "jdk.internal.vm", Set.of(hooks),
                        "jdk.internal.vm.annotation", Set.of(hooks),
                        "jdk.internal.misc", Set.of(hooks)),
                Map.of("java.lang", Set.of(hooks)),
                Set.of(),
                Map.of());
        for (Module module : ModuleLayer.boot().modules()) {
            Map<String, Set<Module>> opened = new HashMap<>();
            module.getPackages().forEach(name -> opened.put(name, Set.of(ours)));
            instrumentation.redefineModule(module, Set.of(), Map.of(), opened, Set.of(), Map.of());
        }
        // The hooks are initialized first, since this uses classes that will call them.
        Class.forName("dev.orrery.programs.hook.Hooks", true, null);
        Class.forName("dev.orrery.programs.hook.Memory", true, null);
        Class.forName("dev.orrery.programs.hook.IdentityHashes", true, null);
        Class.forName("dev.orrery.programs.hook.Reflections", true, null);
        Class.forName("dev.orrery.programs.hook.ClassState", true, null)
                .getMethod("beforeUse", Class.class)
                .invoke(null, ProgramAgent.class);
        // It starts threads for the whole virtual machine when it is first used, which must not be a simulated one.
        Class.forName("java.lang.VirtualThread", true, null);
        // The JDK would warn the first process that loads native code, and no later one.
        Method enableNativeAccess = Module.class.getDeclaredMethod("implAddEnableNativeAccessToAllUnnamed");
        enableNativeAccess.setAccessible(true);
        enableNativeAccess.invoke(null);
        JdkMembers.require(JdkChanges.members());
        JdkRewriter rewriter = new JdkRewriter();
        // The rewriter must never be asked to rewrite a class that it needs itself.
        JdkRewriter.warmUp();
        instrumentation.addTransformer(rewriter, true);
        instrumentation.addTransformer(new CustomLoaderRewriter());
        instrumentation.retransformClasses(Arrays.stream(instrumentation.getAllLoadedClasses())
                .filter(loaded -> !loaded.isArray()
                        && JdkRewriter.isRewritten(
                                loaded.getModule(), loaded.getName().replace('.', '/'))
                        && instrumentation.isModifiableClass(loaded))
                .toArray(Class<?>[]::new));
        isInstalled = true;
    }

    /** Loads the agent if it is missing. This takes seconds, so it belongs before a simulation, in which it would look like an endless loop. */
    public static synchronized void load() {
        if (!isInstalled && refusal == null && Linux.isHost()) {
            refusal = AgentLoader.load();
        }
    }

    /** Returns whether the agent is installed. */
    public static boolean isInstalled() {
        return isInstalled;
    }

    /** Checks that programs can be simulated here. */
    public static void require() {
        if (!isInstalled) {
            Linux.require("unmodified Java applications");
            throw new IllegalStateException("the agent for simulated programs could not be loaded (" + refusal
                    + "): add -javaagent:…/orrery-programs.jar to the JVM options (in Maven, to"
                    + " Surefire's argLine)");
        }
    }

    /** Deletes a jar that the JVM has already opened, because a test JVM that is halted deletes nothing at exit. */
    static void unlink(Path jar) {
        try {
            Files.delete(jar);
        } catch (IOException inUse) {
            // Windows cannot delete an open file.
        }
    }

    /** Writes the classes for the boot class loader into a jar. */
    private static Path hooks() throws IOException {
        Path file = Files.createTempFile("orrery-hooks", ".jar");
        file.toFile().deleteOnExit();
        try (OutputStream out = Files.newOutputStream(file);
                JarOutputStream jar = new JarOutputStream(out)) {
            for (String name : HOOK_CLASSES) {
                String path = HOOK_PACKAGE + name + ".class";
                try (InputStream in = ProgramAgent.class.getClassLoader().getResourceAsStream(path)) {
                    if (in == null) {
                        throw new IOException(path + " is missing from the agent's jar");
                    }
                    write(jar, path, in.readAllBytes());
                }
            }
            write(jar, ThreadSwitchWriter.SWITCH + ".class", ThreadSwitchWriter.threadSwitch());
            write(jar, ThreadSwitchWriter.PARKING + ".class", ThreadSwitchWriter.parking());
        }
        return file;
    }

    private static void write(JarOutputStream jar, String path, byte[] content) throws IOException {
        jar.putNextEntry(new JarEntry(path));
        jar.write(content);
        jar.closeEntry();
    }
}
