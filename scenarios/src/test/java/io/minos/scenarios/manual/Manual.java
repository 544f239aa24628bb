package io.minos.scenarios.manual;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The project's pages in Markdown, as tests read them. */
public final class Manual {
    public static final Path ROOT = Path.of("..").toAbsolutePath().normalize();
    static final String LAUNCHER = "./minos ";

    private static final String FENCE = "```";
    private static final String SHELL = FENCE + "sh";
    private static final Set<String> OTHERS_DIRECTORIES = Set.of("target", "runs", ".git", "node_modules");
    /** A summary that a test expects is no page. */
    private static final String SUMMARY = ".summary.md";

    private static final Pattern COMMENT = Pattern.compile("\\s+# .*");
    private static final Pattern CONTINUED = Pattern.compile("\\s*\\\\$");

    /** A line of a shell block, without its comment; what goes on in the next line belongs to it. */
    record Command(Path page, String text) {
        @Override
        public String toString() {
            return text + " (" + page + ")";
        }
    }

    private Manual() {}

    /** By their paths within the project. */
    static List<Path> pages() {
        return files().stream()
                .filter(file ->
                        file.toString().endsWith(".md") && !file.toString().endsWith(SUMMARY))
                .toList();
    }

    /** Returns the project's files, without what builds and runs have written. */
    public static List<Path> files() {
        List<Path> files = new ArrayList<>();
        collect(ROOT, files);
        return files.stream().map(ROOT::relativize).sorted().toList();
    }

    private static void collect(Path directory, List<Path> files) {
        for (Path entry : entries(directory)) {
            String name = entry.getFileName().toString();
            boolean isPackage = entry.endsWith("io/minos/reports/runs");
            if (Files.isDirectory(entry) && (isPackage || !OTHERS_DIRECTORIES.contains(name))) {
                collect(entry, files);
            } else if (Files.isRegularFile(entry)) {
                files.add(entry);
            }
        }
    }

    private static List<Path> entries(Path directory) {
        try (Stream<Path> entries = Files.list(directory)) {
            return entries.toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public static String text(Path page) {
        try {
            return Files.readString(ROOT.resolve(page));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** What the pages tell people to type. A block that begins with {@code #!} is a script, and none of these. */
    static List<Command> commands() {
        return pages().stream()
                .flatMap(page -> blocks(page).stream()
                        .filter(block ->
                                block.get(0).equals(SHELL) && !block.get(1).startsWith("#!"))
                        .flatMap(block -> commands(page, block.subList(1, block.size())).stream()))
                .toList();
    }

    private static List<Command> commands(Path page, List<String> block) {
        List<Command> commands = new ArrayList<>();
        StringBuilder begun = new StringBuilder();
        for (String line : block) {
            begun.append(
                    COMMENT.matcher(CONTINUED.matcher(line).replaceFirst(" ")).replaceFirst(""));
            if (!CONTINUED.matcher(line).find()) {
                commands.add(new Command(page, begun.toString().strip().replaceAll("\\s+", " ")));
                begun.setLength(0);
            }
        }
        return commands;
    }

    /** Each with the line that opens it, and without the one that closes it. */
    public static List<List<String>> blocks(Path page) {
        List<List<String>> blocks = new ArrayList<>();
        boolean inside = false;
        for (String line : text(page).lines().toList()) {
            if (line.startsWith(FENCE)) {
                inside = !inside;
                if (inside) {
                    blocks.add(new ArrayList<>(List.of(line)));
                }
            } else if (inside) {
                blocks.get(blocks.size() - 1).add(line);
            }
        }
        return blocks;
    }

    /** A page without its blocks: what may have links and headings. */
    static String prose(Path page) {
        return text(page).replaceAll("(?ms)^```.*?^```$", "").replaceAll("`[^`\n]*`", "`code`");
    }
}
