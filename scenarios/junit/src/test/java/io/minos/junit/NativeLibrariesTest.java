package io.minos.junit;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Java warns of a native library in the tests' JVM. */
@Timeout(180)
class NativeLibrariesTest {
    @RegisterExtension
    final MinosCluster cluster = MinosCluster.of(1);

    @Test
    void a_client_loads_no_native_library_of_netty(StoreClient client) throws IOException {
        client.put("k", "v");
        assertThat(client.get("k")).contains("v");

        assertThat(Files.readAllLines(Path.of("/proc/self/maps"))).noneMatch(line -> line.matches(".*netty.*\\.so.*"));
    }
}
