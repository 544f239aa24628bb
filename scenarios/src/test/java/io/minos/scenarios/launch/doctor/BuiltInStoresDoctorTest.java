package io.minos.scenarios.launch.doctor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.minos.scenarios.cli.StoreRuns;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The doctor finds nothing wrong with a built-in store. One node is enough for every request and shape. */
@Timeout(300)
@Tag("programs")
class BuiltInStoresDoctorTest {
    @TempDir
    Path directory;

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = ';', textBlock = """
            reference;  sh;                            election
            etcd;       etcd;                          lock-service
            kubernetes; kube-apiserver;                watch
            nats;       nats-server;                   watch
            zookeeper;  /usr/share/java/zookeeper.jar; lease
            redis;      redis-server;                  txn
            valkey;     valkey-server;                 txn
            postgres;   /usr/lib/postgresql;           bank
            mariadb;    mariadb-install-db;            bank
            """)
    void everything_works(String target, String needed, String step) throws IOException {
        if (needed.startsWith("/")) {
            assumeTrue(Files.exists(Path.of(needed)), "there is no " + needed);
        } else {
            StoreRuns.assumeInstalled(needed);
        }
        // The machine may be overloaded.
        Path scenario = Files.writeString(
                directory.resolve("store.yaml"),
                "{name: store, timeout: 20s, workloads: [{kind: register}]," + " cluster: {nodes: 1, target: " + target
                        + "}}");

        assertThat(StoreRuns.output(
                        "doctor",
                        scenario.toString(),
                        "--out",
                        directory.resolve("out").toString()))
                .containsPattern("ok +" + step + " ")
                .containsPattern("ok +kill ");
    }
}
