package io.minos.scenarios.sweep.internal;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CrashPointsTest {
    @ParameterizedTest
    @CsvSource(textBlock = """
            member/snap/00000000000000d4.snap.db, member/snap/*.snap.db
            sentinel.conf.OFcSAV,                 sentinel.conf.*
            tmpx_3kq9ab,                          tmp*
            version-2/acceptedEpoch.tmp,          version-*/acceptedEpoch.tmp
            standby.signal,                       standby.signal
            """)
    void files_of_one_kind_share_their_points(String file, String kind) {
        assertThat(CrashPoints.withoutNumbers(file)).isEqualTo(kind);
    }
}
