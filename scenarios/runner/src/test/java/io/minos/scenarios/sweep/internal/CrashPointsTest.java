package io.minos.scenarios.sweep.internal;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CrashPointsTest {
    @ParameterizedTest
    @CsvSource(textBlock = """
            member/snap/00000000000000d4.snap.db, member/snap/*.snap.db
            sentinel.conf.OFcSAV,                 sentinel.conf.*
            tmpx_3kq9ab,                          tmp*
            version-2/acceptedEpoch.tmp,          version-*/acceptedEpoch.tmp
            obs/KDKm7Blv/meta.inf,                obs/*/meta.inf
            standby.signal,                       standby.signal
            """)
    void files_of_one_kind_share_their_points(String file, String kind) {
        assertThat(CrashPoints.withoutNumbers(file)).isEqualTo(kind);
    }

    @Test
    void untried_points_come_first_and_then_those_that_were_tried_longest_ago(@TempDir Path hunt) throws IOException {
        SweptPoints.named(Stream.of("a", "b")).writeTo(hunt);
        SweptPoints swept = SweptPoints.in(hunt).then(SweptPoints.named(Stream.of("c", "a")));

        assertThat(Stream.of("a", "b", "c", "d").sorted(Comparator.comparingInt(swept::recency)))
                .containsExactly("d", "b", "c", "a");
    }
}
