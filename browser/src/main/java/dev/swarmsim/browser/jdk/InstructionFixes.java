package dev.swarmsim.browser.jdk;

import dev.swarmsim.browser.compile.ClassRewrite;
import dev.swarmsim.browser.compile.Patcher;
import java.io.IOException;
import java.util.List;
import java.util.function.Predicate;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.JumpInsnNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;

/** Corrects methods of TeaVM in which a single instruction differs from what the JDK does. */
public final class InstructionFixes implements ClassRewrite {
  /** The last instruction of a method that meets a condition. */
  private record FoundInstruction(MethodNode method, AbstractInsnNode node) {
    void replace(AbstractInsnNode replacement) {
      method.instructions.set(node, replacement);
    }
  }

  private Patcher patcher;

  @Override
  public void apply(Patcher patcher) throws IOException {
    this.patcher = patcher;

    // After a removal, the iterator must step back. Otherwise, removeIf skips two elements.
    ((MethodInsnNode) last("java.util.ArrayDeque$1", "remove", Opcodes.INVOKESTATIC).node()).name =
        "modDec";

    // Of two equal children in the heap, the left one moves up.
    ((JumpInsnNode) last("java.util.PriorityQueue", "removeAt", Opcodes.IFGE).node())
        .setOpcode(Opcodes.IFGT);

    // The header's operating system is "unknown".
    last("java.util.zip.GZIPOutputStream", "<init>", Opcodes.ICONST_0)
        .replace(new LdcInsnNode(255));

    // The hash code of a record starts at 0.
    last(
            "org.teavm.classlib.impl.record.ObjectMethodsSubstitutor",
            "substituteHashCode",
            node ->
                node.getOpcode() == Opcodes.ICONST_1
                    && node.getNext() instanceof MethodInsnNode call
                    && call.name.equals("constant"))
        .replace(new LdcInsnNode(0));

    // \p{C} includes control and unassigned characters, and \p tests whole code points.
    last("java.util.regex.AbstractCharClass$PredefinedCharacterClasses", "<clinit>", loads(0xf0000))
        .replace(new LdcInsnNode(0xf8001));
    for (String type : List.of("UnicodeCategory", "UnicodeCategoryScope")) {
      FoundInstruction cast = last("java.util.regex." + type, "contains", Opcodes.I2C);
      ((MethodInsnNode) cast.node().getNext()).desc = "(I)I";
      cast.replace(new InsnNode(Opcodes.NOP));
    }
  }

  private static Predicate<AbstractInsnNode> loads(Object constant) {
    return node -> node instanceof LdcInsnNode load && load.cst.equals(constant);
  }

  private FoundInstruction last(String type, String name, int opcode) throws IOException {
    return last(type, name, node -> node.getOpcode() == opcode);
  }

  private FoundInstruction last(String type, String name, Predicate<AbstractInsnNode> condition)
      throws IOException {
    for (MethodNode method : patcher.edit(type).methods) {
      for (AbstractInsnNode node : List.of(method.instructions.toArray()).reversed()) {
        if (method.name.equals(name) && condition.test(node)) {
          return new FoundInstruction(method, node);
        }
      }
    }
    throw new IllegalArgumentException(type + "." + name + " lacks the instruction to correct");
  }
}
