package io.minos.scenarios.bench.storemutation;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.pitest.classinfo.ClassName;
import org.pitest.classpath.ClassloaderByteArraySource;
import org.pitest.mutationtest.engine.MutationDetails;
import org.pitest.mutationtest.engine.gregor.GregorMutater;
import org.pitest.mutationtest.engine.gregor.MethodMutatorFactory;
import org.pitest.mutationtest.engine.gregor.config.Mutator;
import org.pitest.reloc.asm.ClassReader;
import org.pitest.reloc.asm.ClassVisitor;
import org.pitest.reloc.asm.ClassWriter;
import org.pitest.reloc.asm.Label;
import org.pitest.reloc.asm.MethodVisitor;
import org.pitest.reloc.asm.Opcodes;

/** Writes all mutants with PIT's engine. It runs in a JVM of its own, the only one with PIT on its class path. */
final class MutantGenerator {
    /** All of the store but its JSON, sockets and threads. No mutant can choose another address or path. */
    private static final List<String> TYPES = List.of(
            "CachedTable", "WriteBatch", "DataRequest", "LeaseKeeper", "DurableFiles", "PlainNode", "PlainSession");
    /** PIT's mutators, by the word that they give to a mutant's name. */
    private static final Map<String, List<String>> KINDS = Map.of(
            "condition", List.of("REMOVE_CONDITIONALS"),
            "bound", List.of("CONDITIONALS_BOUNDARY"),
            "math", List.of("MATH", "INCREMENTS", "INVERT_NEGS"),
            "drop", List.of("VOID_METHOD_CALLS", "NON_VOID_METHOD_CALLS", "EXPERIMENTAL_MEMBER_VARIABLE"));
    /** The compiler wrote the branches and calls of these lines. */
    private static final Pattern SUGAR = Pattern.compile("switch .*|for \\(.* : .*|try \\(.*|}");
    /** Calls with a result that are statements. Dropping any other only leaves a null behind. */
    private static final Pattern STATEMENT =
            Pattern.compile(".*((Map|List|Queue)::(put\\w*|add|set|remove)|::(move|truncate|deleteIfExists))");

    private MutantGenerator() {}

    /** Takes the directory of the store's sources, and the one to write to. */
    public static void main(String[] args) throws IOException {
        Path out = Path.of(args[1]);
        var classes = ClassloaderByteArraySource.fromContext();
        List<StoreMutant> mutants = new ArrayList<>();
        for (String type : TYPES) {
            List<String> source = Files.readAllLines(Path.of(args[0], type + ".java"));
            var name = ClassName.fromString(StoreMutant.PACKAGE + type);
            write(
                    out.resolve(StoreBuilds.PROBED),
                    type,
                    probed(type, classes.getBytes(name.asJavaName()).get()));
            for (var kind : mutators().entrySet()) {
                var mutater = new GregorMutater(classes, method -> !method.isConstructor(), kind.getValue());
                Map<Integer, Integer> ordinals = new HashMap<>();
                for (MutationDetails found : mutater.findMutations(name)) {
                    int line = found.getLineNumber();
                    String text = source.get(line - 1).strip();
                    if (!isWanted(found, text)) continue;
                    var mutant = new StoreMutant(
                            type,
                            line,
                            kind.getKey(),
                            ordinals.merge(line, 1, Integer::sum),
                            found.getDescription().replaceAll("\\w+/", ""),
                            text);
                    write(
                            out.resolve(mutant.name()),
                            type,
                            mutater.getMutation(found.getId()).getBytes());
                    mutants.add(mutant);
                }
            }
        }
        Files.write(out.resolve(StoreBuilds.INDEX), new ObjectMapper().writeValueAsBytes(mutants));
    }

    private static Map<String, List<MethodMutatorFactory>> mutators() {
        Map<String, List<MethodMutatorFactory>> all = new TreeMap<>();
        KINDS.forEach((kind, names) -> all.put(kind, List.copyOf(Mutator.fromStrings(names))));
        for (TypeNarrowing narrowing : TypeNarrowing.values()) all.put(narrowing.getName(), List.of(narrowing));
        return all;
    }

    private static boolean isWanted(MutationDetails mutation, String line) {
        return !SUGAR.matcher(line).matches()
                && (!mutation.getMutator().contains("NonVoid")
                        || STATEMENT.matcher(mutation.getDescription()).matches());
    }

    private static void write(Path root, String type, byte[] bytes) throws IOException {
        Files.write(Files.createDirectories(root.resolve(StoreMutant.PACKAGE)).resolve(type + ".class"), bytes);
    }

    /** Returns the class with probes that record its coverage. */
    private static byte[] probed(String type, byte[] original) {
        var writer = new ClassWriter(ClassWriter.COMPUTE_MAXS);
        new ClassReader(original)
                .accept(
                        new ClassVisitor(Opcodes.ASM9, writer) {
                            @Override
                            public MethodVisitor visitMethod(
                                    int access, String name, String descriptor, String generic, String[] all) {
                                MethodVisitor out = super.visitMethod(access, name, descriptor, generic, all);
                                var lines = new LineProbes(type, out);
                                MethodVisitor chain = lines;
                                for (TypeNarrowing one : TypeNarrowing.values()) {
                                    chain = one.probing(chain, out, () -> lines.place);
                                }
                                return chain;
                            }
                        },
                        0);
        return writer.toByteArray();
    }

    /** Probes a line before it first uses a variable or calls a method, since a frame may belong to its very start. */
    private static final class LineProbes extends MethodVisitor {
        private final String type;
        private String place = "";
        private boolean isDue;

        LineProbes(String type, MethodVisitor next) {
            super(Opcodes.ASM9, next);
            this.type = type;
        }

        @Override
        public void visitLineNumber(int line, Label start) {
            super.visitLineNumber(line, start);
            place = type + "-" + line;
            isDue = true;
        }

        @Override
        public void visitVarInsn(int opcode, int variable) {
            probe();
            super.visitVarInsn(opcode, variable);
        }

        @Override
        public void visitMethodInsn(int opcode, String owner, String name, String descriptor, boolean isInterface) {
            probe();
            super.visitMethodInsn(opcode, owner, name, descriptor, isInterface);
        }

        private void probe() {
            if (!isDue) return;
            isDue = false;
            super.visitLdcInsn(place);
            super.visitMethodInsn(Opcodes.INVOKESTATIC, TypeNarrowing.HOOKS, "reach", "(Ljava/lang/String;)V", false);
        }
    }
}
