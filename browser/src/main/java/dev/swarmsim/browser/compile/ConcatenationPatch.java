package dev.swarmsim.browser.compile;

import org.teavm.dependency.DynamicCallSite;
import org.teavm.model.ValueType;
import org.teavm.model.emit.ValueEmitter;

/** TeaVM's compiler crashes on a concatenation whose literal contains the character 1 or 2. */
@Patch("org.teavm.classlib.impl.StringConcatFactorySubstitutor")
final class ConcatenationPatch {
  native ValueEmitter flushAcc(ValueEmitter builder, StringBuilder text);

  native ValueEmitter appendArgument(ValueEmitter builder, ValueType type, ValueEmitter value);

  /** In a recipe, 1 stands for the next argument and 2 for the next constant. */
  ValueEmitter appendArgumentWithRecipe(ValueEmitter builder, DynamicCallSite site) {
    var constants = site.getBootstrapArguments().iterator();
    String recipe = constants.next().getString();
    var text = new StringBuilder();
    int argument = 0;
    for (int i = 0; i < recipe.length(); i++) {
      switch (recipe.charAt(i)) {
        case 1 -> {
          ValueType type = site.getCalledMethod().parameterType(argument);
          builder =
              appendArgument(flushAcc(builder, text), type, site.getArguments().get(argument++));
        }
        case 2 -> text.append(constants.next().getString());
        default -> text.append(recipe.charAt(i));
      }
    }
    return flushAcc(builder, text);
  }
}
