package io.minos.scenarios.store.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FlagVariablesTest {
    private static final Set<String> ENVIRONMENT = Set.of(
            "PATH",
            "GOMAXPROCS",
            "SSL_CERT_FILE",
            "ETCDCTL_API",
            "ETCD_UNSUPPORTED_ARCH",
            "ETCD_VERIFY",
            "ETCD_NAME",
            "ETCD_SNAPSHOT_COUNT",
            "ETCD_CONFIG_FILE",
            "ETCD_HOME");

    @TempDir
    Path directory;

    private EtcdProgram etcd(String script) throws Exception {
        Path program = Files.writeString(directory.resolve("etcd"), "#!/bin/sh\n" + script);
        assertThat(program.toFile().setExecutable(true)).isTrue();
        return new EtcdBinary(program);
    }

    @Test
    void those_of_a_persons_variables_that_are_flags_to_etcd_are_kept_from_it() throws Exception {
        EtcdProgram etcd = etcd("printf \"  --name 'default'\\n    text\\n  --snapshot-count '100000'\\n\"");

        assertThat(FlagVariables.among(ENVIRONMENT, etcd))
                .containsExactlyInAnyOrder("ETCD_NAME", "ETCD_SNAPSHOT_COUNT", "ETCD_CONFIG_FILE");
    }

    @Test
    void a_program_without_help_gets_none_that_could_be_one() throws Exception {
        assertThat(FlagVariables.among(ENVIRONMENT, etcd("exit 1")))
                .containsExactlyInAnyOrder("ETCD_NAME", "ETCD_SNAPSHOT_COUNT", "ETCD_CONFIG_FILE", "ETCD_HOME");
    }
}
