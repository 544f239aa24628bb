package io.minos.scenarios.draw;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.nemesis.fault.IoActivity;
import io.minos.nemesis.fault.IoPoints.Point;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class IoPointDeckTest {
    private static final List<Point> OF_START = IntStream.range(0, 10)
            .mapToObj(file -> new Point(IoActivity.START, "write", "file" + file, 1)).toList();
    private static final Point SYNC = new Point(IoActivity.LOAD, "fsync", "wal", 900);
    private static final Point RENAME = new Point(IoActivity.LOAD, "rename", "snapshot", 1);
    private static final IoPointDeck DECK = new IoPointDeck(Stream.concat(Stream.of(SYNC, RENAME), OF_START.stream()).toList());

    private static List<Point> dealt(IoActivity activity, long from, long to) {
        return LongStream.range(from, to).mapToObj(DECK::at).map(IoPointDeck.Card::point)
                .filter(point -> point.activity() == activity).toList();
    }

    @Test
    void from_any_position_every_point_of_an_activity_comes_before_one_repeats() {
        assertThat(LongStream.of(-13, 0, 7, 8_000_000_000_005L)).allSatisfy(from ->
                assertThat(dealt(IoActivity.START, from, from + 20)).containsExactlyInAnyOrderElementsOf(OF_START));
    }

    @Test
    void a_rename_comes_three_times_in_a_pass() {
        assertThat(dealt(IoActivity.LOAD, 0, 8)).containsExactlyInAnyOrder(SYNC, RENAME, RENAME, RENAME);
    }

    @Test
    void the_visits_of_a_point_are_counted_across_passes() {
        assertThat(LongStream.range(0, 16).mapToObj(DECK::at).filter(card -> card.point().equals(RENAME)))
                .map(IoPointDeck.Card::visit).containsExactly(0L, 1L, 2L, 3L, 4L, 5L);
    }
}
