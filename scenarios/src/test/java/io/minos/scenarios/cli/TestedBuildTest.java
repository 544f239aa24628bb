package io.minos.scenarios.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.scenarios.os.FileTrees;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.spi.ToolProvider;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A gate, a campaign and a hunt on real nodes, whose build changes behind an unchanged start command. */
@Tag("long")
@Timeout(200)
class TestedBuildTest {
    private static final String POLICY = """
            faults: 0
            waivers: [{doubt: unsupported-requests, reason: it has no cas, owner: test, until: 2999-01-01}]
            """;
    private static final int NOT_ENOUGH = 2;
    /** The node only listens, and writes into the file "mode" whether the adapter keeps or loses writes. */
    private static final String PERL_NODE = """
            #!/usr/bin/perl
            use IO::Socket::INET;
            system "echo MODE >mode";
            my $socket = IO::Socket::INET->new(LocalAddr => "127.0.0.1:$ARGV[0]", Listen => 50, ReuseAddr => 1);
            1 while $socket->accept;
            """;

    private static final String JAVA_NODE = """
            public class Kv {
                public static void main(String[] words) throws Exception {
                    java.nio.file.Files.writeString(java.nio.file.Path.of("mode"), "MODE");
                    var loopback = java.net.InetAddress.getLoopbackAddress();
                    var socket = new java.net.ServerSocket(Integer.parseInt(words[0]), 50, loopback);
                    while (true) socket.accept().close();
                }
            }
            """;
    private static final String ADAPTER = """
            $| = 1;
            open my $mode, "<", "mode";
            my $loses = <$mode> =~ /loses/;
            while (my $line = <STDIN>) {
                my %m = $line =~ /"(\\w+)":\\s*("[^"]*"|[-\\d]+)/g;
                my ($type, $file) = ($m{type} =~ tr/"//dr, "state/" . unpack "H*", $m{key});
                open my $lock, ">", "state/lock";
                flock $lock, 2;
                my ($in, $out, $body);
                my $value = open($in, "<", $file) ? <$in> : undef;
                if ($type eq "write" && !($loses && defined $value)) {
                    open $out, ">", $file;
                    print $out $m{value};
                    close $out;
                }
                $body = $type eq "cas" ? '"type":"error","code":10' : $type ne "read" ? qq("type":"${type}_ok")
                    : defined $value ? qq("type":"read_ok","value":$value) : '"type":"error","code":20';
                print qq({"src":$m{dest},"dest":$m{src},"body":{$body,"in_reply_to":$m{msg_id}}}\\n);
            }
            """;

    @TempDir
    private Path directory;

    private String printed = "";

    @BeforeEach
    void writeAdapterAndPolicy() throws IOException {
        write("adapter.pl", ADAPTER);
        write("policy.yaml", POLICY);
    }

    private Path write(String name, String text) throws IOException {
        return Files.writeString(directory.resolve(name), text);
    }

    private void describe(String start) throws IOException {
        write(
                "kv.yaml",
                "name: kv\ncluster:\n  nodes: 1\n  adapter: perl adapter.pl\n  start: "
                        + start.replace(
                                "java", Path.of(System.getProperty("java.home"), "bin", "java") + " -Xshare:auto")
                        + "\nworkloads: [{kind: register, keys: 1}]\nconcurrency: 2\nrate: 400\nduration: 200ms\n");
    }

    private void build(String start, String mode) throws IOException {
        if (start.contains("java")) {
            Path classes = directory.resolve("classes");
            tool("javac", "-proc:none", "-d", classes, write("Kv.java", JAVA_NODE.replace("MODE", mode)));
            tool("jar", "-cfe", directory.resolve("kv.jar"), "Kv", "-C", classes, ".");
        } else {
            assertThat(write("kv", PERL_NODE.replace("MODE", mode)).toFile().setExecutable(true))
                    .isTrue();
        }
    }

