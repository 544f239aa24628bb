package io.minos.reports.serve;

import io.minos.reports.FileProblem;
import io.minos.reports.serve.page.RunPage.Listed;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/**
 * The files of a run. Links are not followed.
 *
 * @param listed those of the directory itself first
 * @param leftOut what is there and is no file that can be read, and why
 */
record RunFiles(Path run, List<Listed> listed, List<String> leftOut) {
    private static final String LEFT_OUT = "left-out.txt";

    static RunFiles of(Path run) throws IOException {
        List<Listed> listed = new ArrayList<>();
        List<String> leftOut = new ArrayList<>();
        Files.walkFileTree(run, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes found) {
                if (found.isRegularFile()) {
                    listed.add(new Listed(run.relativize(file).toString(), found.size()));
                } else {
                    leftOut.add(run.relativize(file) + ": it is not a regular file");
                }
                return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFileFailed(Path file, IOException e) {
                leftOut.add(run.relativize(file) + ": " + FileProblem.in(e).orElseGet(e::toString));
                return FileVisitResult.CONTINUE;
            }
        });
        listed.sort(
                Comparator.comparing((Listed file) -> file.name().contains("/")).thenComparing(Listed::name));
        return new RunFiles(run, listed, leftOut);
    }

    /** Streams them as a zip that unpacks to one directory. What could not be read is named in {@value #LEFT_OUT}. */
    void zip(OutputStream out) throws IOException {
        String directory = run.getFileName() + "/";
        List<String> missing = new ArrayList<>(leftOut);
        ZipOutputStream zip = new ZipOutputStream(
                out); // never closed, since that would end a zip that is cut off as if it were whole
        zip.setLevel(Deflater.BEST_SPEED);
        for (Listed file : listed) {
            try (InputStream in = Files.newInputStream(run.resolve(file.name()))) {
                zip.putNextEntry(new ZipEntry(directory + file.name()));
                in.transferTo(zip);
            } catch (FileSystemException e) {
                missing.add(file.name() + ": " + FileProblem.in(e).orElseGet(e::toString));
            }
        }
        if (!missing.isEmpty()) {
            zip.putNextEntry(new ZipEntry(directory + LEFT_OUT));
            zip.write((String.join("\n", missing) + "\n").getBytes(StandardCharsets.UTF_8));
        }
        zip.finish();
    }
}
