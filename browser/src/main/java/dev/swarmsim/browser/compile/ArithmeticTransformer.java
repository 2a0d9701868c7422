package dev.swarmsim.browser.compile;

import static org.teavm.model.instructions.NumericOperandType.DOUBLE;
import static org.teavm.model.instructions.NumericOperandType.FLOAT;
import static org.teavm.model.instructions.NumericOperandType.INT;

import org.teavm.model.BasicBlock;
import org.teavm.model.ClassHolder;
import org.teavm.model.ClassHolderTransformer;
import org.teavm.model.ClassHolderTransformerContext;
import org.teavm.model.Instruction;
import org.teavm.model.MethodDescriptor;
import org.teavm.model.MethodHolder;
import org.teavm.model.MethodReference;
import org.teavm.model.Variable;
import org.teavm.model.instructions.BinaryInstruction;
import org.teavm.model.instructions.BinaryOperation;
import org.teavm.model.instructions.CastNumberInstruction;
import org.teavm.model.instructions.InvocationType;
import org.teavm.model.instructions.InvokeInstruction;

/**
 * A compiler pass that gives arithmetic the JVM's meaning. Without it, TeaVM computes floats with
 * double precision, wraps around in casts of large doubles, and divides an int by zero.
 */
public final class ArithmeticTransformer implements ClassHolderTransformer {
  private static final String RUNTIME = "dev.swarmsim.browser.jdk.JvmArithmetic";

  @Override
  public void transformClass(ClassHolder type, ClassHolderTransformerContext context) {
    for (MethodHolder method : type.getMethods()) {
      if (method.getProgram() == null || type.getName().equals(RUNTIME)) {
        continue;
      }
      for (BasicBlock block : method.getProgram().getBasicBlocks()) {
        for (Instruction instruction : block) {
          if (instruction instanceof CastNumberInstruction cast) {
            correct(cast);
          } else if (instruction
              instanceof
              BinaryInstruction
                  binary) { // TeaVM's own collections rely on a remainder of 0 when they are empty.
            correct(binary, !type.getName().startsWith("java.util."));
          }
        }
      }
    }
  }

  private static void correct(CastNumberInstruction cast) {
    boolean fromFraction = cast.getSourceType() == DOUBLE || cast.getSourceType() == FLOAT;
    if (cast.getTargetType() == FLOAT) {
      cast.setReceiver(roundAfter(cast, cast.getReceiver()));
    } else if (fromFraction && cast.getTargetType() != DOUBLE) {
      String method = cast.getTargetType() == INT ? "toInt(D)I" : "toLong(D)J";
      cast.replace(call(method, cast.getValue(), cast.getReceiver()));
    }
  }

  private static void correct(BinaryInstruction binary, boolean checksDivisor) {
    BinaryOperation operation = binary.getOperation();
    boolean divides = operation == BinaryOperation.DIVIDE || operation == BinaryOperation.MODULO;
    if (binary.getOperandType() == FLOAT && !operation.name().startsWith("COMPARE")) {
      binary.setReceiver(roundAfter(binary, binary.getReceiver()));
    } else if (divides && checksDivisor && binary.getOperandType() != DOUBLE) {
      String method = binary.getOperandType() == INT ? "checkDivisor(I)V" : "checkDivisor(J)V";
      binary.insertPrevious(call(method, binary.getSecondOperand(), null));
    }
  }

  /** Returns the variable that must receive the instruction's unrounded result. */
  private static Variable roundAfter(Instruction instruction, Variable result) {
    Variable unrounded = instruction.getProgram().createVariable();
    instruction.insertNext(call("toFloat(F)F", unrounded, result));
    return unrounded;
  }

  private static Instruction call(String method, Variable argument, Variable result) {
    var call = new InvokeInstruction();
    call.setType(InvocationType.SPECIAL);
    call.setMethod(new MethodReference(RUNTIME, MethodDescriptor.parse(method)));
    call.setArguments(argument);
    call.setReceiver(result);
    return call;
  }
}
