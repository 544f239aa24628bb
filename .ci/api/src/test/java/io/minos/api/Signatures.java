package io.minos.api;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import javassist.bytecode.AccessFlag;
import javassist.bytecode.AnnotationsAttribute;
import javassist.bytecode.AttributeInfo;
import javassist.bytecode.ClassFile;
import javassist.bytecode.FieldInfo;
import javassist.bytecode.MethodInfo;

/** The public types of a build, as one jar of class files without code and without private members. */
final class Signatures {
    /** The attribute of a sealed type. */
    static final String SEALED = "PermittedSubclasses";
    private static final Set<String> ATTRIBUTES =
            Set.of("Signature", "Exceptions", "InnerClasses", "AnnotationDefault");
    private static final int VISIBLE = AccessFlag.PUBLIC | AccessFlag.PROTECTED;
    /** The same classes give the same bytes. */
    private static final LocalDateTime ENTRY_TIME = LocalDateTime.of(2026, 1, 1, 0, 0);

    private final Map<String, ClassFile> classes = new TreeMap<>();
    private final Map<String, ClassFile> kept = new TreeMap<>();

    private Signatures() {}

    /** Writes a baseline. The arguments are the file to write, and then the jars of the release. */
    public static void main(String[] arguments) throws IOException {
        Files.write(Path.of(arguments[0]), of(Arrays.stream(arguments).skip(1).map(Path::of).toList()));
    }

    /** Returns the union of these jars and class directories, so that a type may move from one to another. */
    static byte[] of(List<Path> places) throws IOException {
        var signatures = new Signatures();
        for (Path place : places) {
            if (Files.isDirectory(place)) {
                signatures.read(place);
            } else {
                try (FileSystem jar = FileSystems.newFileSystem(place)) {
                    signatures.read(jar.getPath("/"));
                }
            }
        }
        signatures.classes.values().stream().filter(signatures::isApi).forEach(signatures::keep);
        return signatures.jar();
    }

    /** Returns the names of the types in such a jar that are API, nested ones with a dollar sign. */
    static Set<String> publicTypes(Path jar) throws IOException {
        var signatures = new Signatures();
        try (FileSystem files = FileSystems.newFileSystem(jar)) {
            signatures.read(files.getPath("/"));
        }
        return signatures.classes.values().stream().filter(signatures::isApi).map(ClassFile::getName)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private void read(Path root) throws IOException {
        try (Stream<Path> files = Files.walk(root)) {
            for (Path file : files.filter(path -> path.toString().endsWith(".class")).toList()) {
                try (var in = new DataInputStream(new ByteArrayInputStream(Files.readAllBytes(file)))) {
                    var type = new ClassFile(in);
                    classes.putIfAbsent(type.getName(), type);
                }
            }
        }
    }

    /**
     * A public type inside a package-private one is not API, and neither is a package named {@code internal}. What protoc
     * generates is left to the wire schema.
     */
    private boolean isApi(ClassFile type) {
        String name = type.getName();
        if (isGenerated(type) || name.contains(".internal.")) {
            return false;
        }
        if (type.getInnerAccessFlags() == -1) {
            return AccessFlag.isPublic(type.getAccessFlags());
        }
        ClassFile outer = classes.get(name.substring(0, name.lastIndexOf('$')));
        return (type.getInnerAccessFlags() & VISIBLE) != 0 && outer != null && isApi(outer);
    }

    private static boolean isGenerated(ClassFile type) {
        var annotations = (AnnotationsAttribute) type.getAttribute(AnnotationsAttribute.invisibleTag);
        return supertypes(type).anyMatch(name -> name.startsWith("com.google.protobuf."))
                || (annotations != null && annotations.getAnnotation("io.grpc.stub.annotations.GrpcGenerated") != null);
    }

    /** Keeps the supertypes too: a public type inherits members from package-private ones. */
    private void keep(ClassFile type) {
        if (kept.put(type.getName(), type) == null) {
            supertypes(type).filter(classes::containsKey).map(classes::get).forEach(this::keep);
        }
    }

    private static Stream<String> supertypes(ClassFile type) {
        return Stream.concat(Stream.of(type.getSuperclass()), Arrays.stream(type.getInterfaces()));
    }

    private byte[] jar() throws IOException {
        var bytes = new ByteArrayOutputStream();
        try (var jar = new ZipOutputStream(bytes)) {
            for (ClassFile type : kept.values()) {
                var entry = new ZipEntry(type.getName().replace('.', '/') + ".class");
                entry.setTimeLocal(ENTRY_TIME);
                jar.putNextEntry(entry);
                jar.write(stripped(type));
            }
        }
        return bytes.toByteArray();
    }

    private static byte[] stripped(ClassFile type) throws IOException {
        type.getFields().removeIf(field -> (field.getAccessFlags() & VISIBLE) == 0);
        type.getMethods().removeIf(method -> (method.getAccessFlags() & VISIBLE) == 0);
        boolean sealed = type.getAttribute(SEALED) != null;
        Stream.of(Stream.of(type.getAttributes()), type.getFields().stream().map(FieldInfo::getAttributes),
                        type.getMethods().stream().map(MethodInfo::getAttributes))
                .flatMap(lists -> lists)
                .forEach(attributes -> attributes.removeIf(attribute -> !ATTRIBUTES.contains(attribute.getName())));
        type.compact();
        if (sealed) {
            // Javassist cannot copy the list of subclasses, and only its presence matters.
            type.addAttribute(new AttributeInfo(type.getConstPool(), SEALED, new byte[2]));
        }
        var bytes = new ByteArrayOutputStream();
        type.write(new DataOutputStream(bytes));
        return bytes.toByteArray();
    }
}
