package dev.orrery.programs.file;

import static dev.orrery.programs.file.SystemCalls.ACCESS_MODE;
import static dev.orrery.programs.file.SystemCalls.CREATE;
import static dev.orrery.programs.file.SystemCalls.TRUNCATE;

import java.io.File;
import java.util.Set;

/** The files of the real machine that a program can read: those of the JDK and of the class path. It cannot change them. */
final class RealFiles {
    /** The prefixes of the paths of real files. */
    private static final String[] REAL = real();

    /** The methods of {@link File} that return whether their change succeeded. */
    private static final Set<String> OF_BOOLEAN = Set.of(
            "UnixFileSystem.checkAccess0",
            "UnixFileSystem.createDirectory0",
            "UnixFileSystem.delete0",
            "UnixFileSystem.rename0",
            "UnixFileSystem.setLastModifiedTime0",
            "UnixFileSystem.setPermission0",
            "UnixFileSystem.setReadOnly0");

    /** Further methods that change files, which real files refuse. */
    private static final Set<String> CHANGES = Set.of(
            "FileOutputStream.open0",
            "UnixFileSystem.createFileExclusively0",
            "UnixNativeDispatcher.chmod0",
            "UnixNativeDispatcher.chown0",
            "UnixNativeDispatcher.fchmod0",
            "UnixNativeDispatcher.fchmodat0",
            "UnixNativeDispatcher.fchown0",
            "UnixNativeDispatcher.fremovexattr0",
            "UnixNativeDispatcher.fsetxattr0",
            "UnixNativeDispatcher.futimens0",
            "UnixNativeDispatcher.lchown0",
            "UnixNativeDispatcher.link0",
            "UnixNativeDispatcher.mkdir0",
            "UnixNativeDispatcher.mknod0",
            "UnixNativeDispatcher.rename0",
            "UnixNativeDispatcher.renameat0",
            "UnixNativeDispatcher.rmdir0",
            "UnixNativeDispatcher.unlink0",
            "UnixNativeDispatcher.unlinkat0",
            "UnixNativeDispatcher.utimensat0");

    private RealFiles() {}

    private static String[] real() {
        String classes = System.getProperty("java.class.path", "");
        String all = System.getProperty("java.home") + File.pathSeparator + "/dev/random" + File.pathSeparator
                + "/dev/urandom" + File.pathSeparator + "/etc/java-" + File.pathSeparator + "/etc/ssl"
                + File.pathSeparator
                + classes;
        String[] paths = all.split(File.pathSeparator);
        for (int i = 0; i < paths.length; i++) {
            paths[i] = new File(paths[i]).getAbsolutePath();
        }
        return paths;
    }

    /** Returns whether a path is that of a real file. This must not load classes, since loading a class calls it. */
    static boolean contains(String path) {
        return contains(path, REAL);
    }

    /** Returns whether a path is one of some real paths, or inside one. */
    static boolean contains(String path, String[] real) {
        String plain = withoutParents(path);
        for (String each : real) {
            boolean isWhole =
                    plain.length() <= each.length() || plain.charAt(each.length()) == '/' || each.endsWith("-");
            if (plain.startsWith(each) && isWhole) {
                return true;
            }
        }
        return false;
    }

    private static String withoutParents(String path) {
        String plain = path;
        for (int up = plain.indexOf("/../"); up > 0; up = plain.indexOf("/../")) {
            int parent = Math.max(0, plain.lastIndexOf('/', up - 1));
            plain = plain.substring(0, parent).concat(plain.substring(up + "/..".length()));
        }
        return plain;
    }

    /** Returns whether a call would change a file. */
    static boolean isChange(String name, Object[] a) {
        return switch (name) {
            case "RandomAccessFile.open0" -> ((int) a[2] & 1) == 0;
            case "UnixNativeDispatcher.open0" -> ((int) a[1] & (ACCESS_MODE | CREATE | TRUNCATE)) != 0;
            case "UnixNativeDispatcher.openat0" -> ((int) a[2] & (ACCESS_MODE | CREATE | TRUNCATE)) != 0;
            case "UnixNativeDispatcher.access0" -> ((int) a[1] & 2) != 0;
            case "UnixFileSystem.checkAccess0" -> ((int) a[2] & 2) != 0;
            default -> CHANGES.contains(name) || OF_BOOLEAN.contains(name);
        };
    }

    /** Returns whether a method reports a failed change by returning false, not by an exception. */
    static boolean answersFalse(String name) {
        return OF_BOOLEAN.contains(name);
    }
}
