package io.minos.reports;

import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.FileSystemLoopException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.util.Optional;

/** What is wrong with a file, in a person's words: Java's exceptions often name the file and leave the reason to their class. */
public final class FileProblem {
    private FileProblem() {}

    /** {@code FILE: REASON}, when {@code failure} is a problem with a file or was caused by one. */
    public static Optional<String> in(Throwable failure) {
        for (Throwable each = failure; each != null; each = each.getCause()) {
            if (each instanceof FileSystemException problem && problem.getFile() != null) {
                return Optional.of(problem.getFile() + ": " + reason(problem));
            }
        }
        return Optional.empty();
    }

    private static String reason(FileSystemException problem) {
        if (problem.getReason() != null) return problem.getReason(); // the operating system's
        if (problem instanceof AccessDeniedException) return "permission denied";
        if (problem instanceof NoSuchFileException) return missing(Path.of(problem.getFile()));
        if (problem instanceof FileAlreadyExistsException) return "it exists already";
        if (problem instanceof NotDirectoryException) return "it is not a directory";
        if (problem instanceof DirectoryNotEmptyException) return "the directory is not empty";
        if (problem instanceof FileSystemLoopException) return "its links lead back to themselves";
        return "it cannot be used (" + problem.getClass().getSimpleName() + ")";
    }

    /** Who wants to write a new file is not helped by being told that there is none. */
    private static String missing(Path file) {
        Path parent = file.toAbsolutePath().getParent();
        return parent == null || Files.isDirectory(parent)
                ? "there is no such file"
                : "there is no directory " + parent;
    }
}
