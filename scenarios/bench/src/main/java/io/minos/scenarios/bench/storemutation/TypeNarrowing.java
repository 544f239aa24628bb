package io.minos.scenarios.bench.storemutation;

import java.util.Locale;
import java.util.function.Supplier;
import org.pitest.mutationtest.engine.gregor.MethodInfo;
import org.pitest.mutationtest.engine.gregor.MethodMutatorFactory;
import org.pitest.mutationtest.engine.gregor.MutationContext;
import org.pitest.reloc.asm.MethodVisitor;
import org.pitest.reloc.asm.Opcodes;
import org.pitest.reloc.asm.Type;

/** The mutators that PIT lacks. Each passes the result of a call, a sum or a length through a narrower type. */
enum TypeNarrowing implements MethodMutatorFactory {
    INT(long.class, "toInt", "narrowed a long to an int"),
    DOUBLE(long.class, "toDouble", "narrowed a long to a double"),
    SHORT(int.class, "toShort", "narrowed an int to a short"),
    ASCII(String.class, "toAscii", "narrowed a text to ASCII"),
    VARCHAR(String.class, "toVarchar", "narrowed a text to 255 characters"),
    CASELESS(String.class, "toLowerCase", "narrowed a text to lower case");

    static final String HOOKS = StoreMutant.PACKAGE + "MutantHooks";

    private final String type;
    private final String hook;
    private final String change;

    TypeNarrowing(Class<?> type, String hook, String change) {
        this.type = Type.getDescriptor(type);
        this.hook = hook;
        this.change = change;
    }

    @Override
    public String getGloballyUniqueId() {
        return getName();
    }

    @Override
    public String getName() {
        return name().toLowerCase(Locale.ROOT);
    }

    @Override
    public MethodVisitor create(MutationContext context, MethodInfo method, MethodVisitor next) {
        return afterEachResult(next, () -> {
            if (context.shouldMutate(context.registerMutation(this, change))) narrow(next);
        });
    }

    /** Leaves each result as it is, and records where narrowing would have changed one. */
    MethodVisitor probing(MethodVisitor next, MethodVisitor out, Supplier<String> line) {
        return afterEachResult(next, () -> {
            int duplicate = type.equals("J") ? Opcodes.DUP2 : Opcodes.DUP;
            out.visitInsn(duplicate);
            out.visitInsn(duplicate);
            narrow(out);
            out.visitLdcInsn(line.get() + "-" + getName());
            out.visitMethodInsn(
                    Opcodes.INVOKESTATIC, HOOKS, "reachIfChanged", "(" + type + type + "Ljava/lang/String;)V", false);
        });
    }

    private void narrow(MethodVisitor out) {
        out.visitMethodInsn(Opcodes.INVOKESTATIC, HOOKS, hook, "(" + type + ")" + type, false);
    }

    private MethodVisitor afterEachResult(MethodVisitor next, Runnable action) {
        return new MethodVisitor(Opcodes.ASM9, next) {
            @Override
            public void visitMethodInsn(int opcode, String owner, String name, String descriptor, boolean isInterface) {
                super.visitMethodInsn(opcode, owner, name, descriptor, isInterface);
                // The compiler makes these calls for concatenation and unboxing.
                boolean isImplicit = name.matches("toString|valueOf|longValue");
                if (descriptor.endsWith(")" + type) && !isImplicit && !owner.equals(HOOKS)) action.run();
            }

            @Override
            public void visitInsn(int opcode) {
                super.visitInsn(opcode);
                boolean isSum = opcode == Opcodes.LADD || opcode == Opcodes.LSUB;
                if (type.equals("J") ? isSum : (type.equals("I") && opcode == Opcodes.ARRAYLENGTH)) action.run();
            }
        };
    }
}
