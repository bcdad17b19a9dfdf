package dev.orrery.programs.rewrite;

import java.util.Map;
import java.util.Set;
import org.objectweb.asm.Handle;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/** Replaces single calls that any code may make, such as those of the clocks. */
class HookCalls extends MethodVisitor {
    static final String HOOKS = "dev/orrery/programs/hook/Hooks";

    /** The methods that are replaced wherever they are called. Most of them have no code that could be changed. */
    private static final Map<String, String> CALLS = Map.ofEntries(
            Map.entry("java/lang/System.nanoTime()J", "nanoTime"),
            Map.entry("java/lang/System.currentTimeMillis()J", "currentTimeMillis"),
            Map.entry("java/lang/System.gc()V", "gc"),
            Map.entry("java/lang/Thread.onSpinWait()V", "onSpinWait"),
            Map.entry("java/lang/Thread.holdsLock(Ljava/lang/Object;)Z", "holdsLock"),
            Map.entry("java/lang/Runtime.availableProcessors()I", "availableProcessors"),
            Map.entry("java/lang/Runtime.freeMemory()J", "freeMemory"),
            Map.entry("java/lang/Runtime.totalMemory()J", "totalMemory"),
            Map.entry("java/lang/Runtime.maxMemory()J", "maxMemory"),
            Map.entry("java/io/RandomAccessFile.getFilePointer()J", "getFilePointer"),
            Map.entry("java/lang/management/GarbageCollectorMXBean.getCollectionCount()J", "collectionCount"),
            Map.entry("java/lang/management/GarbageCollectorMXBean.getCollectionTime()J", "collectionMillis"));

    /** The static fields of the JDK of which each process has its own. */
    static final Set<String> OF_PROCESS = Set.of(
            "java/io/DeleteOnExitHook.files",
            "java/io/File$TempDirectory.TMPDIR",
            "java/io/ObjectInputFilter$Config.filterFactoryNoReplace",
            "java/io/ObjectInputFilter$Config.serialFilter",
            "java/io/ObjectInputFilter$Config.serialFilterFactory",
            "java/lang/ApplicationShutdownHooks.hooks",
            "java/lang/ProcessEnvironment.theEnvironment",
            "java/lang/ProcessEnvironment.theUnmodifiableEnvironment",
            "java/lang/ProcessHandleImpl.current",
            "java/lang/System.err",
            "java/lang/System.in",
            "java/lang/System.out",
            "java/lang/System.props",
            "java/lang/Thread.defaultUncaughtExceptionHandler",
            "java/net/Authenticator.theAuthenticator",
            "java/net/CookieHandler.cookieHandler",
            "java/net/DatagramSocket.factory",
            "java/net/HttpURLConnection.followRedirects",
            "java/net/ProxySelector.theProxySelector",
            "java/net/ResponseCache.theResponseCache",
            "java/net/ServerSocket.factory",
            "java/net/Socket.factory",
            "java/net/URL.factory",
            "java/net/URL.handlers",
            "java/net/URLConnection.defaultAllowUserInteraction",
            "java/net/URLConnection.defaultCaching",
            "java/net/URLConnection.defaultUseCaches",
            "java/net/URLConnection.factory",
            "java/net/URLConnection.fileNameMap",
            "java/net/URLConnection.handlers",
            "java/nio/file/TempFileHelper.tmpdir",
            "java/nio/file/spi/FileSystemProvider.installedProviders",
            "java/nio/file/spi/FileSystemProvider.loadingProviders",
            "java/security/SecureRandom.seedGenerator",
            "java/security/Security.props",
            "java/sql/DriverManager.driversInitialized",
            "java/sql/DriverManager.logStream",
            "java/sql/DriverManager.logWriter",
            "java/sql/DriverManager.loginTimeout",
            "java/sql/DriverManager.registeredDrivers",
            "java/util/Locale.defaultDisplayLocale",
            "java/util/Locale.defaultFormatLocale",
            "java/util/Locale.defaultLocale",
            "java/util/TimeZone.defaultTimeZone",
            "java/util/Timer.nextSerialNumber",
            "java/util/concurrent/Executors$DefaultThreadFactory.poolNumber",
            "java/util/logging/LogManager.manager",
            "java/util/logging/LogRecord.globalSequenceNumber",
            "java/util/logging/Logger.global",
            "java/util/zip/ZipFile$Source.files",
            "javax/management/MBeanServerFactory.builder",
            "javax/management/MBeanServerFactory.mBeanServerList",
            "javax/naming/spi/NamingManager.initctx_factory_builder",
            "com/sun/naming/internal/ResourceManager.factoryCache",
            "com/sun/naming/internal/ResourceManager.propertiesCache",
            "com/sun/naming/internal/ResourceManager.urlFactoryCache",
            "com/sun/naming/internal/NamingManagerHelper.object_factory_builder",
            "javax/net/ssl/HttpsURLConnection.defaultHostnameVerifier",
            "javax/net/ssl/HttpsURLConnection.defaultSSLSocketFactory",
            "javax/net/ssl/SSLContext.defaultContext",
            "javax/security/auth/login/Configuration.configuration",
            "jdk/internal/misc/InnocuousThread.threadNumber",
            "jdk/internal/misc/Signal.handlers",
            "jdk/internal/misc/Signal.signals",
            "jdk/internal/net/http/HttpClientImpl.CLIENT_IDS",
            "jdk/internal/ref/CleanerImpl$InnocuousThreadFactory.factory",
            "sun/net/www/http/HttpClient.kac",
            "sun/net/www/protocol/jar/JarFileFactory.fileCache",
            "sun/net/www/protocol/jar/JarFileFactory.urlCache",
            "sun/nio/ch/SimpleAsynchronousFileChannelImpl$DefaultExecutorHolder.defaultExecutor",
            "sun/security/jca/Providers.providerList",
            "sun/security/provider/AbstractDrbg$SeederHolder.seeder",
            "sun/security/provider/SecureRandom$SeederHolder.seeder",
            "sun/security/ssl/SSLContextImpl$DefaultManagersHolder.keyManagers",
            "sun/security/ssl/SSLContextImpl$DefaultManagersHolder.reservedException",
            "sun/security/ssl/SSLContextImpl$DefaultManagersHolder.trustManagers",
            "sun/security/ssl/TrustStoreManager.tam");

