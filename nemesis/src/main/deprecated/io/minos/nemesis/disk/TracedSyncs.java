package io.minos.nemesis.disk;

import io.minos.nemesis.process.Host;
import io.minos.nemesis.process.HostNeed;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;

/** @deprecated Use {@link IoTracer} with {@link IoRule#everySync}. */
@Deprecated
public final class TracedSyncs implements AutoCloseable {
    private static final String DELAY = "delay_enter=";

    private final IoTracer tracer;

    private TracedSyncs(IoTracer tracer) {
        this.tracer = tracer;
    }

    public static Optional<String> missing() {
        return HostNeed.missingHere(IoTracer::missing);
    }

    public static Optional<String> missing(Host host) throws IOException {
        return IoTracer.missing(host);
    }

    /** @param tampering {@code delay_enter=MICROSECONDS}, {@code error=EIO}, {@code error=ENOSPC}, or empty */
    public static TracedSyncs of(long pid, String tampering, Path calls) throws IOException {
        if (!tampering.matches("|" + DELAY + "\\d{1,15}|error=(EIO|ENOSPC)")) {
            throw new IOException("syncs can be delayed, or fail with EIO or ENOSPC, not: " + tampering);
        }
        long micros = tampering.startsWith(DELAY) ? Long.parseLong(tampering.substring(DELAY.length())) : 0;
        IoRule.Effect effect = tampering.startsWith("error=")
                ? IoRule.Effect.valueOf(tampering.substring("error=".length())) : IoRule.Effect.NONE;
        return new TracedSyncs(IoTracer.of(pid, IoRule.everySync(Duration.of(micros, ChronoUnit.MICROS), effect), calls));
    }

    public boolean isAlive() {
        return tracer.isAlive();
    }

    public List<Duration> took() {
        return tracer.trace().calls().stream().map(IoTrace.Call::took).toList();
    }

    @Override
    public void close() throws IOException {
        tracer.close();
    }
}
