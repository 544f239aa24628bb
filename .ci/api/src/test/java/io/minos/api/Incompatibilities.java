package io.minos.api;

import japicmp.cmp.JApiCmpArchive;
import japicmp.cmp.JarArchiveComparator;
import japicmp.cmp.JarArchiveComparatorOptions;
import japicmp.model.AccessModifier;
import japicmp.model.JApiBehavior;
import japicmp.model.JApiChangeStatus;
import japicmp.model.JApiClass;
import japicmp.model.JApiCompatibility;
import japicmp.model.JApiCompatibilityChange;
import japicmp.model.JApiCompatibilityChangeType;
import japicmp.model.JApiParameter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javassist.CtClass;
import javassist.CtMethod;
import javassist.Modifier;

/** Asks japicmp which changes between two jars of {@link Signatures} break binary or source compatibility. */
final class Incompatibilities {
    /** {@link AbstractMethods} decides these instead. */
    private static final Set<JApiCompatibilityChangeType> ABOUT_ABSTRACT_METHODS = Set.of(
            JApiCompatibilityChangeType.METHOD_ADDED_TO_INTERFACE,
            JApiCompatibilityChangeType.METHOD_ABSTRACT_ADDED_TO_CLASS,
            JApiCompatibilityChangeType.METHOD_ABSTRACT_ADDED_IN_SUPERCLASS,
            JApiCompatibilityChangeType.METHOD_ABSTRACT_ADDED_IN_IMPLEMENTED_INTERFACE,
            JApiCompatibilityChangeType.METHOD_ABSTRACT_NOW_DEFAULT,
            JApiCompatibilityChangeType.METHOD_NOW_ABSTRACT);

    private Incompatibilities() {}

    /**
     * Returns one line for each incompatible change, such as {@code a.B#c(int): method removed}.
     *
     * @param libraries the jars with the supertypes that are not ours
     */
    static List<String> between(Path released, Path current, List<Path> libraries) {
        var options = new JarArchiveComparatorOptions();
        options.setAccessModifier(AccessModifier.PROTECTED);
        options.setNoAnnotations(true);
        options.setClassPathMode(JarArchiveComparatorOptions.ClassPathMode.TWO_SEPARATE_CLASSPATHS);
        options.setOldClassPath(classPath(released, libraries));
        options.setNewClassPath(classPath(current, libraries));
        return new JarArchiveComparator(options).compare(archive(released), archive(current)).stream()
                .filter(type -> type.getOldClass().isPresent())
                .filter(type -> type.getNewClass().isPresent() || !isInternal(type.getFullyQualifiedName()))
                .flatMap(Incompatibilities::of).distinct().sorted().toList();
    }

    private static List<String> classPath(Path jar, List<Path> libraries) {
        return Stream.concat(Stream.of(jar), libraries.stream()).map(Path::toString).toList();
    }

    private static JApiCmpArchive archive(Path jar) {
        return new JApiCmpArchive(jar.toFile(), "n.a.");
    }

    private static Stream<String> of(JApiClass type) {
        String name = type.getFullyQualifiedName();
        if (type.getChangeStatus() == JApiChangeStatus.REMOVED) {
            return Stream.of(name + ": class removed");
        }
        List<String> lines =
                new ArrayList<>(forSubclasses(type.getOldClass().orElseThrow(), type.getNewClass().orElseThrow()));
        lines.addAll(describe(type, name));
        lines.addAll(lostFromInternalSupertypes(type.getOldClass().orElseThrow(), type.getNewClass().orElseThrow()));
        if (!isInternal(type.getSuperclass().getSuperclassOld())) lines.addAll(describe(type.getSuperclass(), name));
        type.getInterfaces().stream().filter(face -> !isInternal(face.getFullyQualifiedName())).forEach(face ->
                lines.addAll(describe(face, name + " implements " + face.getFullyQualifiedName())));
        type.getFields().forEach(field -> lines.addAll(describe(field, name + "#" + field.getName())));
        type.getConstructors().forEach(made -> lines.addAll(describe(made, name + parameters(made))));
        type.getMethods().stream().filter(method -> !isInternal(parameterTypes(method).toString())).forEach(method ->
                lines.addAll(describe(method, name + "#" + method.getName() + parameters(method))));
        return lines.stream();
    }

    /** An internal type may move, since no user may name it, not even as an argument or a supertype. */
    private static boolean isInternal(String names) {
        return names.contains(".internal.");
    }

    /** Users do call what a public type inherits from an internal one. */
    private static List<String> lostFromInternalSupertypes(CtClass released, CtClass current) {
        List<CtMethod> kept = List.of(current.getMethods());
        return Stream.of(released.getMethods()).filter(method -> isInternal(method.getDeclaringClass().getName()))
                .filter(method -> kept.stream().noneMatch(other ->
                        other.getName().equals(method.getName()) && other.getSignature().equals(method.getSignature())))
                .map(method -> current.getName() + "#" + method.getName() + ": inherited method removed").toList();
    }

    private static List<String> parameterTypes(JApiBehavior behavior) {
        return behavior.getParameters().stream().map(JApiParameter::getType).toList();
    }

    private static List<String> describe(JApiCompatibility element, String name) {
        return element.getCompatibilityChanges().stream()
                .filter(change -> !change.isBinaryCompatible() || !change.isSourceCompatible())
                .map(JApiCompatibilityChange::getType)
                .filter(change -> !ABOUT_ABSTRACT_METHODS.contains(change))
                .map(change -> name + ": " + change.name().toLowerCase(Locale.ROOT).replace('_', ' ')).toList();
    }

    private static List<String> forSubclasses(CtClass released, CtClass current) {
        boolean open = !isSealed(released) && !Modifier.isFinal(released.getModifiers()) && !released.isEnum()
                && (released.isInterface() || released.getConstructors().length > 0);
        if (!open) {
            return List.of();
        }
        if (isSealed(current)) {
            return List.of(current.getName() + ": class now sealed");
        }
        Set<String> before = AbstractMethods.of(released);
        return AbstractMethods.of(current).stream().filter(method -> !before.contains(method))
                .map(method -> current.getName() + "#" + method + ": abstract method added").toList();
    }

    private static boolean isSealed(CtClass type) {
        return type.getClassFile2().getAttribute(Signatures.SEALED) != null;
    }

    private static String parameters(JApiBehavior behavior) {
        return parameterTypes(behavior).stream()
                .map(name -> name.substring(name.lastIndexOf('.') + 1)).collect(Collectors.joining(", ", "(", ")"));
    }
}
