package io.minos.reports;

import com.sun.source.tree.BinaryTree;
import com.sun.source.tree.CaseTree;
import com.sun.source.tree.ClassTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.ExpressionTree;
import com.sun.source.tree.IdentifierTree;
import com.sun.source.tree.LiteralTree;
import com.sun.source.tree.MemberSelectTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.NewClassTree;
import com.sun.source.tree.ReturnTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.VariableTree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.TreeScanner;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import javax.tools.JavaCompiler;
import javax.tools.ToolProvider;

/**
 * Finds the kinds of anomalies in the source of the checks, so that a new one needs no list. A kind is a text that a
 * parameter, a variable or a method with the name {@code kind} or {@code anomaly} gets or returns.
 */
final class AnomalyKinds {
    private static final Path CHECKER = Path.of("../checker/src/main/java/io/minos/checker");
    /** These files have kinds of faults, of operations and of workloads. */
    private static final Set<String> OTHER_KINDS = Set.of(
            "Culprits.java", "Guarantees.java", "CrashExcuses.java", "UnloggedExits.java", "WorkloadOperations.java");

    /** By the name and the number of parameters of a method or constructor, the position of its kind. */
    private final Map<String, Integer> positions = new HashMap<>(Map.of("Anomaly/5", 0, "Anomaly/7", 0));

    private final Map<String, String> constants = new HashMap<>();
    /** It begins with the kinds of crashes, which profiles name and the source does not. */
    private final Set<String> kinds = new TreeSet<>(Set.of("crash", "panic", "fatal", "race", "stack-trace"));

    private AnomalyKinds() {}

    static Set<String> inSource() throws IOException {
        List<Path> files = new ArrayList<>();
        for (String room : List.of("check", "rule", "measure", "finding/relaxation", "judge/custom")) {
            try (Stream<Path> found = Files.walk(CHECKER.resolve(room))) {
                found.filter(file -> file.toString().endsWith(".java")
                                && !OTHER_KINDS.contains(file.getFileName().toString()))
                        .forEach(files::add);
            }
        }
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        try (var manager = compiler.getStandardFileManager(null, null, StandardCharsets.UTF_8)) {
            var task = (JavacTask)
                    compiler.getTask(null, manager, null, null, null, manager.getJavaFileObjectsFromPaths(files));
            var found = new AnomalyKinds();
            Iterable<? extends CompilationUnitTree> units = task.parse();
            units.forEach(found::readDeclarations);
            for (CompilationUnitTree unit : units) {
                found.readDeclarations(unit); // A file's own methods hide those of other files.
                found.readUses(unit);
            }
            return found.kinds;
        }
    }

    private static boolean isKind(VariableTree variable) {
        return String.valueOf(variable.getType()).equals("String")
                && variable.getName().toString().matches("kind|anomaly");
    }

    private void declare(CharSequence name, List<? extends VariableTree> parameters) {
        parameters.stream().filter(AnomalyKinds::isKind).findFirst().ifPresent(kind -> {
            int last = parameters.get(parameters.size() - 1).toString().contains("...") ? 9 : parameters.size();
            for (int count = Math.min(last, parameters.size()) - (last == 9 ? 1 : 0); count <= last; count++) {
                positions.put(name + "/" + count, parameters.indexOf(kind));
            }
        });
    }

    private void readDeclarations(CompilationUnitTree unit) {
        unit.accept(
                new TreeScanner<Void, ClassTree>() {
                    @Override
                    public Void visitClass(ClassTree type, ClassTree outer) {
                        List<VariableTree> fields = type.getMembers().stream()
                                .filter(VariableTree.class::isInstance)
                                .map(VariableTree.class::cast)
                                .toList();
                        if (type.getKind() == Tree.Kind.RECORD) {
                            declare(
                                    type.getSimpleName(),
                                    fields.stream()
                                            .filter(field -> field.getInitializer() == null)
                                            .toList());
                        }
                        fields.stream()
                                .filter(field -> field.getInitializer() instanceof LiteralTree text
                                        && text.getValue() instanceof String)
                                .forEach(field -> constants.put(field.getName().toString(), (String)
                                        ((LiteralTree) field.getInitializer()).getValue()));
                        return super.visitClass(type, type);
                    }

                    @Override
                    public Void visitMethod(MethodTree method, ClassTree type) {
                        declare(
                                method.getName().contentEquals("<init>") ? type.getSimpleName() : method.getName(),
                                method.getParameters());
                        return super.visitMethod(method, type);
                    }
                },
                null);
    }

    private void readUses(CompilationUnitTree unit) {
        unit.accept(
                new TreeScanner<Void, MethodTree>() {
                    @Override
                    public Void visitMethod(MethodTree method, MethodTree outer) {
                        return super.visitMethod(method, method);
                    }

                    @Override
                    public Void visitReturn(ReturnTree statement, MethodTree method) {
                        if (method != null && method.getName().contentEquals("kind")) {
                            addTexts(statement.getExpression());
                        }
                        return super.visitReturn(statement, method);
                    }

                    @Override
                    public Void visitVariable(VariableTree variable, MethodTree method) {
                        if (isKind(variable)) addTexts(variable.getInitializer());
                        return super.visitVariable(variable, method);
                    }

                    @Override
                    public Void visitMethodInvocation(MethodInvocationTree call, MethodTree method) {
                        addArgument(call.getMethodSelect(), call.getArguments());
                        return super.visitMethodInvocation(call, method);
                    }

                    @Override
                    public Void visitNewClass(NewClassTree creation, MethodTree method) {
                        addArgument(creation.getIdentifier(), creation.getArguments());
                        return super.visitNewClass(creation, method);
                    }
                },
                null);
    }

    private void addArgument(ExpressionTree called, List<? extends ExpressionTree> arguments) {
        String name = called.toString().substring(called.toString().lastIndexOf('.') + 1);
        Integer position = positions.get(name + "/" + arguments.size());
        if (position != null) addTexts(arguments.get(position));
        if (name.equals("anomaly") && arguments.size() > 1) addTexts(arguments.get(0));
    }

    /** Takes the branches of a conditional, and nothing of a call or a concatenation. */
    private void addTexts(ExpressionTree expression) {
        new TreeScanner<Void, Void>() {
            /** A label such as {@code FUTURE} is no kind, even if a text constant has the same name. */
            @Override
            public Void visitCase(CaseTree branch, Void none) {
                return branch.getBody() != null ? scan(branch.getBody(), none) : scan(branch.getStatements(), none);
            }

            @Override
            public Void scan(Tree tree, Void none) {
                Object value = tree instanceof LiteralTree literal
                        ? literal.getValue()
                        : tree instanceof IdentifierTree || tree instanceof MemberSelectTree
                                ? constants.get(tree.toString().replaceFirst("(?s).*\\.", ""))
                                : null;
                if (value instanceof String text && text.matches("[\\w-]+")) kinds.add(text);
                return tree instanceof MethodInvocationTree
                                || tree instanceof BinaryTree
                                || tree instanceof NewClassTree
                        ? null
                        : super.scan(tree, none);
            }
        }.scan(expression, null);
    }
}
