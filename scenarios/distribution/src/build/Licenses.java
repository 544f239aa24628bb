import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/**
 * Writes the license texts and notices of a package's libraries to {@code licenses/JAR/}. They come from the jar, or else
 * from the checked-in text whose name begins the jar's, or else from Minos's own copy of the Apache License if the library
 * is under it. A library without a text fails the build.
 */
final class Licenses {
    private static final Pattern LEGAL = Pattern.compile("(?i)(META-INF/)?(licen[sc]es?/.+|[^/]*(LICEN[SC]E|NOTICE)[^/]*)(?<!\\.class)");

    private Licenses() {}

    /** The arguments are the package's directory, and the directory of the checked-in texts. */
    public static void main(String[] arguments) throws IOException {
        Path home = Path.of(arguments[0]);
        List<String> libraries = Files.readAllLines(home.resolve("LIBRARIES.txt"));
        for (Path jar : list(home.resolve("lib"))) {
            String name = jar.getFileName().toString().replaceFirst("\\.jar$", "");
            String entry = libraries.stream().filter(line -> line.replace(':', '-').contains("-" + name + " ")).findFirst().orElse("");
            if (!jar.toString().endsWith(".jar") || entry.contains("(io.minos:")) {
                continue;
            }
            Path to = Files.createDirectories(home.resolve("licenses").resolve(name));
            if (!extract(jar, to)) {
                Path text = list(Path.of(arguments[1])).stream()
                        .filter(file -> name.startsWith(file.getFileName().toString().replace(".txt", "-"))).findFirst()
                        .or(() -> Optional.of(home.resolve("LICENSE")).filter(any -> entry.matches("\\s*\\([^)]*Apache[^)]*2(\\.0)?\\).*")))
                        .orElseThrow(() -> new IOException(name + " has no license text: add one to scenarios/distribution/licenses"));
                Files.copy(text, to.resolve("LICENSE"));
            }
        }
    }

    /** Returns whether the jar has the text of its own license. */
    private static boolean extract(Path jar, Path to) throws IOException {
        boolean licensed = false;
        try (var zip = new ZipFile(jar.toFile())) {
            for (ZipEntry entry : zip.stream().filter(one -> !one.isDirectory() && LEGAL.matcher(one.getName()).matches()).toList()) {
                String name = entry.getName().replace("META-INF/", "").replace('/', '-');
                licensed |= name.matches("(?i)LICEN[SC]E(\\.\\w+)?");
                try (InputStream text = zip.getInputStream(entry)) {
                    Files.write(to.resolve(name), text.readAllBytes());
                }
            }
        }
        return licensed;
    }

    private static List<Path> list(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.sorted().toList();
        }
    }
}
