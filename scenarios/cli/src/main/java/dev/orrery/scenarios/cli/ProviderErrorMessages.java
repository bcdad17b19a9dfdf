package dev.orrery.scenarios.cli;

import dev.orrery.sim.BrokenInvariant;
import java.io.File;
import java.io.IOException;
import java.net.URL;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.ServiceConfigurationError;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Explains errors in systems, workloads, checks and models that users add to the class path. The messages name the file below
 * {@code META-INF/services}, the class in it, and the error.
 */
final class ProviderErrorMessages {
    private static final String SERVICES = "META-INF/services/";

    private ProviderErrorMessages() {}

    /** Returns the explanation of an error; null if it was not caused by a provider that the class loader can find. */
    static @Nullable String explain(Throwable error, ClassLoader classes) {
        if (error instanceof UnsupportedClassVersionError later) {
            return later.getMessage() + "; compile it for Java "
                    + Runtime.version().feature() + " (javac --release), or start Orrery with a newer Java"
                    + " (JAVA_HOME)";
        }
        if (error instanceof LinkageError unlinked && isOfUser(unlinked)) {
            return "your code threw " + BrokenInvariant.describe(unlinked)
                    + "; check that the CLASSPATH has the library versions that it was compiled with";
        }
        if (!(error instanceof ServiceConfigurationError) || error.getMessage() == null) {
            return null;
        }
        String message = error.getMessage();
        String service = message.substring(0, Math.max(0, message.indexOf(':')));
        String provider = providerNamedIn(message, service, classes);
        return provider == null ? message : provider + reason(message, service, error.getCause());
    }

    /** Returns whether the error arose in the user's code, or because one of its classes lacks a method that Orrery calls. */
    private static boolean isOfUser(LinkageError error) {
        Throwable origin = error.getCause() == null ? error : error.getCause();
        return error instanceof AbstractMethodError
                || Stream.of(origin.getStackTrace())
                        .map(StackTraceElement::getClassName)
                        .filter(name -> !name.matches("(javax?|jdk|sun)\\..*"))
                        .findFirst()
                        .filter(name -> !name.matches("(dev\\.orrery|orrery\\.shaded|org\\.jfree)\\..*"))
                        .isPresent();
    }

    /** Returns the file and the class that the message is about, as the beginning of a sentence. */
    private static @Nullable String providerNamedIn(String message, String service, ClassLoader classes) {
        try {
            for (URL file : Collections.list(classes.getResources(SERVICES + service))) {
                String text;
                try (var stream = file.openStream()) {
                    text = new String(stream.readAllBytes(), StandardCharsets.UTF_8);
                }
                for (String line : text.split("\\R", -1)) {
                    String name = line.replaceFirst("#.*", "").strip();
                    if (!name.isEmpty() && (message + " ").contains(" " + name + " ")) {
                        return path(file) + " lists the class " + name + ", which ";
                    }
                }
            }
        } catch (IOException unreadable) {
            return null;
        }
        return null;
    }

    private static String path(URL file) {
        String decoded = URLDecoder.decode(file.toString().replace("+", "%2B"), StandardCharsets.UTF_8);
        return new File(decoded.replaceFirst("^(jar:)?file:", "")).getPath();
    }

    private static String reason(String message, String service, @Nullable Throwable cause) {
        if (message.endsWith(" not found")) {
            return "is not on the class path";
        }
        if (message.endsWith(" not a subtype")) {
            return "does not implement " + service;
        }
        Throwable root = cause;
        while (root != null && root.getCause() != null) {
            root = root.getCause();
        }
        if (root instanceof NoSuchMethodException) {
            return "has no public no-argument constructor";
        }
        if (root instanceof NoClassDefFoundError || root instanceof ClassNotFoundException) {
            return "needs the class " + String.valueOf(root.getMessage()).replace('/', '.')
                    + ", which is not on the class path";
        }
        return "cannot be instantiated: " + (root == null ? message : BrokenInvariant.describe(root));
    }
}
