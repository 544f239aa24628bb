package io.minos.checker.history.imported;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.checker.judge.Judge;
import io.minos.checker.judge.ModelSpec;
import io.minos.checker.judge.levels.TxnFileJudge;
import io.minos.checker.rule.invariant.NamedCheck;
import io.minos.checker.verdict.Anomaly;
import io.minos.checker.verdict.CheckResult;
import io.minos.checker.verdict.Verdict;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The reader of long files agrees with the general reader, or leaves the file to it. */
class TxnFileTest {
    private static final Judge JUDGE = new Judge(Runnable::run, Duration.ofMinutes(1));
    private static final String REGISTERS = """
            {:process 0, :type :invoke, :f :txn, :value [[:w :x 1] [:w 2 12345678901]], :time 1}
            {:value {:cut #{"n1" "}"}}, :process :nemesis, :type :info, :f :start}
            #jepsen.history.Op{:process 1, :type :invoke, :f :txn, :value [[:r :x nil] [:r 2 nil]]}
            {:process 1, :type :ok, :f :txn, :value [[:r :x 1] [:r 2 12345678901]], :time 3}
            {:process 0, :type :ok, :f :txn, :value [[:w :x 1] [:w 2 12345678901]], :index 7}
            {:process 0, :type :invoke, :f :txn, :value [[:w :x 2]]}
            {:process 0, :type :fail, :f :txn, :value nil, :error [:abort "no"]}
            {:process 2, :type :invoke, :f :txn, :value [[:w :x 0]]}
            """;
    private static final String LISTS = """
            [{"process":0,"type":"invoke","value":[["append",1,1],["r",2,null],["append",1,2]]},
            {"process":0,"type":"ok","value":[["append",1,1],["r",2,[]],["append",1,2]]},
            {"process":1,"type":"invoke","value":[["r",1,null],["append",2,0]]},
            {"process":1,"type":"ok","value":[["r",1,[1,2]],["append",2,0]]}]
            """;

    @TempDir
    Path directory;

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void a_change_of_any_digit_gives_both_readers_the_same_result(boolean lists) throws IOException {
        String text = lists ? LISTS : REGISTERS;
        Format format = lists ? Format.JSON : Format.EDN;
        var spec = new ModelSpec(
                lists ? "list-append" : "rw-register",
                null,
                List.of(),
                NamedCheck.Terms.NONE,
                Recording.Keys.AUTO,
                null);
        Set<Verdict> verdicts = new HashSet<>();
        for (int at = 0; at < text.length(); at++) {
            if (!Character.isDigit(text.charAt(at))) continue;
            Path file = Files.writeString(directory.resolve("h"), text.substring(0, at) + 2 + text.substring(at + 1));
            Optional<TxnFile> plain = TxnFile.read(file, format, lists);
            if (plain.isEmpty()) continue;
            Recording recording = spec.prepare(HistoryFile.read(file, format));
            CheckResult expected = JUDGE.judge(recording.history(), List.of(spec.check(recording)))
                    .checks()
                    .get(0);
            CheckResult result = TxnFileJudge.judge(plain.get(), spec, JUDGE);
            assertThat(result.reason()).isEqualTo(expected.reason());
            assertThat(result.anomalies().stream().map(Anomaly::calls).toList())
                    .isEqualTo(expected.anomalies().stream().map(Anomaly::calls).toList());
            verdicts.add(result.verdict());
        }
        assertThat(verdicts).contains(Verdict.VALID, Verdict.INVALID);
    }

    @ParameterizedTest
    @ValueSource(strings = {"[:r \"x\" 1]", "[:r :x \"1\"]"})
    void a_file_with_strings_beside_other_scalars_is_left_to_the_general_reader(String read) throws IOException {
        Path file = Files.writeString(directory.resolve("h"), REGISTERS.replace("[:r :x 1]", read));

        assertThat(TxnFile.read(file, Format.EDN, false)).isEmpty();
    }

    @Test
    void a_file_that_is_cut_off_anywhere_is_left_to_the_general_reader() throws IOException {
        for (int end = LISTS.lastIndexOf('{'); end < LISTS.length() - 1; end++) {
            Path file = Files.writeString(directory.resolve("h"), LISTS.substring(0, end));
            assertThat(TxnFile.read(file, Format.JSON, true)).isEmpty();
        }
    }
}
