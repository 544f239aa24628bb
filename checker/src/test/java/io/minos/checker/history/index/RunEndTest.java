package io.minos.checker.history.index;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.checker.history.History;
import io.minos.checker.history.HistoryReader;
import io.minos.checker.history.Operation;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class RunEndTest {
    private static final String OWN_RUN = ",'version':'0.3.0','command':'minos run','hiddenCopies':'true'";
    private static final String STARTED = note("node-state", "'node':'n1','state':'started'");
    private static final String STOPPED = note("node-state", "'node':'n1','state':'exited','requested':true");

    private static String note(String f, String fields) {
        return "'process':'runner','type':'info','f':'" + f + "','value':{" + fields + "}";
    }

    private static String phase(String name) {
        return note("phase", "'name':'" + name + "'");
    }

    private static String trial(boolean committed) {
        return note("member-trial", "'majority':['n1'],'paused':[],'guaranteed':true,'committed':" + committed);
    }

    private static String[] finalRead(String process, boolean serializable) {
        String head = "'process':'" + process + "','node':'n1','f':'final-read',";
        String request = "'value':{'prefix':'r/','serializable':" + serializable;
        return new String[] {
            head + "'type':'invoke'," + request + "}", head + "'type':'ok'," + request + ",'count':0,'kvs':[]}"
        };
    }

    private static History history(String facts, String... events) {
        List<String> all = Stream.concat(Stream.of(note("run", "'historyVersion':1" + facts)), Stream.of(events))
                .toList();
        String text = IntStream.range(0, all.size())
                .mapToObj(index -> "{'index':" + index + ",'time':" + index + "," + all.get(index) + "}\n")
                .collect(Collectors.joining())
                .replace('\'', '"');
        return HistoryReader.read(
                Path.of("history.jsonl"), new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8)));
    }

    private static boolean isFinished(String facts, String... events) {
        return RunEnd.whyUnfinished(history(facts, events)).isEmpty();
    }

    @Test
    void a_history_that_awaits_its_end_is_finished_only_by_a_record_without_an_interrupt() {
        assertThat(isFinished(",'awaitsEnd':true", phase("done"), STOPPED)).isFalse();
        assertThat(isFinished(",'awaitsEnd':true", phase("done"), note("run-end", "'interrupted':true")))
                .isFalse();
        assertThat(isFinished(",'awaitsEnd':true", phase("done"), note("run-end", "'interrupted':false")))
                .isTrue();
    }

    @Test
    void a_history_of_the_users_own_needs_no_closing_record() {
        assertThat(isFinished("", phase("setup"), phase("load"))).isTrue();
    }

    @Test
    void an_older_run_is_finished_once_it_has_begun_to_stop_its_nodes() {
        assertThat(isFinished(OWN_RUN, phase("setup"), STARTED, phase("final"))).isFalse();
        assertThat(isFinished(OWN_RUN, phase("setup"), STARTED, phase("done"))).isFalse();
        assertThat(isFinished(OWN_RUN, phase("setup"), STARTED, phase("done"), trial(true)))
                .isFalse();
        assertThat(isFinished(OWN_RUN, phase("setup"), STARTED, phase("done"), trial(true), STOPPED))
                .isTrue();
        assertThat(isFinished(OWN_RUN + ",'crashState':true", phase("setup"), STARTED, phase("done")))
                .isTrue();
    }

    @Test
    void no_history_is_finished_that_breaks_off_after_a_failed_trial() {
        assertThat(isFinished("", STARTED, phase("done"), trial(false))).isFalse();
        assertThat(isFinished("", STARTED, phase("done"), trial(false), trial(true)))
                .isTrue();
    }

    @Test
    void the_nodes_own_copies_count_only_when_the_final_reads_are_over() {
        String[] reads = Stream.of(new String[] {phase("final")}, finalRead("1", false), finalRead("2", true))
                .flatMap(Stream::of)
                .toArray(String[]::new);
        String[] finished =
                Stream.concat(Stream.of(reads), Stream.of(phase("done"))).toArray(String[]::new);

        assertThat(RunEnd.withoutProvisionalReads(history(",'awaitsEnd':true", reads))
                        .operations())
                .extracting(Operation::process)
                .containsExactly("1");
        assertThat(RunEnd.withoutProvisionalReads(history(",'awaitsEnd':true", finished))
                        .operations())
                .hasSize(2);
    }
}
