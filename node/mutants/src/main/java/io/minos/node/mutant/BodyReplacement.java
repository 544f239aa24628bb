package io.minos.node.mutant;

import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import net.bytebuddy.jar.asm.ClassReader;
import net.bytebuddy.jar.asm.ClassVisitor;
import net.bytebuddy.jar.asm.ClassWriter;
import net.bytebuddy.jar.asm.MethodVisitor;
import net.bytebuddy.jar.asm.Opcodes;
import net.bytebuddy.jar.asm.Type;
import org.jspecify.annotations.Nullable;

/**
 * Rewrites methods so that they only call the bodies that {@link Plants} names. It uses ASM directly, because Byte
 * Buddy's own API loads 800 classes at each start of a node, and hunts would be slower for planted bugs than for real ones.
 */
final class BodyReplacement extends ClassVisitor {
    /** By the name and descriptor of the method whose place they take. */
    private final Map<String, Method> bodies = new HashMap<>();

    private BodyReplacement(ClassWriter writer, List<Method> bodies) {
        super(Opcodes.ASM9, writer);
        for (Method body : bodies) {
            Method target = Mutant.target(body);
            this.bodies.put(target.getName() + Type.getMethodDescriptor(target), body);
        }
    }

    /** Returns the class file with these bodies. The JVM refuses it if the types of a body do not fit its method. */
    static byte[] in(byte[] classFile, List<Method> bodies) {
        var reader = new ClassReader(classFile);
        var writer = new ClassWriter(reader, ClassWriter.COMPUTE_MAXS);
        reader.accept(new BodyReplacement(writer, bodies), 0);
        return writer.toByteArray();
    }

    @Override
    public @Nullable MethodVisitor visitMethod(
            int access, String name, String descriptor, @Nullable String signature, String @Nullable [] exceptions) {
        MethodVisitor code = super.visitMethod(access, name, descriptor, signature, exceptions);
        Method body = bodies.get(name + descriptor);
        if (body == null) {
            return code;
        }
        code.visitCode();
        int slot = 0;
        if (!Modifier.isStatic(access)) {
            code.visitVarInsn(Opcodes.ALOAD, slot++);
        }
        for (Type argument : Type.getArgumentTypes(descriptor)) {
            code.visitVarInsn(argument.getOpcode(Opcodes.ILOAD), slot);
            slot += argument.getSize();
        }
        code.visitMethodInsn(
                Opcodes.INVOKESTATIC,
                Type.getInternalName(body.getDeclaringClass()),
                body.getName(),
                Type.getMethodDescriptor(body),
                false);
        code.visitInsn(Type.getReturnType(descriptor).getOpcode(Opcodes.IRETURN));
        code.visitMaxs(0, 0);
        code.visitEnd();
        return null; // The reader then skips the original code.
    }
}
