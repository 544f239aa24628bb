package io.minos.reports.serve;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.reports.plot.Units;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Over HTTP, byte by byte: a client library would clean up what is asked for. */
@Timeout(60)
class ReportServerTest {
    private static final String ODD = "100% \"<b>ö\" a+b&c=1;d?#'";

    @TempDir
    private Path temporary;

    private SomeRuns runs;
    private ReportServer server;

    @BeforeEach
    void start() throws IOException {
        runs = new SomeRuns(Files.createDirectories(temporary.resolve("runs")));
        runs.judged("old", "smoke", 1);
        runs.judged("new", "smoke", 2, SomeRuns.WATCH);
        Files.writeString(temporary.resolve("secret.txt"), "secret");
        server = ReportServer.start(runs.root(), 0);
    }

    @AfterEach
    void stop() {
        server.close();
    }

    @Test
    void a_run_of_any_name_is_listed_and_its_report_opens_in_a_sandbox() throws IOException {
        runs.judged("deep/" + ODD, "<script>alert(1)</script>", 3);

        String list = get("/");
        String report = Pattern.compile("href=\"(/runs/deep/[^\"]*report.html)\"")
                .matcher(list)
                .results()
                .findFirst()
                .orElseThrow()
                .group(1);

        assertThat(list).startsWith("HTTP/1.1 200").contains("&lt;script&gt;").doesNotContain("<script>alert", "<b>ö");
        assertThat(get(report))
                .startsWith("HTTP/1.1 200")
                .contains("sandbox allow-scripts", "default-src 'none'", "The report");
        assertThat(get(report.replace("report.html", "")))
                .startsWith("HTTP/1.1 200")
                .contains("All files as a zip", "href=\"" + report + "\"");
    }

    @Test
    void the_list_leads_with_new_and_known_findings_and_finds_a_bug_by_its_number() throws IOException {
        Path result = runs.judged("named", "smoke", 3, SomeRuns.WATCH).resolve("result.json");
        Files.writeString(
                result,
                Files.readString(result)
                        .replace(
                                "\"summary\"",
                                "\"looksLike\": {\"name\": \"etcd issue 15220\", \"what\": \"late\", \"link\": \"\"}, \"summary\""));

        assertThat(get("/")).containsSubsequence("1 new, 1 known", "Known: etcd issue 15220", "<table");
        assertThat(get("/?q=%2315220")).contains("/runs/named/").doesNotContain("/runs/new/");
    }

    @Test
    void a_zip_unpacks_to_one_directory_with_every_file() throws IOException {
        runs.file("new/nodes/n1.log", "a line\n");

        String answer = ask("GET /zip/new HTTP/1.0"); // without chunks
        byte[] body = answer.substring(answer.indexOf("\r\n\r\n") + 4).getBytes(StandardCharsets.ISO_8859_1);

        List<String> names = new ArrayList<>();
        try (ZipInputStream zip = new ZipInputStream(new ByteArrayInputStream(body))) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                names.add(entry.getName());
            }
        }
        assertThat(answer).contains("filename*=UTF-8''new.zip");
        assertThat(names).containsExactly("new/report.html", "new/result.json", "new/nodes/n1.log");
    }

    @Test
    void two_runs_get_the_page_of_a_comparison_with_the_older_one_as_a() throws IOException {
        String page = get("/compare?run=new&run=old");

        assertThat(page).startsWith("HTTP/1.1 200").contains("Minos comparison", "New in B", SomeRuns.WATCH, "1 and 2");
        assertThat(get("/compare?run=new")).startsWith("HTTP/1.1 400").contains("one was chosen: tick two");
    }

    @Test
    void runs_are_filtered_by_the_address() throws IOException {
        assertThat(get("/?verdict=invalid&scenario=smoke&store=etcd&from=2026-12-02&to=2026-12-02&q=BACK-in-time"))
                .contains("/runs/new/")
                .doesNotContain("/runs/old/");
        assertThat(get("/?to=2026-12-01")).contains("/runs/old/").doesNotContain("/runs/new/");
        assertThat(get("/?from=yesterday")).startsWith("HTTP/1.1 400").contains("yesterday is not a date");
        assertThat(get("/trends")).contains("smoke on etcd", "2 runs: 1 VALID, 1 INVALID");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "/runs/../../secret.txt",
                "/runs/%2e%2e/secret.txt",
                "/runs/..%2fsecret.txt",
                "/runs/%2Fetc/hostname",
                "/runs/link/secret.txt",
                "/runs/secret",
                "/zip/..",
                "/runs/%00",
                "/runs/%zz",
                "/nothing"
            })
    void nothing_but_the_directory_is_served(String address) throws IOException {
        Files.createSymbolicLink(runs.root().resolve("link"), temporary);
        Files.createSymbolicLink(runs.root().resolve("secret"), temporary.resolve("secret.txt"));

        assertThat(get(address))
                .matches("(?s)HTTP/1.1 40[04] .*")
                .contains("This does not work", "Back to all runs")
                .doesNotContain("\r\n\r\nsecret");
    }

    @Test
    void it_only_reads_and_answers_to_names_of_this_machine_alone() throws IOException {
        assertThat(ask("POST / HTTP/1.1\r\nHost: localhost\r\nContent-Length: 0"))
                .startsWith("HTTP/1.1 405")
                .contains("Allow: GET, HEAD");
        assertThat(ask("GET / HTTP/1.1\r\nHost: evil.example"))
                .startsWith("HTTP/1.1 403")
                .doesNotContain("smoke");
        assertThat(ask("HEAD /runs/new/report.html HTTP/1.1\r\nHost: 127.0.0.1"))
                .startsWith("HTTP/1.1 200")
                .endsWith("\r\n\r\n");
    }

    private String get(String address) throws IOException {
        return ask("GET " + address + " HTTP/1.1\r\nHost: localhost");
    }

    /** The whole answer, a byte a character. */
    private String ask(String head) throws IOException {
        try (Socket socket = new Socket("127.0.0.1", server.uri().getPort())) {
            socket.getOutputStream().write((head + "\r\nConnection: close\r\n\r\n").getBytes(StandardCharsets.UTF_8));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.ISO_8859_1);
        }
    }

    @Test
    void the_list_has_the_load_that_happened_and_the_verdicts_of_gates_and_finds_a_run_by_its_headline()
            throws IOException {
        runs.file(
                "gate/gate.json",
                "{\"exitCode\": 2, \"headline\": \"NOT ENOUGH EVIDENCE\", \"sentence\": \"Too few runs.\"}");

        assertThat(get("/"))
                .containsSubsequence("? UNKNOWN", "/runs/gate/gate.html", "NOT ENOUGH EVIDENCE: Too few runs.")
                .contains(">" + Units.duration(11_000_000_000L) + "<");
        assertThat(get("/?q=violated+a+guarantee")).contains("/runs/new/").doesNotContain("/runs/old/");
    }
}
