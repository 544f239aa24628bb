package io.minos.api;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import javassist.CtClass;
import javassist.CtMethod;
import javassist.Modifier;
import javassist.NotFoundException;
import javassist.bytecode.AnnotationDefaultAttribute;

/**
 * Finds the methods that a subclass must implement. japicmp's own answer is too strict: it also reports default methods
 * that override others, annotation elements with a default, and abstract methods that moved to a superinterface.
 */
final class AbstractMethods {
    private AbstractMethods() {}

    /** Returns the name and descriptor of each. */
    static Set<String> of(CtClass type) {
        List<CtMethod> methods = hierarchy(type).stream()
                .flatMap(declaring -> Arrays.stream(declaring.getDeclaredMethods())).toList();
        return methods.stream()
                .filter(method -> isAbstract(method) && methods.stream().noneMatch(other -> satisfies(other, method)))
                .map(AbstractMethods::signature).collect(Collectors.toSet());
    }

    private static boolean satisfies(CtMethod candidate, CtMethod required) {
        if (isAbstract(candidate) || !signature(candidate).equals(signature(required))) {
            return false;
        }
        CtClass declaring = candidate.getDeclaringClass();
        return (!declaring.isInterface() && required.getDeclaringClass().isInterface())
                || hierarchy(declaring).contains(required.getDeclaringClass());
    }

    private static boolean isAbstract(CtMethod method) {
        return Modifier.isAbstract(method.getModifiers())
                && method.getMethodInfo2().getAttribute(AnnotationDefaultAttribute.tag) == null;
    }

    private static String signature(CtMethod method) {
        return method.getName() + method.getSignature();
    }

    private static List<CtClass> hierarchy(CtClass type) {
        List<CtClass> types = new ArrayList<>(List.of(type));
        try {
            for (CtClass implemented : type.getInterfaces()) {
                types.addAll(hierarchy(implemented));
            }
            if (type.getSuperclass() != null) {
                types.addAll(hierarchy(type.getSuperclass()));
            }
        } catch (NotFoundException e) {
            throw new IllegalStateException("A supertype of " + type.getName() + " is not on the class path.", e);
        }
        return types;
    }
}
