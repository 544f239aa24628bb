package io.minos.nemesis.disk;

import io.minos.nemesis.process.Exec;
import io.minos.nemesis.process.ProcFs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Disks that earlier builds mounted where all can see them, and left mounted when they were killed. The mount's source names the run's
 * process and when that began.
 */
final class Leftovers {
    private static final Logger log = LoggerFactory.getLogger(Leftovers.class);
    private static final Pattern OURS = Pattern.compile("minos-disk-(\\d+)-(\\d+) (\\S+) tmpfs .*");

    private Leftovers() {}

    /** Those of runs whose process is gone. */
    static void unmount() {
        for (Path point : points()) {
            try {
                // Lazily, because a node of the killed run may still hold files open.
                Exec.of("umount", "-l", point.toString()).output();
                log.info("unmounted {}, which a killed run left behind", point);
            } catch (IOException e) {
                log.warn("{} of a killed run stays mounted: {}", point, e.getMessage());
            }
        }
    }

    private static List<Path> points() {
        List<Path> points = new ArrayList<>();
        try {
            for (String line : Files.readAllLines(Path.of("/proc/self/mounts"))) {
                Matcher mount = OURS.matcher(line);
                if (mount.matches() && !runs(Long.parseLong(mount.group(1)), Long.parseLong(mount.group(2)))) {
                    points.add(Path.of(unescaped(mount.group(3))));
                }
            }
        } catch (IOException e) {
            log.debug("no table of mounts: {}", e.toString());
        }
        Collections.reverse(points);
        return points;
    }

    private static boolean runs(long pid, long startTicks) {
        return ProcFs.startTicks(pid).filter(ticks -> ticks == startTicks).isPresent();
    }

    /** The kernel writes blanks and the like in octal, see fstab(5). */
    private static String unescaped(String path) {
        return Pattern.compile("\\\\([0-7]{3})")
                .matcher(path)
                .replaceAll(octal -> Matcher.quoteReplacement(Character.toString(Integer.parseInt(octal.group(1), 8))));
    }
}
