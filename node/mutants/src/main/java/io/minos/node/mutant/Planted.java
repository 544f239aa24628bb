package io.minos.node.mutant;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.instrument.ClassDefinition;
import java.lang.instrument.Instrumentation;
import java.lang.instrument.UnmodifiableClassException;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import net.bytebuddy.agent.ByteBuddyAgent;
import net.bytebuddy.dynamic.ClassFileLocator;

/** A bug that is in this JVM's node, for all of its threads, until it is closed. One at a time. */
public final class Planted implements AutoCloseable {
    private final Instrumentation jvm;
    private final List<ClassDefinition> healthy;

    private Planted(Instrumentation jvm, List<ClassDefinition> healthy) {
        this.jvm = jvm;
        this.healthy = healthy;
    }

    /** Attaches to this JVM, which takes a second the first time. */
    public static Planted plant(Mutant mutant) {
        return plant(mutant, ByteBuddyAgent.install());
    }

    static Planted plant(Mutant mutant, Instrumentation jvm) {
        Map<Class<?>, List<Method>> bodies = new LinkedHashMap<>();
        mutant.bodies().forEach(body -> bodies.computeIfAbsent(Mutant.target(body).getDeclaringClass(), broken -> new ArrayList<>()).add(body));
        List<ClassDefinition> healthy = new ArrayList<>();
        List<ClassDefinition> broken = new ArrayList<>();
        bodies.forEach((type, its) -> {
            byte[] original = bytes(type);
            healthy.add(new ClassDefinition(type, original));
            broken.add(new ClassDefinition(type, BodyReplacement.in(original, its)));
        });
        redefine(jvm, broken);
        return new Planted(jvm, healthy);
    }

    @Override
    public void close() {
        redefine(jvm, healthy);
    }

    private static void redefine(Instrumentation jvm, List<ClassDefinition> classes) {
        try {
            jvm.redefineClasses(classes.toArray(ClassDefinition[]::new));
        } catch (ClassNotFoundException | UnmodifiableClassException impossible) { // they are loaded, and no JDK's
            throw new IllegalStateException(impossible);
        }
    }

    private static byte[] bytes(Class<?> type) {
        try {
            return ClassFileLocator.ForClassLoader.of(type.getClassLoader()).locate(type.getName()).resolve();
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }
}
