package io.minos.nemesis.disk.crash;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.nio.file.attribute.UserDefinedFileAttributeView;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Reads and writes a file's {@code user.} attributes, as a map whose values have one character for each byte. */
final class ExtendedAttributes {
    private ExtendedAttributes() {}

    /** Returns the attributes after an event that sets or removes one. */
    static Map<String, String> after(DiskEvent event, Map<String, String> before) {
        Map<String, String> after = new TreeMap<>(before);
        if (event.kind() == DiskEvent.Kind.SET_ATTRIBUTE) {
            after.put(
                    event.other(),
                    StandardCharsets.ISO_8859_1.decode(event.data().duplicate()).toString());
        } else {
            after.remove(event.other());
        }
        return after;
    }

    static Map<String, String> read(Path file) throws IOException {
        Map<String, String> attributes = new TreeMap<>();
        for (String name : names(file)) {
            ByteBuffer value = ByteBuffer.allocate(view(file).size(name));
            view(file).read(name, value);
            attributes.put(
                    name, StandardCharsets.ISO_8859_1.decode(value.flip()).toString());
        }
        return attributes;
    }

    /** Replaces the file's attributes. The caller has to set the permissions afterwards. */
    static void write(Path file, Map<String, String> attributes) throws IOException {
        if (read(file).equals(attributes)) {
            return;
        }
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwx------"));
        for (String name : names(file)) {
            view(file).delete(name);
        }
        for (Map.Entry<String, String> attribute : attributes.entrySet()) {
            view(file).write(attribute.getKey(), StandardCharsets.ISO_8859_1.encode(attribute.getValue()));
        }
    }

    private static List<String> names(Path file) throws IOException {
        try {
            return Files.isSymbolicLink(file) ? List.of() : view(file).list();
        } catch (FileSystemException unsupported) {
            return List.of();
        }
    }

    private static UserDefinedFileAttributeView view(Path file) {
        return Files.getFileAttributeView(file, UserDefinedFileAttributeView.class);
    }
}
