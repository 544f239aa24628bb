package io.minos.node.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import io.minos.checker.check.profile.StateSign;
import io.minos.checker.check.profile.StoreProfile;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/** A hunt injects its fault when it sees the sign of a state, so the sign must come before the work. */
class SnapshotSignTest {
    /** Notes how many snapshots exist at the very time of each line. */
    private static final class SignRecorder extends AppenderBase<ILoggingEvent> {
        private final StateSign sign = StoreProfile.bundled("reference")
                .orElseThrow()
                .states("reference")
                .get("saving-snapshot");
        private final List<String> seen = new CopyOnWriteArrayList<>();
        private final Path snapshots;

        SignRecorder(Path snapshots) {
            this.snapshots = snapshots;
        }

        @Override
        protected void append(ILoggingEvent event) {
            String line = event.getFormattedMessage();
            if (sign.from().orElseThrow().isIn(line)) {
                seen.add("begins with " + files());
            } else if (sign.until().stream().anyMatch(until -> until.isIn(line))) {
                seen.add("ends with " + files());
            }
        }

        private long files() {
            return Stream.of(snapshots.toFile().list())
                    .filter(file -> file.endsWith(".snapshot"))
                    .count();
        }
    }

    @Test
    void the_state_begins_before_the_file_exists_and_ends_after(@TempDir Path directory) throws Exception {
        Logger log = (Logger) LoggerFactory.getLogger("io.minos.node");
        Level before = log.getLevel();
        try (LocalCluster cluster = new LocalCluster(directory, 1, "--snapshot-count=20").startAll()) {
            var recorder = new SignRecorder(cluster.dataDir(0).resolve("member/snap"));
            long initial = recorder.files();
            recorder.start();
            log.addAppender(recorder);
            log.setLevel(Level.INFO);
            try {
                await().atMost(Duration.ofMinutes(1))
                        .pollInterval(Duration.ofMillis(1))
                        .until(() -> {
                            cluster.put(0, "k", "v");
                            return recorder.seen.size() >= 2;
                        });
            } finally {
                log.detachAppender(recorder);
                log.setLevel(before);
            }

            assertThat(recorder.seen).startsWith("begins with " + initial, "ends with " + (initial + 1));
        }
    }
}
