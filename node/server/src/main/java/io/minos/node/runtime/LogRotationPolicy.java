package io.minos.node.runtime;

import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.Appender;
import ch.qos.logback.core.encoder.Encoder;
import ch.qos.logback.core.rolling.RollingFileAppender;
import ch.qos.logback.core.rolling.RollingPolicyBase;
import ch.qos.logback.core.rolling.RolloverFailure;
import ch.qos.logback.core.rolling.TriggeringPolicy;
import io.minos.node.config.LogRotation;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Rotates a log file as etcd 3.5 does. None of Logback's own policies limits backups by both number and age. */
final class LogRotationPolicy extends RollingPolicyBase implements TriggeringPolicy<ILoggingEvent> {
    private static final Logger LOG = LoggerFactory.getLogger("io.minos.node");

    private final long fileBytesMax;
    private final LogBackups backups;

    private LogRotationPolicy(Path file, LogRotation rotation) {
        this.fileBytesMax = rotation.fileBytesMax();
        this.backups = new LogBackups(file, rotation);
    }

    /** Returns an appender that is not started yet. */
    static Appender<ILoggingEvent> appender(Path file, LogRotation rotation, Encoder<ILoggingEvent> encoder) {
        var appender = new RollingFileAppender<ILoggingEvent>();
        appender.setFile(file.toString());
        appender.setEncoder(encoder);
        var policy = new LogRotationPolicy(file, rotation);
        policy.setParent(appender);
        policy.start();
        policy.tidyInBackground();
        appender.setRollingPolicy(policy);
        return appender;
    }

    @Override
    public boolean isTriggeringEvent(File file, ILoggingEvent event) {
        return file.length() >= fileBytesMax;
    }

    @Override
    public String getActiveFileName() {
        return getParentsRawFileProperty();
    }

    @Override
    public void rollover() {
        try {
            backups.add(Instant.now());
        } catch (IOException failed) {
            throw new RolloverFailure("cannot rename " + getActiveFileName(), failed);
        }
        tidyInBackground();
    }

    /** Compression takes seconds, and the thread that logs may be the one that steps Raft. */
    private void tidyInBackground() {
        Thread thread = new Thread(this::tidy, "log-rotation");
        thread.setDaemon(true);
        thread.start();
    }

    private synchronized void tidy() {
        try {
            backups.tidy(Instant.now());
        } catch (IOException failed) {
            LOG.warn("cannot delete or compress the backups of {}: {}", getActiveFileName(), failed.toString());
        }
    }
}
