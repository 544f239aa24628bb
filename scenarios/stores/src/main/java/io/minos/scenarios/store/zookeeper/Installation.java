package io.minos.scenarios.store.zookeeper;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.lang.module.ModuleDescriptor.Version;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.Properties;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/**
 * A ZooKeeper on this machine.
 *
 * @param server the jar with its own classes
 * @param classPath that jar, what it needs, and how it logs
 */
record Installation(Path server, String classPath, Version version) {
    /** The first that reads several keys at once and, for a peer that names no address of its own, goes by its own list of servers. */
    static final Version OLDEST = Version.parse("3.6.1");

    private static final String PROPERTIES = "META-INF/maven/org.apache.zookeeper/zookeeper/pom.properties";

    /**
     * What the package libzookeeper-java has brought. Debian leaves the choice of a log to whoever starts the server.
     *
     * @param jars the directory for all jars
     * @throws IOException it is not installed, or too old; the message says what to do
     */
    static Installation ofDebian(Path jars) throws IOException {
        Path server = jars.resolve("zookeeper.jar");
        if (!Files.exists(server)) {
            throw new IOException(
                    "there is no " + server
                            + "; install ZooKeeper (Debian, Ubuntu: zookeeper) or give --target zookeeper:PATH of an unpacked release");
        }
        return of(server, server + File.pathSeparator + jars.resolve("slf4j-simple.jar"));
    }

    /** @throws IOException there is no release in this directory, or one that is too old; the message says what to do */
    static Installation unpacked(Path directory) throws IOException {
        Path home = directory.toAbsolutePath();
        Path libraries = home.resolve("lib");
        if (Files.isDirectory(libraries)) {
            try (DirectoryStream<Path> servers = Files.newDirectoryStream(libraries, "zookeeper-[0-9]*.jar")) {
                Iterator<Path> found = servers.iterator();
                if (found.hasNext()) {
                    return of(
                            found.next(), home.resolve("conf") + File.pathSeparator + libraries + File.separator + "*");
                }
            }
        }
        throw new IOException(
                directory + " is not an unpacked release of ZooKeeper: it has no lib/zookeeper-VERSION.jar");
    }

    private static Installation of(Path server, String classPath) throws IOException {
        Version version = version(server);
        if (version.compareTo(OLDEST) < 0) {
            throw new IOException("ZooKeeper " + version + " in " + server + " is too old: " + OLDEST
                    + " and newer can be tested; give --target zookeeper:PATH of an unpacked release");
        }
        return new Installation(server, classPath, version);
    }

    private static Version version(Path server) throws IOException {
        try (ZipFile jar = new ZipFile(server.toFile())) {
            ZipEntry entry = jar.getEntry(PROPERTIES);
            if (entry == null) {
                throw new IOException(server + " does not report its version: it has no " + PROPERTIES);
            }
            try (InputStream in = jar.getInputStream(entry)) {
                var properties = new Properties();
                properties.load(in);
                return Version.parse(properties.getProperty("version", "0"));
            }
        }
    }
}
