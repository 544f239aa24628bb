package io.minos.scenarios.store.zookeeper;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class InstallationTest {
    @TempDir
    Path directory;

    private Path jar(String name, String version) throws IOException {
        Path jar = directory.resolve(name);
        Files.createDirectories(jar.getParent());
        try (var zip = new ZipOutputStream(Files.newOutputStream(jar))) {
            zip.putNextEntry(new ZipEntry("META-INF/maven/org.apache.zookeeper/zookeeper/pom.properties"));
            zip.write(("version=" + version).getBytes(StandardCharsets.UTF_8));
        }
        return jar;
    }

    @Test
    void an_unpacked_release_brings_its_libraries_and_its_log() throws Exception {
        Path server = jar("lib/zookeeper-3.9.3.jar", "3.9.3");
        jar("lib/zookeeper-jute-3.9.3.jar", "3.9.3");

        Installation found = Installation.unpacked(directory);

        assertThat(found.server()).isEqualTo(server);
        assertThat(found.version()).hasToString("3.9.3");
        assertThat(found.classPath()).isEqualTo(directory.resolve("conf") + ":" + directory.resolve("lib") + "/*");
    }

    @Test
    void what_is_missing_is_said_with_what_to_do() {
        assertThatThrownBy(() -> Installation.ofDebian(directory))
                .hasMessage(
                        "there is no " + directory
                                + "/zookeeper.jar; install ZooKeeper (Debian, Ubuntu: zookeeper) or give --target zookeeper:PATH of an unpacked release");
        assertThatThrownBy(() -> new ZooKeeperKind().program("no/such"))
                .hasMessage("no/such is not an unpacked release of ZooKeeper: it has no lib/zookeeper-VERSION.jar");
    }

    @Test
    void a_server_that_could_not_be_judged_is_not_started() throws Exception {
        Path server = jar("zookeeper.jar", "3.4.13");

        assertThatThrownBy(() -> Installation.ofDebian(directory))
                .hasMessage(
                        "ZooKeeper 3.4.13 in " + server
                                + " is too old: 3.6.1 and newer can be tested; give --target zookeeper:PATH of an unpacked release");
    }
}