    private static void tool(String name, Object... words) {
        assertThat(ToolProvider.findFirst(name).orElseThrow().run(System.out, System.err, texts(words)))
                .isZero();
    }

    private static String[] texts(Object... words) {
        return Stream.of(words).map(String::valueOf).toArray(String[]::new);
    }

    /** A word that begins with a slash names a file of the test. */
    private int minos(String line) throws IOException {
        FileTrees.delete(directory.resolve("state"));
        Files.createDirectory(directory.resolve("state"));
        var out = new StringWriter();
        int code = Cli.execute(
                texts(Stream.of(line.split(" "))
                        .map(word -> word.startsWith("/") ? directory + word : word)
                        .toArray()),
                new PrintWriter(out),
                new PrintWriter(out));
        printed = out.toString();
        return code;
    }

    private int gate() throws IOException {
        return minos("gate /policy.yaml /runs --candidate /kv.yaml");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            sh -c 'x=1; exec ./kv {port}'   | kv has changed
            sh -c 'perl k? {port}; exit'    | kv has changed
            java -cp classes Kv {port}      | Kv.class has changed
            sh -c 'java -jar kv.jar {port}' | kv.jar has changed
            """)
    void the_gate_ships_the_tested_build_and_no_other(String start, String says) throws IOException {
        describe(start);
        build(start, "loses");
        assertThat(minos("run /kv.yaml --out /runs/broken")).as(printed).isEqualTo(1);
        assertThat(gate()).as(printed).isEqualTo(1);

        build(start, "keeps");
        assertThat(minos("run /kv.yaml --out /runs/fixed")).as(printed).isZero();
        assertThat(gate()).as(printed).isZero();

        build(start, "loses again");
        assertThat(gate()).as(printed).isEqualTo(NOT_ENOUGH);
        assertThat(printed).contains(says);
    }

    @Test
    void a_module_that_is_loaded_by_a_computed_name_is_of_the_build_and_the_jobs_products_are_not() throws IOException {
        describe("perl kv {port}");
        write("kv", PERL_NODE.replace("system \"echo MODE >mode\"", "require './' . `cat engine.name`"));
        write("engine.name", "memory.pl");
        write("memory.pl", "system 'echo keeps >mode'; 1");
        assertThat(minos("run /kv.yaml --out /runs/good")).as(printed).isZero();
        assertThat(minos("gate /policy.yaml /runs --candidate /kv.yaml --out /gate"))
                .as(printed)
                .isZero();
        write("job.log", printed);
        write("policy.yaml", POLICY + "maxAge: 1d");
        assertThat(gate()).as(printed).isZero();

        write("memory.pl", "system 'echo loses >mode'; 1");

        assertThat(gate()).as(printed).isEqualTo(NOT_ENOUGH);
        assertThat(printed).contains("memory.pl has changed");
    }

    @Test
    void a_campaign_or_hunt_resumes_only_on_the_build_of_its_runs() throws IOException {
        describe("sh -c 'exec ./kv {port}'");
        write("suite.yaml", "{scenarios: [kv.yaml], seeds: 1}");
        build("", "keeps");
        assertThat(minos("campaign /suite.yaml --out /runs")).as(printed).isZero();
        assertThat(minos("campaign /suite.yaml --out /runs")).as(printed).isZero();

        // A hunt of the same build gets as far as the complaint that the directory has a campaign.
        assertThat(minos("hunt /kv.yaml --out /runs")).isEqualTo(Cli.USAGE);
        assertThat(printed).contains("has a campaign of another suite");

        build("", "loses");

        assertThat(minos("hunt /kv.yaml --out /runs")).isEqualTo(Cli.USAGE);
        assertThat(printed).contains("kv has changed");
        assertThat(minos("campaign /suite.yaml --out /runs")).as(printed).isEqualTo(Cli.USAGE);
        assertThat(printed).contains("kv has changed", "give another directory").hasLineCount(1);
    }
}
