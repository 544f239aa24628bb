package io.minos.scenarios.logs.assertion;

import io.minos.scenarios.os.FileTrees;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The directory to which one process and its children write their assertions. It is not thread-safe.
 *
 * <p>The SDKs for C++, Go, Python and Rust truncate their file when they start, so the second program of a script would
 * erase what the first has found. The file is therefore renamed as soon as it appears: its writer keeps the descriptor,
 * and the next program creates a new file.
 */
final class SdkOutput {
    /** A writer that opens the file for each line, as Java's SDK does, would otherwise make files without end. */
    static final int RENAMES_MAX = 200;

    private static final String LOCAL = "sdk-local.jsonl";
    /** Antithesis prescribes this name for programs in a language without an SDK. */
    private static final String FALLBACK = "sdk.jsonl";

    private final Path directory;
    private final String source;
    private final List<String> command;
    private final List<SdkFile> local = new ArrayList<>();
    private final List<SdkFile> fallback = new ArrayList<>();
    private final Map<String, SdkFile> others = new TreeMap<>();

    SdkOutput(Path directory, String source, List<String> command) {
        this.directory = directory;
        this.source = source;
        this.command = List.copyOf(command);
    }

    /** Returns the environment variables that lead a program here. */
    Map<String, String> variables() {
        return Map.of(
                "ANTITHESIS_SDK_LOCAL_OUTPUT",
                directory.resolve(LOCAL).toString(),
                "ANTITHESIS_OUTPUT_DIR",
                directory.toString());
    }

    /** Passes on the lines that are new. */
    void read(SdkLines lines) {
        for (String name : Objects.requireNonNullElse(directory.toFile().list(), new String[0])) {
            try {
                adopt(name);
            } catch (IOException e) {
                unreadable(lines, e);
            }
        }
        for (SdkFile file : files()) {
            try {
                file.read(lines);
            } catch (IOException e) {
                unreadable(lines, e);
            }
        }
    }

    private void unreadable(SdkLines lines, IOException cause) {
        lines.problem(source, "wrote a file that cannot be read: " + cause.getMessage());
    }

    private List<SdkFile> files() {
        return Stream.of(local, fallback, others.values())
                .flatMap(Collection::stream)
                .toList();
    }

    private void adopt(String name) throws IOException {
        if (!name.endsWith(".jsonl") || !Files.isRegularFile(directory.resolve(name), LinkOption.NOFOLLOW_LINKS)) {
            return;
        }
        Path file = directory.resolve(name);
        switch (name) {
            case LOCAL -> rename(file, local);
            case FALLBACK -> rename(file, fallback);
            default -> others.computeIfAbsent(name, any -> new SdkFile(file, source, false));
        }
    }

    private void rename(Path file, List<SdkFile> parts) throws IOException {
        if (parts.size() <= RENAMES_MAX) {
            parts.add(new SdkFile(
                    parts.size() == RENAMES_MAX ? file : Files.move(file, Path.of(file + "." + parts.size())),
                    source,
                    true));
        }
    }

    /** Takes what has been read as all, because the process or the history ends, and records what may be missing. */
    void conclude(SdkLines lines, EmptyFiles emptyFiles, boolean exitedCleanly) {
        files().forEach(file -> file.passLine(lines, false));
        List<SdkFile> ofSdks = Stream.concat(local.stream(), fallback.stream()).toList();
        if (ofSdks.stream().anyMatch(file -> file.mayLackBuffer(exitedCleanly))) {
            lines.problem(source, "may not have flushed its file of assertions (in C++, use SDK 0.5.1 or later)");
        } else if (allEmpty(ofSdks)) {
            emptyFiles.leftBy(command, source);
        } else if (local.stream().anyMatch(SdkFile::isEmpty) || allEmpty(fallback)) {
            // A script may create the fallback's file before it appends, so one empty part of that shows nothing.
            lines.problem(source, EmptyFiles.PROBLEM);
        } else if (ofSdks.stream().anyMatch(SdkFile::isKnownUnbuffered)) {
            emptyFiles.knownUnbuffered(command);
        }
    }

    private static boolean allEmpty(List<SdkFile> files) {
        return !files.isEmpty() && files.stream().allMatch(SdkFile::isEmpty);
    }

    void delete() {
        try {
            FileTrees.delete(directory);
        } catch (IOException e) {
            // A child is still writing. The collector deletes the rest when it is closed.
        }
    }
}
