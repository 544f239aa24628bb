package io.minos.checker.txn.isolation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minos.checker.check.facts.LossWindows;
import io.minos.checker.check.facts.LossWindows.Window;
import io.minos.checker.linear.Budget;
import io.minos.checker.txn.ConsistencyModel;
import io.minos.checker.txn.TxnNotation;
import io.minos.checker.verdict.Anomaly;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class IsolationSearchTest {
    private static final StepMeter METER = new StepMeter(Budget.unlimited());

    private static TxnTable table(String txns) {
        return TxnTable.Builder.of(TxnNotation.txns(txns), id -> false).build();
    }

    private static Decision decide(String txns, String level, Window... windows) {
        return IsolationSearch.decide(
                table(txns), ConsistencyModel.named(level), new LossWindows(List.of(windows)), Budget.unlimited());
    }

    private static Anomaly anomaly(Decision decision) {
        assertThat(decision).isInstanceOf(Decision.Refuted.class);
        return ((Decision.Refuted) decision).anomaly();
    }

    private static OrderCertificate certificate(TxnTable table, String level, LossWindows windows) {
        var search = new IsolationSearch(table, IsolationRules.of(ConsistencyModel.named(level)), windows, METER);
        return search.certificate();
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            (0 x=1 y?2 | 1 y=2 x?1 | 0);                      read-uncommitted;   read-committed;        G1c
            0 x?- x=1 | 1 x?- x=2;                            read-committed;     cursor-stability;      lost-update
            0 x=1 y=1 | 1 x?1 y?-;                            read-committed;     monotonic-atomic-view; fractured-read
            0 x=1 y=1 | 1 y?- x?1;                            monotonic-atomic-view; read-atomic;        fractured-read
            0 x=1 | 1 x?- x?1;                                monotonic-atomic-view; read-atomic;        internal
            0 x=1 | 1 x?1 y=1 | 2 y?1 x?-;                    read-atomic;        causal-cerone;         causality-violation
            0 x=1 | 0 x?-;                                    causal-cerone;      causal;                G-single-process
            0 x=1 | 0 y=1 | 1 y?1 x?-;                        strong-session-read-atomic; causal;        causality-violation
            0 x=1 y=1 | 1 y?- x=2 z=2 | 2 x?2 y?1 | 3 z?2 y?-; causal-cerone;     parallel-snapshot-isolation; G-single
            0 x=1 | 1 y=1 | 2 x?1 y?- | 3 x?- y?1;            causal-cerone;      prefix;                long-fork
            0 x=1 y?- z=1 | 1 x?- y=1 z=2;                    prefix;             snapshot-isolation;    G-single
            0 x?- y=1 | 1 y?- x=1;                            snapshot-isolation; serializable;          G2-item
            0 x=1 | 0 x=2 | 0 x?1;                            serializable;       strong-session-serializable; G-single-process
            0 x=1 | 0 x=- | 0 x=2 | 1 x?-;                    strong-session-serializable; strict-serializable; G-single-realtime
            """)
    void each_anomaly_separates_two_levels_for_the_search_and_for_the_verifier(
            String txns, String weaker, String stronger, String kind) {
        assertThat(decide(txns, weaker))
                .isInstanceOfSatisfying(
                        Decision.Proved.class,
                        proved -> assertThat(proved.lost()).isEmpty());
        assertThat(anomaly(decide(txns, stronger)).kind()).isEqualTo(kind);
        TxnTable table = table(txns);
        assertThatThrownBy(() -> OrderVerifier.verify(
                        table,
                        IsolationRules.of(ConsistencyModel.named(stronger)),
                        LossWindows.NONE,
                        certificate(table, weaker, LossWindows.NONE),
                        METER))
                .hasMessageContaining("verifier rejects");
    }

    @Test
    void a_violation_among_many_transactions_is_told_in_a_few() {
        String noise = IntStream.range(1, 2_000)
                .mapToObj(i -> "%d n?%d n=%d".formatted(i % 3, i, i + 1))
                .collect(Collectors.joining(" | "));
        Anomaly anomaly = anomaly(
                decide("0 n=1 x=1 | 0 a=1 | " + noise + " | 1 y=1 b=1 | 4 y?1 x?- b?1", "strong-session-prefix"));
        assertThat(anomaly.operations()).hasSizeLessThanOrEqualTo(6);
    }

    @Test
    void an_anomaly_says_what_each_transaction_did_and_what_follows() {
        assertThat(anomaly(decide("0 x=1 y=1 z=1 | 1 x=2 y=2 | 2 x?1 y?2", "read-atomic"))
                        .steps())
                .containsExactly(
                        "T1 is #0 of process 0: wrote x=1, wrote y=1, and more.",
                        "T2 is #1 of process 1: wrote x=2, wrote y=2.",
                        "T3 is #2 of process 2: read x as 1, read y as 2.",
                        "T3 read y as 2, which T2 wrote.",
                        "T3 read x as 1, although it must see that T2 wrote x=2, so T2 precedes T1.",
                        "T3 read x as 1, which T1 wrote.",
                        "T3 read y as 2, although it must see that T1 wrote y=1, so T1 precedes T2.",
                        "No order satisfies all of this.");
    }

    /** The transactions have the ids 0, 1 and so on, and the events 0 and 1, 2 and 3 and so on. */
    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            0 x=1 | 0 x=2 | 1 x?1;              4; 4; [1]
            0 x=1 | 0 x=2 | 1 x?2;              4; 4; []
            0 x+1 | 0 x+2 | 0 x+3 | 1 x?[1 3];  6; 6; [1]
            0 x=1 | 0 x=2 | 1 x?1;              1; 2; refuted
            0 x=1 | 1 x?- | 1 x?-;              4; 9; refuted
            0 x=1 y=1 | 1 x?1 y?-;              0; 9; refuted
            0 x=1 | 1 x?- | 1 x?1;              0; 9; refuted
            0 x=1 | 1 x?1 | 1 x?1 | 1 x?-;      1; 2; refuted
            """)
    void a_fault_undoes_whole_transactions_in_its_window_and_for_good(String txns, long from, long to, String lost) {
        Decision decision = decide(txns, "strict-serializable", new Window(from, to));
        assertThat(decision instanceof Decision.Proved proof ? proof.lost().toString() : "refuted")
                .isEqualTo(lost);
    }

    @Test
    void the_verifier_rejects_a_loss_without_a_fault() {
        TxnTable table = table("0 x=1 | 0 x=2 | 1 x?1");
        OrderCertificate withLoss =
                certificate(table, "strict-serializable", new LossWindows(List.of(new Window(4, 4))));
        assertThatThrownBy(() -> OrderVerifier.verify(
                        table,
                        IsolationRules.of(ConsistencyModel.STRICT_SERIALIZABLE),
                        LossWindows.NONE,
                        withLoss,
                        METER))
                .hasMessageContaining("#1 is lost without a fault");
    }
}
