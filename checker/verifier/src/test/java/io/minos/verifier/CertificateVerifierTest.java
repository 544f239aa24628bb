package io.minos.verifier;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.verifier.history.HistoryParser;
import io.minos.verifier.history.JsonLines;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The certificates here are written by hand, so these tests also fix the file's format. */
class CertificateVerifierTest {
    /** A put with a lease of 1 s, a write that times out and is read, and two seconds later a read that finds no key. */
    private static final String LEASED = """
            {"index":0,"time":0,"process":"runner","type":"info","f":"run","value":{"historyVersion":1}}
            {"index":1,"time":1,"process":"0","type":"invoke","f":"lease-grant","value":{"lease":7,"ttl":1}}
            {"index":2,"time":2,"process":"0","type":"ok","f":"lease-grant","value":{"lease":7,"ttl":1},"facts":{"revision":5}}
            {"index":3,"time":3,"process":"0","type":"invoke","f":"lease-put","value":{"lease":7,"key":"l","value":"a"}}
            {"index":4,"time":4,"process":"0","type":"ok","f":"lease-put","value":{"lease":7,"key":"l","value":"a"},"facts":{"revision":6}}
            {"index":5,"time":5,"process":"1","type":"invoke","f":"write","value":{"key":"x","value":"b"}}
            {"index":6,"time":6,"process":"0","type":"invoke","f":"read","value":{"key":"x"}}
            {"index":7,"time":7,"process":"0","type":"ok","f":"read","value":{"key":"x","kv":{"key":"x","value":"b","mod":7}},"facts":{"revision":7}}
            {"index":8,"time":2000000000,"process":"0","type":"invoke","f":"read","value":{"key":"l"}}
            {"index":9,"time":2000000001,"process":"0","type":"ok","f":"read","value":{"key":"l","kv":null},"facts":{"revision":8}}
            """;

    private static final String RIGHT = "{'advance':5} 1 3 5 6 {'expire':7} 8";

    /** A write, a kill, and 20 s after the heal a read that misses the write, then a second write that is missed too. */
    private static final String LOSSY = """
            {"index":0,"time":0,"process":"runner","type":"info","f":"run","value":{"historyVersion":1,"promises":{"durable":%s}}}
            {"index":1,"time":1,"process":"0","type":"invoke","f":"write","value":{"key":"x","value":"a"}}
            {"index":2,"time":2,"process":"0","type":"ok","f":"write","value":{"key":"x","value":"a"}}
            {"index":3,"time":3,"process":"nemesis","type":"info","f":"fault-inject","value":{"id":"f1","kind":"kill"}}
            {"index":4,"time":4,"process":"nemesis","type":"info","f":"fault-healed","value":{"id":"f1"}}
            {"index":5,"time":20000000000,"process":"0","type":"invoke","f":"read","value":{"key":"x"}}
            {"index":6,"time":20000000001,"process":"0","type":"ok","f":"read","value":{"key":"x","kv":null}}
            {"index":7,"time":20000000002,"process":"0","type":"invoke","f":"write","value":{"key":"x","value":"b"}}
            {"index":8,"time":20000000003,"process":"0","type":"ok","f":"write","value":{"key":"x","value":"b"}}
            """;

    private static final String LOSS = "1 {'deviation':'lost-write','operation':1,'fault':3,'step':1} 5 7";

    @TempDir
    Path run;

    private Path certificate() {
        return run.resolve("certificate.jsonl");
    }

    private void store(String history, String header, String steps) throws IOException {
        try (JsonLines lines =
                JsonLines.open(Files.writeString(run.resolve("history.jsonl"), history), "the history")) {
            Files.writeString(
                    certificate(),
                    ("{'certificateVersion':2,'history':'"
                                    + HistoryParser.parse(lines).fingerprint() + "','steps':"
                                    + steps.split(" ", -1).length + header + "}\n" + steps.replace(' ', '\n') + "\n")
                            .replace('\'', '"'));
        }
    }

    private void assertSays(int exitCode, String words, String... options) {
        var out = new ByteArrayOutputStream();
        int code = CertificateVerifier.run(
                Stream.concat(Stream.of(run.toString()), Stream.of(options)).toList(),
                new PrintStream(out, true, StandardCharsets.UTF_8));

        assertThat(out.toString(StandardCharsets.UTF_8)).contains(words).hasLineCount(1);
        assertThat(code).isEqualTo(exitCode);
    }

