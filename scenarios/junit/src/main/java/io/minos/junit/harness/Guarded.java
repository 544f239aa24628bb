package io.minos.junit.harness;

import io.minos.format.output.Artifacts;
import io.minos.format.output.Secrets;
import io.minos.junit.MinosException;
import io.minos.scenarios.scenario.plugin.ClassPath;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.nio.file.Path;

/** Crosses the border between the tests and Minos: on this side libraries look for their parts beside Minos, not beside the tests. */
final class Guarded {
    interface Call<T> {
        T call() throws Exception;
    }

    /** Each harness has its own copy of this class. */
    private static volatile ClassLoader context = Guarded.class.getClassLoader();

    private Guarded() {}

    /** Lets Minos find stores, workloads and models on this class path. */
    static void useClassPath(Path jar) {
        context = ClassPath.loader(jar.toString());
    }

    static <T> T within(Call<T> call) throws Exception {
        Thread thread = Thread.currentThread();
        ClassLoader before = thread.getContextClassLoader();
        thread.setContextClassLoader(context);
        try {
            return call.call();
        } catch (Exception e) {
            throw withoutSecrets(e);
        } finally {
            thread.setContextClassLoader(before);
        }
    }

    /** A build prints an exception with all its causes, and writes it into its reports. */
    private static Exception withoutSecrets(Exception failure) {
        String trace = Artifacts.trace(failure);
        if (Secrets.masked(trace).equals(trace)) return failure;
        var masked = new MinosException(Secrets.masked(String.valueOf(failure.getMessage())), null);
        masked.setStackTrace(failure.getStackTrace());
        return masked;
    }

    /** {@code side} as tests call it. */
    static <T> T of(Class<T> type, T side) {
        return type.cast(Proxy.newProxyInstance(
                Guarded.class.getClassLoader(),
                new Class<?>[] {type},
                (proxy, method, arguments) -> within(() -> invoke(side, method, arguments))));
    }

    private static Object invoke(Object side, Method method, Object[] arguments) throws Exception {
        try {
            return method.invoke(side, arguments);
        } catch (InvocationTargetException e) {
            if (e.getCause() instanceof Error error) {
                throw error;
            }
            throw (Exception) e.getCause();
        }
    }
}
