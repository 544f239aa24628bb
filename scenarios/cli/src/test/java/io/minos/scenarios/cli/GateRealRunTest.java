package io.minos.scenarios.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.minos.scenarios.os.FileTrees;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Runs a store that loads a file only when it restarts, and gates what the runs have recorded. */
@Timeout(180)
class GateRealRunTest extends GateFixture {
    /** An embedded engine. Its requests have only numbers and plain texts. */
    private static final String ENGINE = """
            use IO::Handle;
            STDOUT->autoflush;
            my %data;
            if (open my $old, '<', "$ARGV[0]/log") {
                require './recovery.pl';
                /(\\S+) (.*)\\n/ and $data{$1} = $2 while <$old>;
            }
            open my $log, '>>', "$ARGV[0]/log";
            open my $directory, '<', $ARGV[0];
            $directory->sync;
            $log->autoflush;
            while (<STDIN>) {
                my %q = /"(\\w+)":("[^"]*"|-?\\d+)/g;
                my ($type, $key) = ($q{type} =~ tr/"//dr, $q{key});
                my $body = $type =~ /read|cas/ && !exists $data{$key} ? '"error","code":20'
                    : $type eq 'cas' && $data{$key} ne $q{from} ? '"error","code":22'
                    : $type eq 'read' ? qq("read_ok","value":$data{$key}) : qq("${type}_ok");
                if ($body =~ /(write|cas)_ok/) {
                    print $log "$key ", $data{$key} = $q{value} // $q{to}, "\\n";
                    $log->sync;
                }
                print qq({"src":$q{dest},"dest":$q{src},"body":{"type":$body,"in_reply_to":$q{msg_id}}}\\n);
            }
            """;

    private void describe(String keys) {
        write(directory.resolve("store/kv.pl"), ENGINE);
        write(directory.resolve("store/recovery.pl"), "1;");
        write(directory.resolve("store/kv.yaml"), """
                name: kv
                cluster: {embedded: true, adapter: 'perl kv.pl {data}'}
                workloads: [{kind: register}]
                concurrency: 2
                rate: 200
                """ + keys);
    }

    private void runs(String... options) {
        List<String> words = new ArrayList<>(List.of(options));
        words.addAll(List.of("store/kv.yaml", "--seed=1", "--out=" + directory.resolve("store/runs")));
        assertThat(minos(words.toArray(String[]::new))).as(printed).isZero();
    }

    private static void assumeRecorder() {
        assumeTrue(System.getProperty("user.name").equals("root"), "the disk recorder needs root here");
    }

    /** A busy machine may slow the store down, or cut its load short. Neither is the subject here. */
    private void assertCoversTheRecovery() throws IOException {
        String policy = "minDuration: 1ms" + waiving("degraded", "departed-from-plan");
        write(directory.resolve("store/job.log"), "done");
        FileTrees.copy(directory.resolve("store"), directory.resolve("copy"));
        String copy = "--candidate=" + directory.resolve("copy/kv.yaml");

        assertThat(gate(policy, "store/runs")).as(printed).isEqualTo(SHIP);
        write(directory.resolve("store/recovery.pl"), "2;");
        assertThat(gate(policy, "store/runs")).isEqualTo(NOT_ENOUGH);
        assertThat(printed).contains("recovery.pl has changed since");
        assertThat(gate(policy, "copy/runs", copy)).as(printed).isEqualTo(SHIP);
    }

    @Test
    void a_file_that_is_loaded_after_a_kill_is_of_the_build() throws IOException {
        describe("duration: 1500ms\nfaults: [{kind: kill, at: 500ms, for: 50ms}]");
        runs("run");

        assertCoversTheRecovery();
    }

    @Test
    @Tag("programs")
    void the_disk_recorder_sees_it_too() throws IOException {
        assumeRecorder();
        describe("duration: 1500ms\nfaults: [{kind: power-cut, at: 500ms, for: 50ms}]");
        runs("run");

        assertCoversTheRecovery();
    }

    @Test
    @Tag("programs")
    void a_sweep_records_the_build_again_after_its_crash_states() throws IOException {
        assumeRecorder();
        describe("duration: 500ms");
        runs("sweep", "--time-limit=1s");

        assertThat(directory.resolve("store/runs/recording/build.json"))
                .content()
                .contains("recovery.pl");
        assertCoversTheRecovery();
    }
}
