package dev.orrery.programs.file;

import dev.orrery.programs.file.Volume.Entry;
import dev.orrery.programs.hook.Hooks;
import dev.orrery.programs.hook.Memory;
import java.io.File;
import java.io.FileDescriptor;
import java.io.FileInputStream;
import java.io.FileNotFoundException;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.RandomAccessFile;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.invoke.VarHandle;
import java.lang.reflect.Constructor;
import java.nio.MappedByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileChannel.MapMode;
import java.nio.channels.NonReadableChannelException;
import java.nio.channels.NonWritableChannelException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * The native methods of the JDK for files, as Linux would answer them for the files of a node. All ways to open a file lead here, also those inside of
 * the JDK, and all exceptions are the JDK's own.
 *
 * <p>{@linkplain RealFiles The JDK's files and those of the class path} are real ones, which a program can only read.
 */
public final class SystemCalls {
    /** The first simulated file descriptor, above all real ones. */
    private static final int FIRST_NUMBER = 1 << 20;

    private static final int READ_ONLY = 0;
    private static final int READ_WRITE = 2;
    static final int ACCESS_MODE = 3;
    static final int CREATE = 0x40;
    private static final int EXCLUSIVE = 0x80;
    static final int TRUNCATE = 0x200;
    private static final int APPEND = 0x400;
    private static final int SYNCHRONOUS = 0x1000;

    private static final int PERMISSIONS = 0xFFF;
    private static final int ANY_EXECUTE = 0x49;
    /** The permissions that new files do not get. */
    private static final int MASK = 0x12;

    private static final int ANY_WRITE = 0x92;

    private static final int CURRENT_FOLDER = -100;
    private static final int NO_LINKS = 0x100;
    private static final int REMOVE_DIRECTORY = 0x200;
    private static final int UNSUPPORTED_CASE = -6;
    private static final int VECTOR_BYTES = 16;

    /** The methods that take an open directory listing. Its handle is a negative number here, and an address in the JDK. */
    private static final Set<String> OF_LISTINGS = Set.of(
            "UnixNativeDispatcher.readdir0",
            "UnixNativeDispatcher.closedir",
            "UnixNativeDispatcher.rewind",
            "UnixNativeDispatcher.getlinelen",
            "LinuxNativeDispatcher.getmntent0",
            "LinuxNativeDispatcher.endmntent");

    private static final VarHandle NUMBER;
    private static final VarHandle APPENDS;
    private static final VarHandle CHANNEL;
    private static final Constructor<?> UNIX_EXCEPTION;

    /** The native method itself, which a subclass may have overridden. */
    private static final MethodHandle FILE_POINTER;

    /** The counter of device numbers. Each incarnation has its own, since the JDK identifies file locks by device. */
    private static final AtomicLong DEVICES = new AtomicLong();

    static {
        // Loads RealFiles now, since loading any later class calls it.
        RealFiles.contains("/");
        try {
            NUMBER = MethodHandles.privateLookupIn(FileDescriptor.class, MethodHandles.lookup())
                    .findVarHandle(FileDescriptor.class, "fd", int.class);
            APPENDS = MethodHandles.privateLookupIn(FileDescriptor.class, MethodHandles.lookup())
                    .findVarHandle(FileDescriptor.class, "append", boolean.class);
            Class<?> channel = Class.forName("sun.nio.ch.FileChannelImpl");
            CHANNEL = MethodHandles.privateLookupIn(channel, MethodHandles.lookup())
                    .findVarHandle(channel, "fd", FileDescriptor.class);
            UNIX_EXCEPTION = Class.forName("sun.nio.fs.UnixException").getDeclaredConstructor(int.class);
            UNIX_EXCEPTION.setAccessible(true);
            Class<?> file = RandomAccessFile.class;
            FILE_POINTER = MethodHandles.privateLookupIn(file, MethodHandles.lookup())
                    .findSpecial(file, "getFilePointer", MethodType.methodType(long.class), file);
        } catch (ReflectiveOperationException other) {
            throw new ExceptionInInitializerError(other);
        }
    }

    private final Volume volume;
    private final long device = DEVICES.incrementAndGet();
    private final Map<Integer, OpenFile> open = new HashMap<>();
    private final Map<Long, Deque<String>> listings = new HashMap<>();
    private int lastNumber = FIRST_NUMBER;
    private String[] shared = {};

    /** Creates the calls of an incarnation, with no open files. */
    public SystemCalls(Volume volume) {
        this.volume = volume;
    }

    /** Lets the program read more real files, such as its own jar. */
    public void share(List<String> realPaths) {
        shared = realPaths.toArray(String[]::new);
    }

    /** An open file, which several descriptors may share. */
    private static final class OpenFile {
        final Entry entry;
        final String path;
        final int flags;
        long position;

        OpenFile(Entry entry, String path, int flags) {
            this.entry = entry;
            this.path = path;
            this.flags = flags;
        }
    }

    private static int number(@Nullable Object subject) {
        if (subject instanceof Integer number) {
            return number;
        }
        FileDescriptor descriptor = null;
        try {
            if (subject instanceof FileDescriptor given) {
                descriptor = given;
            } else if (subject instanceof FileInputStream stream) {
                descriptor = stream.getFD();
            } else if (subject instanceof FileOutputStream stream) {
                descriptor = stream.getFD();
            } else if (subject instanceof RandomAccessFile file) {
                descriptor = file.getFD();
            }
        } catch (IOException closed) {
            return -1;
        }
        return descriptor == null ? -1 : (int) NUMBER.get(descriptor);
    }

    private static FileDescriptor descriptor(int number) {
        FileDescriptor descriptor = new FileDescriptor();
        NUMBER.set(descriptor, number);
        return descriptor;
    }

    /**
     * Returns the path to which a call refers; null if it refers to an open file.
     *
     * @param place the number of the argument with the path
     */
    private static @Nullable String path(Object[] arguments, int place) {
        Object subject = arguments[place];
        if (subject instanceof String text) {
            return text;
        }
        if (subject instanceof File file) {
            return file.getPath();
        }
        return subject instanceof Long address && address > 0 ? Memory.text(address) : null;
    }

    /**
     * Performs a native method of the JDK.
     *
     * @param name class and name of the method
     * @param arguments its arguments, with the object first if there is one
     * @return the result, or {@link Hooks#USUAL} if the method must do its usual work
     */
    public @Nullable Object call(String name, Object[] arguments) throws Exception {
        if (name.equals("UnixNativeDispatcher.strerror")) {
            return String.valueOf(new Errno((int) arguments[0]).getMessage()).getBytes(StandardCharsets.UTF_8);
        }
        if (OF_LISTINGS.contains(name) && (long) arguments[0] > 0) {
            return Hooks.USUAL;
        }
        if (name.startsWith("LinuxWatchService.")) {
            try {
                return volume.watches.call(name, arguments, volume);
            } catch (Errno error) {
                throw translate(name, error, null);
            }
        }
        boolean isOfInstance = arguments.length > 1
                && (name.startsWith("FileInputStream.open")
                        || name.startsWith("FileOutputStream.open")
                        || name.startsWith("RandomAccessFile.open")
                        || name.startsWith("UnixFileSystem."));
        boolean isRelative = arguments.length > 1
                && arguments[0] instanceof Integer
                && arguments[1] instanceof Long
                && (int) arguments[0] == CURRENT_FOLDER;
        String path = arguments.length == 0 ? null : path(arguments, isOfInstance || isRelative ? 1 : 0);
        boolean isUsual = path != null
                ? RealFiles.contains(path) || RealFiles.contains(path, shared)
                : arguments.length > 0 && isUsual(arguments[0]);
        if (isUsual && name.equals("RandomAccessFile.getFilePointer")) {
            return realFilePointer((RandomAccessFile) arguments[0]);
        }
        if (isUsual && !RealFiles.isChange(name, arguments)) {
            return Hooks.USUAL;
        }
        if (isUsual && RealFiles.answersFalse(name)) {
            return false;
        }
        try {
            // Unlike the other changes, this method returns its error number.
            if (isUsual && path != null && name.equals("UnixNativeDispatcher.access0")) {
                return new File(path).exists() ? Errno.READ_ONLY : Errno.NO_SUCH_FILE;
            }
            if (isUsual) {
                throw new Errno(Errno.READ_ONLY);
            }
            return perform(name, arguments, path == null ? "" : path);
        } catch (Errno error) {
            throw translate(name, error, path);
        }
    }

    private static long realFilePointer(RandomAccessFile file) throws IOException {
        try {
            return (long) FILE_POINTER.invokeExact(file);
        } catch (IOException closed) {
            throw closed;
        } catch (Throwable impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    private static boolean isUsual(Object subject) {
        int number = subject instanceof Long ? FIRST_NUMBER : number(subject);
        return number < 0 || (number > 2 && number < FIRST_NUMBER);
    }

    private static Exception translate(String name, Errno error, @Nullable String path)
            throws ReflectiveOperationException {
        if (name.startsWith("UnixNativeDispatcher")
                || name.startsWith("LinuxNativeDispatcher")
                || name.startsWith("LinuxWatchService")) {
            return (Exception) UNIX_EXCEPTION.newInstance(error.number());
        }
        return name.endsWith(".open0")
                ? new FileNotFoundException(path + " (" + error.getMessage() + ")")
                : new IOException(error.getMessage());
    }

    private @Nullable Object perform(String name, Object[] a, String path) throws IOException {
        return switch (name) {
            // --- java.io ---
            case "FileInputStream.open0" -> stream(((FileInputStream) a[0]).getFD(), path, READ_ONLY);
            case "FileOutputStream.open0" ->
                stream(((FileOutputStream) a[0]).getFD(), path, 1 | CREATE | ((boolean) a[2] ? APPEND : TRUNCATE));
            case "RandomAccessFile.open0" -> stream(((RandomAccessFile) a[0]).getFD(), path, mode((int) a[2]));
            case "FileInputStream.read0", "RandomAccessFile.read0" -> readOne(a[0]);
            case "FileInputStream.readBytes", "RandomAccessFile.readBytes0" ->
                read(a[0], (byte[]) a[1], (int) a[2], (int) a[3]);
            case "FileInputStream.length0", "RandomAccessFile.length0" ->
                (long) file(a[0]).entry.length();
            case "FileInputStream.position0", "RandomAccessFile.getFilePointer" -> file(a[0]).position;
            case "FileInputStream.skip0" -> skip(file(a[0]), (long) a[1]);
            case "FileInputStream.available0" -> available(a[0]);
            case "FileInputStream.isRegularFile0" -> number(a[0]) > 2;
            case "FileOutputStream.write" -> write(a[0], new byte[] {(byte) (int) a[1]}, 0, 1);
            case "FileOutputStream.writeBytes", "RandomAccessFile.writeBytes0" ->
                write(a[0], (byte[]) a[1], (int) a[2], (int) a[3]);
            case "RandomAccessFile.write0" -> write(a[0], new byte[] {(byte) (int) a[1]}, 0, 1);
            case "RandomAccessFile.seek0" -> {
                file(a[0]).position = (long) a[1];
                yield null;
            }
            case "RandomAccessFile.setLength0" -> setLength(file(a[0]), (long) a[1]);
            case "FileDescriptor.sync0" -> force(file(a[0]));
            case "FileDescriptor.close0", "UnixDispatcher.close0" -> close(a[0]);
            case "UnixDispatcher.preClose0" -> null;
            // --- java.io.File ---
            case "UnixFileSystem.canonicalize0" ->
                volume.lookUp(path) == null ? volume.absolute(path) : volume.locateTarget(path);
            case "UnixFileSystem.getBooleanAttributes0" -> {
                Entry entry = volume.lookUp(path);
                yield entry == null ? 0 : entry.isDirectory ? 5 : entry.isNullDevice ? 1 : 3;
            }
            case "UnixFileSystem.checkAccess0" -> access(path, (int) a[2]) == 0;
            case "UnixFileSystem.getLastModifiedTime0" -> time(path);
            case "UnixFileSystem.getLength0" -> {
                Entry entry = volume.lookUp(path);
                yield entry == null ? 0L : entry.isDirectory ? Structures.BLOCK_BYTES : (long) entry.length();
            }
            case "UnixFileSystem.setPermission0" -> {
                int bits = (int) a[2] * ((boolean) a[4] ? 0x40 : 0x49);
                yield succeeds(() -> change(path, (boolean) a[3] ? bits : 0, (boolean) a[3] ? 0 : bits));
            }
            case "UnixFileSystem.setReadOnly0" -> succeeds(() -> change(path, 0, ANY_WRITE));
            case "UnixFileSystem.createFileExclusively0" -> {
                if (volume.lookUp(path) != null) {
                    yield false;
                }
                volume.create(volume.locate(path), /* isDirectory= */ false);
                yield true;
            }
            case "UnixFileSystem.delete0" -> succeeds(() -> volume.delete(path, null));
            case "UnixFileSystem.list0" -> {
                Entry entry = volume.lookUp(path);
                yield entry == null || !entry.isDirectory
                        ? null
                        : volume.list(volume.locateTarget(path)).toArray(String[]::new);
            }
            case "UnixFileSystem.createDirectory0" ->
                succeeds(() -> volume.create(volume.locate(path), /* isDirectory= */ true));
            case "UnixFileSystem.rename0" -> succeeds(() -> volume.rename(path, ((File) a[2]).getPath()));
            case "UnixFileSystem.setLastModifiedTime0" ->
                succeeds(() -> volume.existing(path).modifiedNanos = (long) a[2] * 1_000_000);
            case "UnixFileSystem.getSpace0" -> Structures.SPACE_BYTES;
            case "UnixFileSystem.getNameMax0" -> 255L;
            // --- java.nio.file ---
            case "UnixNativeDispatcher.open0" -> open(path, (int) a[1], (int) a[2]);
            case "UnixNativeDispatcher.close0", "UnixFileDispatcherImpl.closeIntFD" -> close(a[0]);
            case "UnixNativeDispatcher.dup" -> add(file(a[0]));
            case "UnixNativeDispatcher.unlink0" -> volume.delete(path, false);
            case "UnixNativeDispatcher.rmdir0" -> volume.delete(path, true);
            case "UnixNativeDispatcher.mkdir0" -> {
                volume.create(volume.locate(path), /* isDirectory= */ true).permissions = (int) a[1] & ~MASK;
                yield null;
            }
            case "UnixNativeDispatcher.rename0" -> volume.rename(path, Memory.text((long) a[1]));
            case "UnixNativeDispatcher.realpath0" -> {
                volume.existing(path);
                yield volume.locateTarget(path).getBytes(StandardCharsets.UTF_8);
            }
            case "UnixNativeDispatcher.readlink0" -> {
                String target = volume.existing(path, /* follows= */ false).target;
                if (target == null) {
                    throw new Errno(Errno.INVALID);
                }
                yield target.getBytes(StandardCharsets.UTF_8);
            }
            case "UnixNativeDispatcher.symlink0" -> {
                volume.create(volume.locate(Memory.text((long) a[1])), /* isDirectory= */ false, path);
                yield null;
            }
            case "UnixNativeDispatcher.stat0" -> {
                try {
                    yield Structures.attributes(volume.existing(path), a[1], 0);
                } catch (Errno error) {
                    yield error.number();
                }
            }
            case "UnixNativeDispatcher.lstat0" ->
                Structures.attributes(volume.existing(path, /* follows= */ false), a[1], null);
            case "UnixNativeDispatcher.fstat0" -> Structures.attributes(file(a[0]).entry, a[1], null);
            case "UnixNativeDispatcher.access0" -> access(path, (int) a[1]);
            case "UnixNativeDispatcher.chmod0" -> change(path, (int) a[1], PERMISSIONS);
            case "UnixNativeDispatcher.fchmodat0" -> change(path, (int) a[2], PERMISSIONS);
            case "UnixNativeDispatcher.fchmod0" -> {
                file(a[0]).entry.permissions = (int) a[1];
                yield null;
            }
            case "UnixNativeDispatcher.chown0", "UnixNativeDispatcher.lchown0", "UnixNativeDispatcher.fchown0" -> null;
            case "UnixNativeDispatcher.utimensat0" -> {
                volume.existing(path).modifiedNanos = (long) a[3];
                yield null;
            }
            case "UnixNativeDispatcher.futimens0" -> {
                file(a[0]).entry.modifiedNanos = (long) a[2];
                yield null;
            }
            case "UnixNativeDispatcher.opendir0" -> {
                yield list(volume.locateTarget(path));
            }
            case "UnixNativeDispatcher.fdopendir" -> list(file(a[0]).path);
            case "UnixNativeDispatcher.openat0" -> open(at(a[0], a[1]), (int) a[2], (int) a[3]);
            case "UnixNativeDispatcher.unlinkat0" ->
                volume.delete(at(a[0], a[1]), ((int) a[2] & REMOVE_DIRECTORY) != 0);
            case "UnixNativeDispatcher.renameat0" -> volume.rename(at(a[0], a[1]), at(a[2], a[3]));
            case "UnixNativeDispatcher.fstatat0" ->
                Structures.attributes(volume.existing(at(a[0], a[1]), ((int) a[2] & NO_LINKS) == 0), a[3], null);
            case "UnixNativeDispatcher.readdir0" -> {
                String next = Objects.requireNonNull(listings.get(a[0])).poll();
                yield next == null ? null : next.getBytes(StandardCharsets.UTF_8);
            }
            case "UnixNativeDispatcher.closedir", "UnixNativeDispatcher.rewind", "LinuxNativeDispatcher.endmntent" ->
                null;
            case "UnixNativeDispatcher.getlinelen" -> -1;
            case "LinuxNativeDispatcher.setmntent0" -> add(List.of("/"));
            case "LinuxNativeDispatcher.getmntent0" ->
                Structures.mount(Objects.requireNonNull(listings.get(a[0])).poll(), a[1]);
            case "UnixNativeDispatcher.read0" ->
                FolderWatches.owns((int) a[0])
                        ? volume.watches.read((int) a[0], (long) a[1], (int) a[2])
                        : read(file(a[0]), (long) a[1], (int) a[2], -1);
            case "UnixNativeDispatcher.write0" ->
                FolderWatches.owns((int) a[0])
                        ? volume.watches.write((int) a[0])
                        : write(file(a[0]), (long) a[1], (int) a[2], -1);
            case "UnixNativeDispatcher.getpwuid", "UnixNativeDispatcher.getgrgid" ->
                "root".getBytes(StandardCharsets.UTF_8);
            case "UnixNativeDispatcher.statvfs0" -> Structures.space(a[1]);
            case "LinuxNativeDispatcher.posix_fadvise" -> 0;
            case "LinuxNativeDispatcher.directCopy0" -> UNSUPPORTED_CASE;
            case "UnixFileSystem.bufferedCopy0" -> {
                // One of them may be a real file.
                new FileOutputStream(descriptor((int) a[0]))
                        .write(new FileInputStream(descriptor((int) a[1])).readAllBytes());
                yield null;
            }
            // --- java.nio.channels ---
            case "UnixFileDispatcherImpl.read0" -> read(file(a[0]), (long) a[1], (int) a[2], -1);
            case "UnixFileDispatcherImpl.pread0" -> read(file(a[0]), (long) a[1], (int) a[2], (long) a[3]);
            case "UnixFileDispatcherImpl.readv0" -> {
                long sum = 0;
                for (int i = 0; i < (int) a[2]; i++) {
                    long part = (long) a[1] + (long) i * VECTOR_BYTES;
                    int count = read(file(a[0]), Memory.number(part), (int) Memory.number(part + Long.BYTES), -1);
                    if (count < 0) {
                        yield sum == 0 ? -1L : sum;
                    }
                    sum += count;
                }
                yield sum;
            }
            case "UnixFileDispatcherImpl.write0" -> write(file(a[0]), (long) a[1], (int) a[2], -1);
            case "UnixFileDispatcherImpl.pwrite0" -> write(file(a[0]), (long) a[1], (int) a[2], (long) a[3]);
            case "UnixFileDispatcherImpl.writev0" -> {
                long sum = 0;
                for (int i = 0; i < (int) a[2]; i++) {
                    long part = (long) a[1] + (long) i * VECTOR_BYTES;
                    sum += write(file(a[0]), Memory.number(part), (int) Memory.number(part + Long.BYTES), -1);
                }
                yield sum;
            }
            case "UnixFileDispatcherImpl.force0" -> {
                force(file(a[0]));
                yield 0;
            }
            case "UnixFileDispatcherImpl.seek0" -> {
                OpenFile file = file(a[0]);
                file.position = (long) a[1] < 0 ? file.position : (long) a[1];
                yield file.position;
            }
            case "UnixFileDispatcherImpl.truncate0" -> {
                volume.setLength(file(a[0]).entry, (long) a[1]);
                yield 0;
            }
            case "UnixFileDispatcherImpl.size0" -> (long) file(a[0]).entry.length();
            case "UnixFileDispatcherImpl.available0" -> available(a[0]);
            case "UnixFileDispatcherImpl.isOther0" -> false;
            case "UnixFileDispatcherImpl.lock0" -> 0;
            case "UnixFileDispatcherImpl.release0" -> null;
            case "FileDispatcherImpl.transferTo0", "FileDispatcherImpl.transferFrom0" -> (long) UNSUPPORTED_CASE;
            case "FileKey.init" -> {
                long[] key = (long[]) a[1];
                key[0] = device;
                key[1] = file(a[0]).entry.number;
                yield null;
            }
            default -> throw new Errno(Errno.NOT_SUPPORTED);
        };
    }

    // --- open files ---

    private OpenFile file(Object subject) throws Errno {
        OpenFile file = open.get(number(subject));
        if (file == null) {
            throw new Errno(Errno.BAD_DESCRIPTOR);
        }
        return file;
    }

    private int add(OpenFile file) {
        open.put(++lastNumber, file);
        return lastNumber;
    }

    private int open(String path, int flags, int permissions) throws IOException {
        boolean writes = (flags & ACCESS_MODE) != READ_ONLY;
        Entry entry = volume.lookUp(path);
        if (entry == null && (flags & CREATE) == 0) {
            // Throws what is missing.
            volume.existing(path);
        }
        if (entry == null) {
            entry = volume.create(volume.locateTarget(path), /* isDirectory= */ false);
            entry.permissions = permissions & ~MASK;
        } else if ((flags & CREATE) != 0 && (flags & EXCLUSIVE) != 0) {
            throw new Errno(Errno.EXISTS);
        } else if (entry.isDirectory && (writes || (flags & CREATE) != 0)) {
            throw new Errno(Errno.IS_A_DIRECTORY);
        } else if (writes && (flags & TRUNCATE) != 0) {
            volume.setLength(entry, 0);
        }
        return add(new OpenFile(entry, volume.locateTarget(path), flags));
    }

    /** Returns the path of a file in an open directory. */
    private String at(Object directory, Object name) throws Errno {
        String text = Memory.text((long) name);
        return text.startsWith("/") || (int) directory == CURRENT_FOLDER ? text : file(directory).path + "/" + text;
    }

    private long add(List<String> names) {
        long listing = -1L - listings.size();
        listings.put(listing, new ArrayDeque<>(names));
        return listing;
    }

    private long list(String path) throws Errno {
        if (!volume.existing(path).isDirectory) {
            throw new Errno(Errno.NOT_A_DIRECTORY);
        }
        return add(volume.list(path));
    }

    private @Nullable Object stream(FileDescriptor descriptor, String path, int flags) throws IOException {
        int number = open(path, flags, 0x1B6);
        if (file(number).entry.isDirectory) {
            throw new Errno(Errno.IS_A_DIRECTORY);
        }
        NUMBER.set(descriptor, number);
        APPENDS.set(descriptor, (flags & APPEND) != 0);
        return null;
    }

    /** Returns the flags for a mode of {@link RandomAccessFile}. */
    private static int mode(int mode) {
        int flags = (mode & 1) != 0 ? READ_ONLY : READ_WRITE | CREATE;
        return (mode & 12) != 0 ? flags | SYNCHRONOUS : flags;
    }

    private @Nullable Object close(Object subject) throws Errno {
        int number = number(subject);
        if (subject instanceof FileDescriptor descriptor) {
            NUMBER.set(descriptor, -1);
        }
        open.remove(number);
        volume.watches.close(number);
        return null;
    }

    // --- content ---

    // As the JDK does, without a message.
    private static void requireRange(int offset, int count, byte[] bytes) {
        if (offset < 0 || count < 0 || count > bytes.length - offset) {
            throw new IndexOutOfBoundsException();
        }
    }

    private int read(OpenFile file, byte[] into, int offset, int count, long from) throws Errno {
        if ((file.flags & ACCESS_MODE) == 1) {
            throw new Errno(Errno.BAD_DESCRIPTOR);
        }
        if (file.entry.isDirectory) {
            throw new Errno(Errno.IS_A_DIRECTORY);
        }
        volume.readMemory(file.entry);
        int read = count == 0 ? 0 : file.entry.read(from < 0 ? file.position : from, into, offset, count);
        file.position += from < 0 ? Math.max(0, read) : 0;
        return read;
    }

    private int read(OpenFile file, long address, int count, long from) throws Errno {
        byte[] bytes = new byte[count];
        int read = read(file, bytes, 0, count, from);
        Memory.put(address, bytes, Math.max(0, read));
        return read;
    }

    private int read(Object subject, byte[] into, int offset, int count) throws Errno {
        requireRange(offset, count, into);
        return number(subject) <= 2 ? -1 : read(file(subject), into, offset, count, -1);
    }

    private int readOne(Object subject) throws Errno {
        byte[] one = new byte[1];
        return read(subject, one, 0, 1) < 0 ? -1 : one[0] & 0xFF;
    }

    private int available(Object subject) throws Errno {
        if (number(subject) <= 2) {
            return 0;
        }
        OpenFile file = file(subject);
        return (int) Math.max(0, file.entry.length() - file.position);
    }

    private static long skip(OpenFile file, long count) throws Errno {
        if (file.position + count < 0) {
            throw new Errno(Errno.INVALID);
        }
        file.position += count;
        return count;
    }

    private int write(OpenFile file, byte[] bytes, long to) throws IOException {
        if ((file.flags & ACCESS_MODE) == READ_ONLY) {
            throw new Errno(Errno.BAD_DESCRIPTOR);
        }
        long before = file.position;
        long place = (file.flags & APPEND) != 0 ? file.entry.length() : to < 0 ? before : to;
        // Another thread may write to this file while this one waits for the disk.
        file.position = to < 0 ? place + (long) bytes.length : before;
        try {
            if (bytes.length > 0) {
                volume.write(file.entry, place, bytes);
            }
        } catch (IOException | RuntimeException failed) {
            file.position = before;
            throw failed;
        }
        if ((file.flags & SYNCHRONOUS) != 0) {
            volume.force(file.entry);
        }
        return bytes.length;
    }

    private int write(OpenFile file, long address, int count, long to) throws IOException {
        return write(file, Memory.bytes(address, count), to);
    }

    private @Nullable Object write(Object subject, byte[] from, int offset, int count) throws IOException {
        requireRange(offset, count, from);
        int number = number(subject);
        if (number <= 2) {
            OutputStream console = (OutputStream) Objects.requireNonNull(
                    Hooks.getField(null, number == 2 ? "java/lang/System.err" : "java/lang/System.out"));
            console.write(from, offset, count);
        } else {
            byte[] bytes = new byte[count];
            System.arraycopy(from, offset, bytes, 0, count);
            write(file(subject), bytes, -1);
        }
        return null;
    }

    private @Nullable Object setLength(OpenFile file, long length) throws IOException {
        if ((file.flags & ACCESS_MODE) == READ_ONLY) {
            throw new Errno(Errno.INVALID);
        }
        volume.setLength(file.entry, length);
        file.position = Math.min(file.position, length);
        return null;
    }

    private @Nullable Object force(OpenFile file) throws IOException {
        volume.force(file.entry);
        return null;
    }

    /** Maps a part of an open file into memory: {@link FileChannel#map}. */
    public MappedByteBuffer map(FileChannel channel, MapMode mode, long from, long size) throws IOException {
        if (size > Integer.MAX_VALUE) {
            throw new IllegalArgumentException("Size exceeds Integer.MAX_VALUE");
        }
        if (from < 0 || size < 0) {
            throw new IllegalArgumentException(from < 0 ? "Negative position" : "Negative size");
        }
        if (!channel.isOpen()) {
            throw new ClosedChannelException();
        }
        OpenFile file = file(CHANNEL.get(channel));
        int access = file.flags & ACCESS_MODE;
        if (!mode.equals(MapMode.READ_ONLY) && access == READ_ONLY) {
            throw new NonWritableChannelException();
        }
        if (access == 1) {
            throw new NonReadableChannelException();
        }
        if (from + size > file.entry.length()) {
            if (access == READ_ONLY) {
                throw new IOException("Channel not open for writing - cannot extend file to required size");
            }
            volume.setLength(file.entry, from + size);
        }
        return volume.map(file.entry, mode, from, (int) size);
    }

    // --- attributes ---

    private interface Change {
        void run() throws IOException;
    }

    private static boolean succeeds(Change change) {
        try {
            change.run();
            return true;
        } catch (IOException failed) {
            return false;
        }
    }

    private long time(String path) {
        Entry entry = volume.lookUp(path);
        return entry == null ? 0L : Math.floorDiv(entry.modifiedNanos, 1_000_000L);
    }

    /** Returns an error, or 0 if the file exists and allows the wanted access. The user is root, who needs permission only to execute. */
    private int access(String path, int wanted) {
        try {
            Entry entry = volume.existing(path);
            boolean executes = (wanted & 1) != 0 && !entry.isDirectory && (entry.permissions & ANY_EXECUTE) == 0;
            return executes ? Errno.NO_PERMISSION : 0;
        } catch (Errno missing) {
            return missing.number();
        }
    }

    private @Nullable Object change(String path, int added, int removed) throws Errno {
        Entry entry = volume.existing(path);
        entry.permissions = (entry.permissions & ~removed) | (added & PERMISSIONS);
        return null;
    }
}
