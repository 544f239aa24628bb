package io.minos.junit;

import io.minos.junit.port.Harness;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.ExtensionContext;

/** Minos in this JVM: in a class loader of its own, which shares nothing with the tests but the JDK and this library's types. */
final class Minos {
    private static final String OURS = "io.minos.junit.";
    private static final String BEYOND = OURS + "harness.";
    private static final String ENTRANCE = BEYOND + "Bridge";
    private static final int SEED_BOUND = 1_000_000_000;

    private static @Nullable Path home;
    private static @Nullable Harness shared;

    private Minos() {}

    /** Short enough to be typed. */
    static long newSeed() {
        return new SecureRandom().nextInt(SEED_BOUND);
    }

    /** One for all tests. */
    static synchronized Harness harness(ExtensionContext context) {
        Harness known = shared;
        if (known == null) {
            known = anotherHarness(context);
            shared = known;
        }
        return known;
    }

    /** With classes of its own. */
    static synchronized Harness anotherHarness(ExtensionContext context) {
        Path unpacked = home == null
                ? Distribution.cache()
                        .map(Distribution::home)
                        .orElseGet(() -> Distribution.temporary("the user has no home directory"))
                : home;
        home = unpacked;
        return loaded(
                unpacked,
                ReportDirectories.of(context).parent(),
                context.getRequiredTestClass().getClassLoader());
    }

    private static Harness loaded(Path home, Path reports, ClassLoader tests) {
        try {
            var loader = new WithoutNativeTransport(classPath(home));
            return (Harness) loader.loadClass(ENTRANCE)
                    .getConstructor(Path.class, Path.class, ClassLoader.class)
                    .newInstance(home, reports, tests);
        } catch (InvocationTargetException e) {
            throw new MinosException("Minos did not start: " + e.getCause(), e.getCause());
        } catch (IOException | ReflectiveOperationException e) {
            throw new MinosException("Minos did not start: " + e + "; if " + home + " was changed, delete it", e);
        }
    }

    private static URL[] classPath(Path home) throws IOException {
        List<URL> places = new ArrayList<>();
        Path lib = home.resolve("lib");
        for (String jar : Files.readAllLines(lib.resolve("scenarios.classpath"))) {
            places.add(url(lib.resolve(jar)));
        }
        places.add(Minos.class.getProtectionDomain().getCodeSource().getLocation());
        return places.toArray(URL[]::new);
    }

    private static URL url(Path jar) throws MalformedURLException {
        return jar.toUri().toURL();
    }

    /**
     * gRPC loads Netty's native library if it finds the classes for epoll, although Minos uses only NIO. Java
     * warns of that, and both the flag and the property against it would change the tests' whole JVM.
     */
    private static final class WithoutNativeTransport extends URLClassLoader {
        private static final String EPOLL = "io.grpc.netty.shaded.io.netty.channel.epoll.";

        static {
            registerAsParallelCapable();
        }

        WithoutNativeTransport(URL[] classPath) {
            super("minos", classPath, new Border());
        }

        @Override
        protected Class<?> findClass(String name) throws ClassNotFoundException {
            if (name.startsWith(EPOLL)) {
                throw new ClassNotFoundException(name);
            }
            return super.findClass(name);
        }
    }

    /** Lets the JDK and this library's types pass, and keeps back the side of Minos, which has to be loaded with Minos. */
    private static final class Border extends ClassLoader {
        Border() {
            super("minos-border", getPlatformClassLoader());
        }

        @Override
        protected Class<?> findClass(String name) throws ClassNotFoundException {
            if (name.startsWith(OURS) && !name.startsWith(BEYOND)) {
                return Minos.class.getClassLoader().loadClass(name);
            }
            throw new ClassNotFoundException(name);
        }
    }
}
