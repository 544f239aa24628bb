package io.minos.scenarios.cli.setup;

import java.io.BufferedOutputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;
import org.apache.commons.codec.digest.DigestUtils;

/**
 * Makes the jar of {@code minos-junit} from a package. That jar contains the package, so the package would be twice as
 * large if it contained the jar. The same package gives the same bytes.
 */
final class JunitJar {
    /** The jar without the package, as the build of {@code minos-junit} leaves it. */
    static final String CLASSES = "maven/minos-junit-classes.jar";

    private static final String EMBEDDED = "io/minos/junit/distribution.zip";
    private static final List<String> PARTS = List.of("LIBRARIES.txt", "LICENSE", "lib", "minos");
    private static final LocalDateTime TIME = LocalDateTime.of(2026, 1, 1, 0, 0);

    private JunitJar() {}

    static void write(Path home, OutputStream out) throws IOException {
        try (var classes = new ZipFile(home.resolve(CLASSES).toFile());
                var jar = new ZipOutputStream(new BufferedOutputStream(out))) {
            for (ZipEntry entry : Collections.list(classes.entries())) {
                try (InputStream content = classes.getInputStream(entry)) {
                    add(jar, entry.getName(), content.readAllBytes());
                }
            }
            byte[] embedded = embedded(home);
            add(jar, EMBEDDED + ".sha256", DigestUtils.sha256Hex(embedded).getBytes(StandardCharsets.US_ASCII));
            jar.setLevel(Deflater.NO_COMPRESSION);
            add(jar, EMBEDDED, embedded);
        }
    }

    private static byte[] embedded(Path home) throws IOException {
        var bytes = new ByteArrayOutputStream();
        try (var zip = new ZipOutputStream(bytes)) {
            zip.setLevel(Deflater.NO_COMPRESSION); // Nearly all of it is jars.
            for (String part : PARTS) {
                try (Stream<Path> files = Files.walk(home.resolve(part))) {
                    for (Path file : files.filter(Files::isRegularFile).sorted().toList()) {
                        add(zip, home.relativize(file).toString(), Files.readAllBytes(file));
                    }
                }
            }
        }
        return bytes.toByteArray();
    }

    private static void add(ZipOutputStream zip, String name, byte[] content) throws IOException {
        var entry = new ZipEntry(name);
        entry.setTimeLocal(TIME);
        zip.putNextEntry(entry);
        zip.write(content);
        zip.closeEntry();
    }
}
