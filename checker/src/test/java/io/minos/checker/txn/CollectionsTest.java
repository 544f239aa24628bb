package io.minos.checker.txn;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.checker.history.txn.PairMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** The collections without objects, beside those of the JDK. */
class CollectionsTest {
    private final SplittableRandom random = new SplittableRandom(1);

    /** However few pairs were expected, and with numbers of either sign. */
    @Test
    void a_pair_map_is_a_map() {
        PairMap map = new PairMap(0);
        Map<List<Integer>, Integer> twin = new HashMap<>();
        for (int i = 0; i < 3_000; i++) {
            int left = random.nextInt(-20, 20);
            int right = random.nextInt(-20, 20);
            assertThat(map.get(left, right)).isEqualTo(twin.getOrDefault(List.of(left, right), PairMap.NONE));
            Integer before = twin.put(List.of(left, right), i);
            assertThat(map.put(left, right, i)).isEqualTo(before == null ? PairMap.NONE : before);
        }
    }
}
