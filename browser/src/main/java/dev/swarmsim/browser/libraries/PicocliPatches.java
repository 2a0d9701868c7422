package dev.swarmsim.browser.libraries;

import dev.swarmsim.browser.compile.ClassRewrite;
import dev.swarmsim.browser.compile.Cut;
import dev.swarmsim.browser.compile.Patcher;
import java.io.IOException;
import java.util.regex.Pattern;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.TypeInsnNode;

/** Removes the parts of picocli that need an operating system, or that no docker command uses. */
@Cut(
    type = PicocliPatches.INTERPRETER,
    methods = "expandArgumentFile",
    reason = "there are no files")
@Cut(
    type = "picocli.CommandLine$Model$UsageMessageSpec",
    methods = {"getTerminalWidth", "isCodePointCJK"},
    reason = "the docker commands format their own help")
@Cut(
    type = "picocli.CommandLine",
    methods = {"usage", "getUsageMessage"},
    reason = "the docker commands format their own help")
@Cut(
    type = "org.teavm.classlib.java.lang.reflect.ArrayDependencyPlugin",
    methods = "lambda\\$methodReached\\$0",
    reason = "for Array.newInstance, the compiler would analyse three array types for each class",
    returnsDefault = true)
public final class PicocliPatches implements ClassRewrite {
  static final String INTERPRETER = "picocli.CommandLine$Interpreter";

  private static final Pattern KEPT_CONVERTER =
      Pattern.compile(".*\\$(String|Boolean|Integer|Long|Float|Double)Converter");

  /**
   * Keeps only the converters for basic types. The others would bring time zones, currencies and
   * sockets. Picocli reports an option whose type has no converter.
   */
  @Override
  public void apply(Patcher patcher) throws IOException {
    MethodNode method =
        patcher.edit(INTERPRETER).methods.stream()
            .filter(one -> one.name.equals("registerBuiltInConverters"))
            .findAny()
            .orElseThrow();
    var kept = new InsnList();
    var statement = new InsnList();
    boolean keep = false;
    for (AbstractInsnNode instruction : method.instructions.toArray()) {
      method.instructions.remove(instruction);
      statement.add(instruction);
      keep |=
          instruction instanceof TypeInsnNode created
              && KEPT_CONVERTER.matcher(created.desc).matches();
      // Each statement discards the result of Map.put.
      if (instruction.getOpcode() == Opcodes.POP) {
        if (keep) {
          kept.add(statement);
        }
        statement.clear();
        keep = false;
      }
    }
    method.instructions = kept;
    method.visitInsn(Opcodes.RETURN);
    method.tryCatchBlocks.clear();
    method.localVariables = null;
  }
}
