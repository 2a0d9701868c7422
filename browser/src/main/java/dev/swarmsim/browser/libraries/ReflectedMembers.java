package dev.swarmsim.browser.libraries;

import dev.swarmsim.simulator.run.Observer;
import dev.swarmsim.simulator.run.cluster.CostlyEvent;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;
import org.teavm.extension.introspect.IntrospectClass;
import org.teavm.extension.introspect.IntrospectMember;
import org.teavm.extension.introspect.IntrospectMethod;
import org.teavm.extension.spi.reflection.ReflectionPolicy;
import picocli.CommandLine.ITypeConverter;

/** Selects the members of our classes that picocli and {@link CostlyEvent} find by reflection. */
public final class ReflectedMembers implements ReflectionPolicy {
  @Override
  public Collection<IntrospectMember> classAccessibleMembers(IntrospectClass<?> type) {
    // TeaVM passes null for a missing class.
    if (type == null || !type.name().startsWith("dev.swarmsim.")) {
      return List.of();
    }
    var members = new ArrayList<>(annotated(type));
    for (IntrospectMethod method : type.declaredMethods()) {
      if (isCalledByPicocli(method, type)
          || (receivesCostlyEvent(method) && isSubtype(type, Observer.class))) {
        members.add(method);
      }
    }
    return List.copyOf(members);
  }

  private static List<IntrospectMember> annotated(IntrospectClass<?> type) {
    var members = new ArrayList<IntrospectMember>(type.declaredFields());
    members.addAll(type.declaredMethods());
    members.removeIf(member ->
        member.allAnnotations().stream()
            .noneMatch(annotation -> annotation.type().name().startsWith("picocli.")));
    return members;
  }

  /** Picocli creates converters and mixins. Any class with options can be a mixin. */
  private static boolean isCalledByPicocli(IntrospectMethod method, IntrospectClass<?> type) {
    return method.isConstructor()
        && method.parameters().isEmpty()
        && !Modifier.isAbstract(type.modifiers())
        && (hasOptions(type) || isSubtype(type, ITypeConverter.class));
  }

  private static boolean hasOptions(IntrospectClass<?> type) {
    return type != null
        && type.name().startsWith("dev.swarmsim.")
        && (!annotated(type).isEmpty() || hasOptions(type.superclass()));
  }

  private static boolean receivesCostlyEvent(IntrospectMethod method) {
    return Stream.of(CostlyEvent.values())
        .anyMatch(event -> event.methodName().equals(method.name()));
  }

  private static boolean isSubtype(IntrospectClass<?> type, Class<?>... parents) {
    return type != null
        && (Stream.of(parents).anyMatch(parent -> parent.getName().equals(type.name()))
            || isSubtype(type.superclass(), parents)
            || type.interfaces().stream().anyMatch(parent -> isSubtype(parent, parents)));
  }
}
