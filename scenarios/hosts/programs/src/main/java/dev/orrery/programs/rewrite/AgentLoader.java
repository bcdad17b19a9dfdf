package dev.orrery.programs.rewrite;

import com.sun.tools.attach.VirtualMachine;
import java.io.IOException;
import java.io.OutputStream;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.jar.Attributes;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;

/** Loads the agent into a virtual machine that was started without it. A second process does this, since the JDK lets none attach to itself. */
final class AgentLoader {
    private AgentLoader() {}

    /** Loads an agent into another process. The arguments are the id of this process and the jar of the agent. */
    public static void main(String[] arguments) {
        try {
            VirtualMachine target = VirtualMachine.attach(arguments[0]);
            target.loadAgent(arguments[1]);
            target.detach();
        } catch (Exception refused) {
            System.out.print(refused.getMessage());
        }
    }

    /** Loads the agent into this process, and returns the reason if that fails. */
    static String load() {
        try {
            Path jar = writeJar();
            Path classes = Path.of(AgentLoader.class
                    .getProtectionDomain()
                    .getCodeSource()
                    .getLocation()
                    .toURI());
            ProcessBuilder command = new ProcessBuilder(
                    Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                    "-cp",
                    classes.toString(),
                    AgentLoader.class.getName(),
                    Long.toString(ProcessHandle.current().pid()),
                    jar.toString());
            // Options such as the port of a debugger are for this process only.
            command.environment().remove("JAVA_TOOL_OPTIONS");
            command.environment().remove("JDK_JAVA_OPTIONS");
            Process loader = command.redirectErrorStream(true).start();
            String refusal = new String(loader.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
            ProgramAgent.unlink(jar);
            return refusal;
        } catch (IOException | URISyntaxException failed) {
            return failed.toString();
        }
    }

    /** Writes a jar that names the agent, whose classes are on the class path. */
    private static Path writeJar() throws IOException {
        Manifest manifest = new Manifest();
        Attributes entries = manifest.getMainAttributes();
        entries.put(Attributes.Name.MANIFEST_VERSION, "1.0");
        entries.putValue("Agent-Class", ProgramAgent.class.getName());
        entries.putValue("Can-Redefine-Classes", "true");
        entries.putValue("Can-Retransform-Classes", "true");
        Path jar = Files.createTempFile("orrery-agent", ".jar");
        jar.toFile().deleteOnExit();
        try (OutputStream out = Files.newOutputStream(jar)) {
            new JarOutputStream(out, manifest).close();
        }
        return jar;
    }
}
