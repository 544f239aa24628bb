package com.example.manual;

import io.minos.junit.Fault;
import io.minos.junit.MinosCluster;
import io.minos.junit.MinosTest;
import io.minos.junit.Nemesis;
import io.minos.junit.OwnCall;
import io.minos.junit.StoreClient;
import io.minos.junit.UndecidedException;
import io.minos.junit.Vary;
import io.minos.junit.Verdict;
import io.minos.junit.VerdictAssert;
import io.minos.junit.VoidCall;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Uses what docs/java-store.md and the examples of JUnit show. It is abstract, so that JUnit does not run it. */
abstract class OwnJUnitUsage {
    @RegisterExtension
    static final MinosCluster SHARED = MinosCluster.of(3);

    @RegisterExtension
    final MinosCluster cluster = MinosCluster.of(3).target("etcd").faults("kill", "partition");

    @MinosTest(
            scenario = "kills",
            target = "own",
            seed = 1,
            seeds = 2,
            nodes = 3,
            timeLimit = "10s",
            set = "sync=true",
            baseline = "baseline.yaml",
            allowUnknown = true,
            simulated = false)
    void a_run_is_valid(@Vary("seed") long seed, Verdict verdict) {
        VerdictAssert.assertThat(verdict).isValid();
    }

    @MinosTest(hunt = "1m")
    void a_hunt_finds_a_bug(Verdict verdict) {
        VerdictAssert.assertThat(verdict).isInvalid();
    }

    Optional<String> drive(Nemesis nemesis) {
        StoreClient client = cluster.client("n1");
        try (Fault fault = nemesis.inject("kill", "leader")) {
            client.put("key", fault.toString());
            return client.get("key");
        } catch (UndecidedException e) {
            return Optional.empty();
        }
    }

    List<String> recordOwnCalls() throws IOException {
        OwnCall<String, IOException> call = this::get;
        VoidCall<IOException> voidCall = this::put;
        cluster.record("write", "key", "value", () -> put());
        cluster.record("delete", "key", voidCall);
        List<String> endpoints = cluster.endpoints();
        return List.of(
                endpoints.get(0),
                cluster.record("read", "key", () -> get()),
                cluster.record("write", "key", "value", call));
    }

    abstract String get() throws IOException;

    abstract void put() throws IOException;
}
