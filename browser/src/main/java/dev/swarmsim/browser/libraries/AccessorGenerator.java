package dev.swarmsim.browser.libraries;

import dev.swarmsim.browser.compile.ClassRewrite;
import dev.swarmsim.browser.compile.Patcher;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.objectweb.asm.Label;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.commons.ClassRemapper;
import org.objectweb.asm.commons.GeneratorAdapter;
import org.objectweb.asm.commons.Method;
import org.objectweb.asm.commons.SimpleRemapper;
import org.objectweb.asm.commons.TableSwitchGenerator;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.MethodNode;

/**
 * Replaces protobuf's reflection on the scheduler's messages by switches, in a subclass of {@link
 * MessageAccessor}. With TeaVM's own reflection, the compiler's analysis needs more than 5 GB.
 */
public final class AccessorGenerator implements ClassRewrite {
  private static final String MESSAGE = "com/google/protobuf/GeneratedMessage";
  private static final String MODEL = "dev/swarmsim/scheduler/model/";
  private static final String BASE = Type.getInternalName(MessageAccessor.class);
  private static final Type GENERATED = Type.getObjectType(BASE + "Switches");
  private static final Method CONSTRUCTOR = Method.getMethod("void <init>(Class, String, Class[])");

  /** Matches the name and descriptor of the methods that read and write whole fields. */
  private static final Pattern NEEDED =
      Pattern.compile(
          "(get|has|clear)[A-Z]\\w*\\(I?\\).*|(set|add)[A-Z]\\w*\\((\\w|L[^;]+;)\\).*|newBuilder\\(\\).*|valueOf\\(.*Descriptor;\\).*");

  /** Matches those among them for nested builders, the bytes of strings, and whole messages. */
  private static final Pattern OMITTED =
      Pattern.compile(
          "addAll[A-Z].*|\\w+(Builder|BuilderList|ForType)(?<!newBuilder)\\(.*|.*Builder;\\).*|\\w+Bytes\\(.*ByteString;.*|get(Descriptor|SerializedSize|Mutable\\w+)\\(.*");

  @Override
  public void apply(Patcher patcher) throws IOException {
    var types = new ArrayList<ClassNode>();
    for (String file : ClassPathFiles.names()) {
      if (!file.endsWith(".class")) {
        continue;
      }
      String name = file.substring(0, file.lastIndexOf('.'));
      if (name.equals(MESSAGE) || name.startsWith(MESSAGE + "$")) {
        patcher.put(withoutReflection(Patcher.read(name)));
      } else if (name.startsWith(MODEL)) {
        types.add(Patcher.read(name));
      }
    }
    types.removeIf(type ->
        !type.superName.startsWith(MESSAGE)
            && !type.interfaces.contains("com/google/protobuf/ProtocolMessageEnum"));
    patcher.put(switches(types));
    replaceLookUp(patcher.edit(MESSAGE));
  }

  private static ClassNode withoutReflection(ClassNode type) {
    var changed = new ClassNode();
    type.accept(
        new ClassRemapper(
            changed, new SimpleRemapper(Opcodes.ASM9, "java/lang/reflect/Method", BASE)));
    return changed;
  }

  private static void replaceLookUp(ClassNode message) {
    MethodNode old =
        message.methods.stream()
            .filter(method -> method.name.equals("getMethodOrDie"))
            .findAny()
            .orElseThrow();
    message.methods.remove(old);
    var code =
        new GeneratorAdapter(old.access, new Method(old.name, old.desc), null, null, message);
    code.newInstance(GENERATED);
    code.dup();
    code.loadArgs();
    code.invokeConstructor(GENERATED, CONSTRUCTOR);
    code.returnValue();
  }

  private static ClassNode switches(List<ClassNode> types) {
    var node = new ClassNode();
    node.visit(Opcodes.V21, Opcodes.ACC_PUBLIC, GENERATED.getInternalName(), null, BASE, null);
    var constructor = new GeneratorAdapter(Opcodes.ACC_PUBLIC, CONSTRUCTOR, null, null, node);
    constructor.loadThis();
    constructor.loadArgs();
    constructor.invokeConstructor(Type.getObjectType(BASE), CONSTRUCTOR);
    constructor.returnValue();

    addSwitch(
        node, "Object type(int)", types, (code, type) -> code.push(Type.getObjectType(type.name)));
    addSwitch(node, "Object keys(int)", types, (code, type) -> code.push(keys(type)));
    addSwitch(
        node,
        "Object call(int, int, Object, Object[])",
        types,
        (code, type) -> {
          String signature = "Object call" + types.indexOf(type) + "(int, Object, Object[])";
          addSwitch(node, signature, accessors(type), (inner, method) -> call(inner, type, method));
          code.loadThis();
          code.loadArgs(1, 3);
          code.invokeVirtual(GENERATED, Method.getMethod(signature));
        });
    return node;
  }

  private static List<MethodNode> accessors(ClassNode type) {
    return type.methods.stream().filter(AccessorGenerator::isAccessor).toList();
  }

  private static boolean isAccessor(MethodNode method) {
    String key = method.name + method.desc;
    return (method.access & (Opcodes.ACC_PUBLIC | Opcodes.ACC_BRIDGE)) == Opcodes.ACC_PUBLIC
        && NEEDED.matcher(key).matches()
        && !OMITTED.matcher(key).matches();
  }

  private static String keys(ClassNode type) {
    return accessors(type).stream()
        .map(method -> method.name + Type.getArgumentCount(method.desc))
        .collect(Collectors.joining(" "));
  }

  private static void call(GeneratorAdapter code, ClassNode type, MethodNode method) {
    Type owner = Type.getObjectType(type.name);
    Type result = Type.getReturnType(method.desc);
    boolean isStatic = (method.access & Opcodes.ACC_STATIC) != 0;
    if (!isStatic && method.name.startsWith("get") && type.superName.equals(MESSAGE)) {
      Label hasReceiver = code.newLabel();
      code.loadArg(1);
      code.ifNonNull(hasReceiver);
      code.push(result);
      code.returnValue();
      code.mark(hasReceiver);
    }
    if (!isStatic) {
      code.loadArg(1);
      code.checkCast(owner);
    }
    Type[] parameters = Type.getArgumentTypes(method.desc);
    for (int i = 0; i < parameters.length; i++) {
      code.loadArg(2);
      code.push(i);
      code.visitInsn(Opcodes.AALOAD);
      code.unbox(parameters[i]);
    }
    code.visitMethodInsn(
        isStatic ? Opcodes.INVOKESTATIC : Opcodes.INVOKEVIRTUAL,
        type.name,
        method.name,
        method.desc,
        false);
    code.valueOf(result);
  }

  /**
   * Adds a method that returns the value of the case that its first argument numbers, or else null.
   */
  private static <T> void addSwitch(
      ClassNode node, String signature, List<T> cases, BiConsumer<GeneratorAdapter, T> value) {
    var code =
        new GeneratorAdapter(Opcodes.ACC_PUBLIC, Method.getMethod(signature), null, null, node);
    code.loadArg(0);
    code.tableSwitch(
        IntStream.range(0, cases.size()).toArray(),
        new TableSwitchGenerator() {
          @Override
          public void generateCase(int number, Label end) {
            value.accept(code, cases.get(number));
            code.returnValue();
          }

          @Override
          public void generateDefault() {}
        });
    code.push((String) null);
    code.returnValue();
  }
}