    /** The classes that use such a field of their outer or nested class. */
    private static final Set<String> NESTMATES = Set.of(
            "java/security/Security$SecPropLoader",
            "sun/nio/ch/SimpleAsynchronousFileChannelImpl",
            "sun/security/provider/AbstractDrbg",
            "sun/security/provider/SecureRandom");

    /** Returns whether a class of the JDK uses a static field of which each process has its own. */
    static boolean isOfProcess(String name) {
        return NESTMATES.contains(name) || OF_PROCESS.stream().anyMatch(field -> field.startsWith(name + "."));
    }

    HookCalls(MethodVisitor next) {
        super(Opcodes.ASM9, next);
    }

    /** A call, also one by a method reference. */
    record Call(int opcode, String owner, String name, String descriptor, boolean isInterface) {
        /** Returns a call of a static method of another class, with the object as first parameter if there is one. */
        Call to(String hooks, String hook, String receiver) {
            String type = opcode == Opcodes.INVOKESTATIC ? descriptor : "(L" + receiver + ";" + descriptor.substring(1);
            return new Call(Opcodes.INVOKESTATIC, hooks, hook, type, false);
        }
    }

    /** Returns the replacement of a call, or the call itself. */
    Call replace(Call call) {
        String hook = CALLS.get(call.owner + "." + call.name + call.descriptor);
        boolean isOfSuperclass = call.opcode == Opcodes.INVOKESPECIAL && "getFilePointer".equals(hook);
        return hook == null ? call : call.to(HOOKS, isOfSuperclass ? "superFilePointer" : hook, call.owner);
    }

    @Override
    public void visitFieldInsn(int opcode, String owner, String name, String descriptor) {
        String field = owner + "." + name;
        if (!OF_PROCESS.contains(field)) {
            super.visitFieldInsn(opcode, owner, name, descriptor);
            return;
        }
        // The others are boolean or int.
        boolean isObject = descriptor.length() > 1;
        String type = isObject ? "Ljava/lang/Object;" : descriptor;
        // A simulated thread writes the old value again, which all other threads see.
        super.visitFieldInsn(Opcodes.GETSTATIC, owner, name, descriptor);
        super.visitLdcInsn(field);
        boolean writes = opcode == Opcodes.PUTSTATIC;
        super.visitMethodInsn(
                Opcodes.INVOKESTATIC,
                HOOKS,
                writes ? "setField" : "getField",
                "(" + (writes ? type : "") + type + "Ljava/lang/String;)" + type,
                false);
        if (isObject) {
            super.visitTypeInsn(Opcodes.CHECKCAST, Type.getType(descriptor).getInternalName());
        }
        if (writes) {
            super.visitFieldInsn(opcode, owner, name, descriptor);
        }
    }

    @Override
    public void visitMethodInsn(int opcode, String owner, String name, String descriptor, boolean isInterface) {
        boolean asksForHash = opcode == Opcodes.INVOKESTATIC
                ? owner.equals("java/lang/System") && name.equals("identityHashCode")
                : opcode != Opcodes.INVOKESPECIAL && name.equals("hashCode") && descriptor.equals("()I");
        if (asksForHash) {
            super.visitInsn(Opcodes.DUP);
            super.visitMethodInsn(Opcodes.INVOKESTATIC, HOOKS, "beforeHashCode", "(Ljava/lang/Object;)V", false);
        }
        Call call = replace(new Call(opcode, owner, name, descriptor, isInterface));
        super.visitMethodInsn(call.opcode, call.owner, call.name, call.descriptor, call.isInterface);
    }

    @Override
    public void visitInvokeDynamicInsn(String name, String descriptor, Handle bootstrap, Object... arguments) {
        Object[] replaced = arguments.clone();
        for (int i = 0; i < replaced.length; i++) {
            replaced[i] = replaced[i] instanceof Handle handle ? replace(handle) : replaced[i];
        }
        super.visitInvokeDynamicInsn(name, descriptor, bootstrap, replaced);
    }

    private Handle replace(Handle reference) {
        int opcode = switch (reference.getTag()) {
            case Opcodes.H_INVOKESTATIC -> Opcodes.INVOKESTATIC;
            case Opcodes.H_INVOKEVIRTUAL -> Opcodes.INVOKEVIRTUAL;
            case Opcodes.H_INVOKEINTERFACE -> Opcodes.INVOKEINTERFACE;
            default -> Opcodes.NOP;
        };
        Call call = new Call(
                opcode, reference.getOwner(), reference.getName(), reference.getDesc(), reference.isInterface());
        Call instead = opcode == Opcodes.NOP ? call : replace(call);
        return instead.equals(call)
                ? reference
                : new Handle(Opcodes.H_INVOKESTATIC, instead.owner, instead.name, instead.descriptor, false);
    }
}
