package io.minos.scenarios.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.nemesis.process.Exec;
import io.minos.scenarios.manual.Manual;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.InflaterInputStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Plants a different secret in every input that can hold one, and looks for it in all that the commands put out. */
@Tag("long")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class PlantedSecretsTest {
    private static final Pattern PLANTED = Pattern.compile("Pl4nted\\w*");
    /** It repeats its arguments, variables and settings in its log and its errors, and forgets its data. */
    private static final String STORE = """
            $| = 1;
            my $all = join ' ', (map { s/^--[\\w-]+=//r } @ARGV), @ENV{qw(STORE_URL STORE_TOKEN)}, `cat $ARGV[0]/conf`;
            $all =~ s/["\\n]//g;
            print STDERR "starting with $all\\n";
            while (my $line = <STDIN>) {
                my %f = $line =~ /"(\\w+)":("[^"]*"|[-\\d]+)/g;
                my ($type, $old) = ($f{type} =~ s/"//gr, $values{$f{key}});
                my $body = $type eq 'init' ? '"type":"init_ok"'
                    : $type !~ /^(read|write)$/ || !$f{key} ? '"type":"error","code":10'
                    : ++$count % 20 == 0 ? qq("type":"error","code":13,"text":"cannot reach $all")
                    : $type eq 'write' ? '"type":"write_ok"'
                    : defined $old ? qq("type":"read_ok","value":$old) : '"type":"error","code":20';
                $values{$f{key}} = $f{value} if $body =~ /write_ok/;
                print qq({"src":$f{dest},"dest":$f{src},"body":{$body,"in_reply_to":$f{msg_id}}}\\n);
            }
            """;

    private static final String SCENARIO = """
            name: planted
            parameters: {key: Pl4ntedDefault}
            cluster:
              embedded: true
              adapter: perl store.pl {data} --password=Pl4ntedFlag --api-key={key} x://app:Pl4ntedUrl@db/x {flags}
              version: echo 1.0 --token Pl4ntedVersion
              flags: {replica-password: Pl4ntedSetting}
              files: {conf: "requirepass Pl4ntedFile"}
              profile: profile.yaml
            workloads: [{kind: register}]
            rate: 150
            duration: 1500ms
            faults:
              - {kind: kill, at: 800ms, for: 100ms}
            """;
    private static final String COMMAND = """
              - kind: command
                target: n1
                at: 200ms
                for: 200ms
                inject: touch {data}/cut; echo --password Pl4ntedInject https://ops:Pl4ntedAdmin@host/cut
                heal: "rm {data}/cut; true -H 'Authorization: Bearer Pl4ntedHeal'"
                evidence: "test -e {data}/cut && echo secret=Pl4ntedEvidence"
            """;
    private static final Map<String, String> INPUTS = Map.of(
            "store.pl",
            STORE,
            "store.yaml",
            SCENARIO,
            "command.yaml",
            SCENARIO + COMMAND,
            "policy.yaml",
            "{}",
            "profile.yaml",
            "settings: {draw: [{admin-password: [Pl4ntedDraw1, Pl4ntedDraw2]},"
                    + " {replica-password: [Pl4ntedDraw3]}],"
                    + " forUsers: {root-password: Pl4ntedProfile}}",
            "suite.yaml",
            "{scenarios: [store.yaml], seeds: 1, set: {key: Pl4ntedSuite}}",
            "other.edn",
            "{:process 0, :type :invoke, :f :read, :value nil}\n"
                    + "{:process 0, :type :fail, :f :read, :value nil, :error \"x://me:Pl4ntedHistory@db is down\"}\n",
            "job.yaml",
            """
                    name: job
                    cluster:
                      attach: [kv-0.kv:7000]
                      adapter: perl store.pl --key key.pem --password Pl4ntedJob
                    workloads: [{kind: register}]
                    faults: [{kind: command, at: 1s, for: 1s, inject: x --token=Pl4ntedCut, heal: y, evidence: z}]
                    """,
            "key.pem",
            "Pl4ntedKey");

    private Path directory;

    @BeforeAll
    void run(@TempDir Path temporary) throws Exception {
        directory = temporary;
        for (Map.Entry<String, String> input : INPUTS.entrySet()) {
            Files.writeString(directory.resolve(input.getKey()), input.getValue());
        }
        Files.createDirectory(directory.resolve("out"));
        Exec.Result ended = minos("run command.yaml --seed 1 --set key=Pl4ntedOption --out out/run", Map.of());
        assertThat(ended.status()).as(ended.text()).hasValue(1);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            run store.yaml --seeds 1..2 --out out/series                     | 1
            run command.yaml --dry-run                                       | 0
            run store.yaml --hosts {n1:sshpass_-p_Pl4ntedHost_false} --out out/hosts | 254
            run --attach jdbc:postgresql://127.0.0.1:1/x?password=Pl4ntedAttach --dry-run | 0
            campaign suite.yaml --out out/campaign                           | 1
            hunt store.yaml --runs 2 --seed 1 --fail-fast --shrink 0s --out out/hunt | 1
            sweep store.yaml --time-limit 1s --jobs 1 --out out/sweep        | 1 2
            doctor store.yaml --out out/doctor                               | 0 1 2
            recheck out/run --out out/recheck                                | 1
            check other.edn other.edn --model register --out out/check       | 2
            compare out/run out/recheck --out out/compare                    | 0 1 2
            accept out/run --baseline out/baseline.yaml --reason known       | 0
            gate policy.yaml out/run --out out/gate                          | 1
            gate --init out/run --out out/policy.yaml                        | 0
            init --kubernetes job.yaml --image x                             | 0
            """)
    void no_command_puts_out_a_secret(String command, String exitCodes) throws IOException {
        Exec.Result ended = minos(command, Map.of());

        assertThat(exitCodes.split(" ", -1))
                .as(ended.text())
                .contains(Integer.toString(ended.status().orElseThrow()));
        assertThat(leaks()).isEmpty();
    }

    @Test
    void a_replay_asks_for_each_masked_value_by_name_and_then_shows_the_violation() throws IOException {
        Map<String, String> given = new HashMap<>();
        String shrink = "shrink out/run --time-limit 30s --jobs 1 --out out/shrunk";
        assertThat(minos(shrink, given).text()).contains("has a masked secret; give its value in the variable MINOS_");

        Pattern.compile("MINOS_SECRET_\\w+")
                .matcher(text(directory.resolve("out/run/scenario.yaml")))
                .results()
                .forEach(mask -> given.put(mask.group(), "Pl4ntedAgain" + given.size()));
        assertThat(minos(shrink, given).status()).hasValue(1);
        assertThat(minos("regression out/shrunk out/regressions", given).status())
                .hasValue(0);
        assertThat(leaks()).isEmpty();
    }

    private Exec.Result minos(String command, Map<String, String> variables) throws IOException {
        List<String> words = new ArrayList<>(List.of(
                "env",
                "-C",
                directory.toString(),
                "STORE_URL=redis://app:Pl4ntedVariable@db/0",
                "STORE_TOKEN=Pl4ntedToken"));
        variables.forEach((name, value) -> words.add(name + "=" + value));
        words.add(Manual.ROOT.resolve("minos").toString());
        Stream.of(command.split(" ", -1))
                .map(word -> word.replace('_', ' ').replace("n1:", "n1: "))
                .forEach(words::add);
        Exec.Result ended = Exec.ask(words, Duration.ofMinutes(2));
        Files.writeString(Files.createTempFile(directory.resolve("out"), "console", ".txt"), ended.text());
        return ended;
    }

    private List<String> leaks() throws IOException {
        try (Stream<Path> files = Files.walk(directory.resolve("out"))) {
            return files.filter(Files::isRegularFile)
                    .flatMap(file -> PLANTED.matcher(text(file))
                            .results()
                            .map(found -> found.group() + " in " + directory.relativize(file)))
                    .distinct()
                    .toList();
        }
    }

    /** A timeline's data is deflated. */
    private static String text(Path file) {
        try {
            var text = new StringBuilder(Files.readString(file, StandardCharsets.ISO_8859_1));
            for (MatchResult part : Pattern.compile("type=\"text/plain\" id=\"[^\"]+\">([^<]+)<")
                    .matcher(text.toString())
                    .results()
                    .toList()) {
                var deflated = new ByteArrayInputStream(Base64.getDecoder().decode(part.group(1)));
                text.append(new String(new InflaterInputStream(deflated).readAllBytes(), StandardCharsets.ISO_8859_1));
            }
            return text.toString();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
