package dev.swarmsim.browser.compile;

import java.io.IOException;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;

/**
 * Writes methods with the keyword {@code function}, which Chromium parses faster than arrows. It
 * changes one call of {@code isForcedFunction}, because the other would make each virtual call copy
 * its arguments.
 */
public final class FunctionSyntaxPatch implements ClassRewrite {
  @Override
  public void apply(Patcher patcher) throws IOException {
    for (MethodNode method :
        patcher.edit("org.teavm.backend.javascript.rendering.Renderer").methods) {
      for (AbstractInsnNode instruction : method.instructions) {
        if (method.name.equals("renderMethodBodies")
            && instruction instanceof MethodInsnNode call
            && call.name.equals("isForcedFunction")) {
          var alwaysTrue = new InsnList();
          alwaysTrue.add(new InsnNode(Opcodes.POP));
          alwaysTrue.add(new InsnNode(Opcodes.ICONST_1));
          method.instructions.insert(call, alwaysTrue);
          return;
        }
      }
    }
    throw new IllegalArgumentException("TeaVM's renderMethodBodies does not call isForcedFunction");
  }
}
