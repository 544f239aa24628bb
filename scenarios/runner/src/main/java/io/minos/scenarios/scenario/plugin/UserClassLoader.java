package io.minos.scenarios.scenario.plugin;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.util.Arrays;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Loads the user's classes with the user's own libraries. Only Minos's types and Jackson's, which its API names, always
 * come from Minos. A library that the user does not bring comes from Minos too.
 */
final class UserClassLoader extends URLClassLoader {
    private static final String SERVICES = "META-INF/services/";

    static {
        registerAsParallelCapable();
    }

    private final ClassLoader minos;
    /** A store may pass messages to Minos's etcd client, and then has Minos's protobuf among its own jars. */
    private final boolean sharesProtobuf;

    UserClassLoader(URL[] places, ClassLoader minos) {
        super(ClassPath.LOADER_NAME, places, getPlatformClassLoader());
        this.minos = minos;
        sharesProtobuf = isSameOnBothSides("com/google/protobuf/RuntimeVersion.class");
    }

    private boolean isSameOnBothSides(String resource) {
        if (findResource(resource) == null) {
            return false; // Looking further would open most of Minos's jars.
        }
        try (InputStream own = getResourceAsStream(resource);
                InputStream other = minos.getResourceAsStream(resource)) {
            return own != null && other != null && Arrays.equals(own.readAllBytes(), other.readAllBytes());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private boolean isShared(String type) {
        return type.startsWith("io.minos.")
                || type.startsWith("com.fasterxml.jackson.")
                || (sharesProtobuf && type.startsWith("com.google.protobuf."));
    }

    private boolean has(String type) {
        return findResource(type.replace('.', '/') + ".class") != null;
    }

    @Override
    protected Class<?> findClass(String name) throws ClassNotFoundException {
        // Libraries look for Logback, and Minos's does not fit another SLF4J.
        boolean isHidden = name.startsWith("ch.qos.logback.") && has("org.slf4j.Logger");
        if (isHidden || (!isShared(name) && has(name))) {
            return super.findClass(name);
        }
        try {
            return minos.loadClass(name);
        } catch (ClassNotFoundException e) {
            return super.findClass(name);
        }
    }

    @Override
    public @Nullable URL getResource(String name) {
        URL own = super.getResource(name);
        return own != null ? own : minos.getResource(name);
    }

    /** Minos's providers of a service do not implement the user's copy of its interface. */
    @Override
    public Enumeration<URL> getResources(String name) throws IOException {
        List<URL> found = Collections.list(super.getResources(name));
        String service = name.startsWith(SERVICES) ? name.substring(SERVICES.length()) : "";
        if (isShared(service) || (found.isEmpty() && !has(service))) {
            found.addAll(0, Collections.list(minos.getResources(name)));
        }
        return Collections.enumeration(found);
    }
}