    @Test
    void a_certificate_that_explains_every_response_is_a_proof() throws IOException {
        store(LEASED, "", RIGHT);

        assertSays(0, "PROVED " + run + ": 4 of 4 responses replayed.");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            {'advance':5} 1 3 5 6 {'expire':7}            | no step for operation #8 (read)
            {'advance':5} 1 3 6 {'expire':7} 8            | it shows x as
            {'advance':5} 1 3 5 6 8                       | it shows l as absent
            {'advance':5} 1 3 5 {'expire':7} 6 8          | had completed before an earlier step began
            {'advance':5} 1 5 3 6 {'expire':7} 8          | had completed before an earlier step began
            {'advance':5} 1 3 5 5 6 {'expire':7} 8        | has already been performed
            {'advance':4} 1 3 5 6 {'expire':7} 8          | it has the revision 5, but the store is at revision 4
            {'advance':5} 1 3 {'advance':7} 6 8           | no other writer can have made a revision
            {'advance':5} 1 3 5 6 {'expire':7,'key':'l'}  | must end together
            {'advance':5} 1 3 5 6 {'expire':8} 8          | lease 8 does not exist
            {'advance':5} 1 2 3                           | line 2 is no operation
            {'advance':5} 1 'three'                       | where an integer must be
            """)
    void a_wrong_step_is_named(String steps, String reason) throws IOException {
        store(LEASED, "", steps);

        assertSays(1, reason);
    }

    @Test
    void a_loss_needs_guarantees_or_a_caller_that_allow_it() throws IOException {
        store(LOSSY.formatted(false), "", LOSS);
        assertSays(0, "with the allowed steps 1 lost-write");

        store(LOSSY.formatted(true), "", LOSS);
        assertSays(1, "line 3 allows no lost-write");
        assertSays(1, "line 3 allows no lost-write", "--accept=stale-read");

        store(LOSSY.formatted(true), "", LOSS.replace("'fault':3", "'fault':0"));
        assertSays(0, "1 lost-write", "--accept=lost-write");
    }

    @Test
    void a_certificate_of_version_1_proves_what_it_did_or_asks_for_a_recheck() throws IOException {
        store(LOSSY.formatted(false), ",'exact':false", LOSS);
        Files.writeString(certificate(), Files.readString(certificate()).replace("Version\":2", "Version\":1"));
        assertSays(0, "with the allowed steps 1 lost-write");

        store(LEASED, ",'exact':false", "{'advance':6} 5 6");
        Files.writeString(certificate(), Files.readString(certificate()).replace("Version\":2", "Version\":1"));
        assertSays(2, "'minos recheck' writes a new one");
    }

    @Test
    void a_write_after_the_window_of_the_fault_cannot_be_lost() throws IOException {
        store(LOSSY.formatted(false), "", LOSS + " {'deviation':'lost-write','operation':7,'fault':3,'step':4}");

        assertSays(1, "line 3 allows no lost-write in that operation");
    }

    @Test
    void a_certificate_that_leaves_operations_out_proves_only_a_part() throws IOException {
        store(LEASED, ",'withoutFamilies':['leases']", "{'advance':6} 5 6");

        assertSays(
                2,
                "PROVED IN PART " + run
                        + ": 1 of 4 responses replayed; not covered: 1 lease-grant, 1 lease-put, 1 read.");
    }

    @Test
    void a_certificate_that_is_cut_off_is_refused_wherever_the_cut_is() throws IOException {
        store(LEASED, "", RIGHT);
        String whole = Files.readString(certificate()).strip();

        for (int length = 0; length < whole.length(); length++) {
            Files.writeString(certificate(), whole.substring(0, length));
            assertSays(1, length == 0 ? "no certificate" : "cut off");
        }
    }

    @Test
    void the_certificate_of_another_history_is_refused() throws IOException {
        store(LEASED, "", RIGHT);
        Files.writeString(run.resolve("history.jsonl"), LOSSY.formatted(true));

        assertSays(1, "the certificate belongs to another history");
    }

    @Test
    void an_oversized_certificate_is_refused_before_it_is_read() throws IOException {
        store(LEASED, "", "1 ".repeat(50) + "1");
        assertSays(1, "too many steps");

        Files.writeString(certificate(), "[".repeat(1_000_000));
        assertSays(1, "too large for a history of 10 lines");
    }

    @Test
    void each_segment_of_a_long_run_is_verified_from_its_compressed_history() throws IOException {
        store(LEASED, "", RIGHT);
        Path segment = Files.createDirectories(run.resolve("segments/0001"));
        Files.move(certificate(), segment.resolve("certificate.jsonl"));
        try (OutputStream out = new GZIPOutputStream(Files.newOutputStream(segment.resolve("history.jsonl.gz")))) {
            out.write(LEASED.replace("\n", "\r\n").getBytes(StandardCharsets.UTF_8));
        }

        assertSays(0, "PROVED " + segment);
    }

    @Test
    void a_directory_without_a_certificate_and_a_wrong_option_get_one_line() throws IOException {
        assertSays(2, "it has no history.jsonl");
        Files.writeString(run.resolve("history.jsonl"), LEASED);
        assertSays(2, "it has no certificate.jsonl");
        assertSays(254, "Usage: ", "--accept=anything");
        assertThat(CertificateVerifier.run(List.of(), new PrintStream(OutputStream.nullOutputStream())))
                .isEqualTo(254);
    }
}
