package io.minos.node.config;

/**
 * The settings of {@code --log-rotation-config-json}.
 *
 * @param ageDaysMax how long a backup is kept, or 0 for no limit
 * @param backupsMax how many backups are kept, or 0 for no limit
 * @param localTime whether backups are named by the local time instead of UTC
 */
public record LogRotation(long fileBytesMax, int ageDaysMax, int backupsMax, boolean localTime, boolean compress) {}
