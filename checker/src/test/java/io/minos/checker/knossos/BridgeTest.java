package io.minos.checker.knossos;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.checker.knossos.Knossos.Algorithm;
import io.minos.checker.linear.Budget;
import io.minos.checker.linear.Finding;
import io.minos.checker.linear.Span;
import io.minos.checker.linear.Wgl;
import io.minos.checker.model.Cell;
import io.minos.checker.model.Register;
import io.minos.checker.model.Register.Action;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs {@code bridge.clj} in real Clojure. Knossos is not on Maven Central, so a naive search stands in for it, behind
 * the functions and protocols that the bridge calls. {@link KnossosTest} needs Knossos itself.
 */
@Timeout(120)
class BridgeTest {
    private static final Register REGISTER = new Register("x");
    private static final int HISTORIES = 200;
    private static final Map<String, String> STAND_IN = Map.of(
            "analysis", "(defn final-paths-for-config [a b c] (throw (Exception. \"the bridge must replace this\")))",
            "memory", "(defn on-low-mem! [f] (fn []))",
            "model", "(defprotocol Model (step [model op])) (defn inconsistent [message] ::inconsistent)",
            "search", "(defprotocol Search (abort! [search cause]) (results [search timeout otherwise]))",
            "linear", "(require 'knossos.wgl) (def start-analysis knossos.wgl/start-analysis)",
            "wgl", """
                    (require '[knossos.analysis :as analysis] '[knossos.model :as model] '[knossos.search :as search])
                    (defn- after
                      "Returns the states, each with its open calls, in which the call of this process has taken effect."
                      [process aborted [state open]]
                      (cond @aborted nil
                            (not (open process)) [[state open]]
                            :else (for [[other op] open
                                        :let [next (model/step state op)] :when (not= next ::model/inconsistent)
                                        config (after process aborted [next (dissoc open other)])]
                                    config)))
                    (defn- decide [state history aborted]
                      (loop [configs #{[state {}]} [op & more] history]
                        (if (nil? op)
                          {:valid? true}
                          (let [next (set (if (= :invoke (:type op))
                                            (for [[state open] configs] [state (assoc open (:process op) op)])
                                            (mapcat #(after (:process op) aborted %) configs)))]
                            (cond @aborted {:valid? :unknown :cause @aborted}
                                  (empty? next) {:valid? false :op op :paths (analysis/final-paths-for-config 1 2 3)}
                                  :else (recur next more))))))
                    (defn start-analysis [state history]
                      (let [aborted (atom nil) result (future (decide state history aborted))]
                        (reify search/Search
                          (abort! [_ cause] (reset! aborted cause))
                          (results [_ timeout otherwise] (deref result timeout otherwise)))))
                    """);

    private static Knossos knossos;

    @BeforeAll
    static void load(@TempDir Path sources) throws IOException {
        Path namespaces = Files.createDirectory(sources.resolve("knossos"));
        for (Map.Entry<String, String> namespace : STAND_IN.entrySet()) {
            Files.writeString(namespaces.resolve(namespace.getKey() + ".clj"), "(ns knossos." + namespace.getKey() + ")\n" + namespace.getValue());
        }
        knossos = Knossos.load("target/clojure/*" + File.pathSeparator + sources, Algorithm.WGL);
    }

    @Test
    void small_histories_are_judged_as_our_own_engine_judges_them() {
        var random = new SplittableRandom(5);
        int invalid = 0;
        for (int i = 0; i < HISTORIES; i++) {
            List<Span<Action>> spans = KnossosTest.history(random);
            Finding ours = new Wgl().check(spans, REGISTER, Budget.unlimited());
            assertThat(knossos.check(spans, REGISTER, Budget.unlimited())).as("%s", spans).isInstanceOf(ours.getClass());
            invalid += ours instanceof Finding.NotLinearizable ? 1 : 0;
        }
        assertThat(invalid).as("both verdicts occur").isBetween(HISTORIES / 5, HISTORIES * 4 / 5);
    }

    @Test
    void the_operation_that_fits_no_order_is_named() {
        List<Span<Action>> spans = List.of(new Span<>(0, 0, 1, new Action.Write("a", 0, null)),
                new Span<>(1, 2, 3, new Action.Cas("a", "c", 0, false, null)));

        Finding finding = knossos.check(spans, REGISTER, Budget.unlimited());

        assertThat(((Finding.NotLinearizable) finding).blocked()).extracting(Finding.Blocked::id).containsExactly(1L);
    }

    @Test
    void a_search_that_exceeds_its_budget_is_aborted() {
        List<Span<Action>> spans = new ArrayList<>();
        for (int i = 0; i < 40; i++) {
            spans.add(new Span<>(i, i, 100 + i, new Action.Write("w" + i, 0, null)));
        }
        spans.add(new Span<>(50, 200, 201, new Action.Read(Cell.of("never written"))));

        assertThat(knossos.check(spans, REGISTER, new Budget(System::nanoTime, 100_000_000, Long.MAX_VALUE)))
                .isInstanceOf(Finding.Undecided.class);
    }
}
