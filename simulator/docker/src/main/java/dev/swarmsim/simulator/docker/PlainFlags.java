package dev.swarmsim.simulator.docker;

import dev.swarmsim.simulator.docker.command.Subcommand;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * Fast path for command lines that need none of picocli's rules: known flags written as {@code
 * --flag}, {@code --flag value} or {@code --flag=value}, with valid values. It fills the same
 * annotated fields. Any other line, and so every error, is left to {@link FlagParser}.
 *
 * <p>picocli throws two exceptions for each word to find out that it is not a number, and resets
 * every flag by reflection. That was a tenth of a campaign's time.
 */
final class PlainFlags {
  private static final ClassValue<PlainFlags> OF_COMMAND =
      new ClassValue<>() {
        @Override
        protected PlainFlags computeValue(Class<?> command) {
          return new PlainFlags(command);
        }
      };

  private static final int COMMAND = 0;

  /**
   * A field that holds a group of flags.
   *
   * @param owner position of the object that has the field: the command, then its groups in order
   */
  private record Group(int owner, Field field, Constructor<?> constructor) {}

  private record Flag(int owner, Field field, String longName, ITypeConverter<?> converter) {
    boolean takesValue() {
      return field.getType() != boolean.class && field.getType() != Boolean.class;
    }
  }

  private final List<Group> groups = new ArrayList<>();

  /** By each of their names. Looked up only, never iterated. */
  private final Map<String, Flag> flags = new HashMap<>();

  private PlainFlags(Class<?> command) {
    try {
      scan(command, COMMAND);
    } catch (ReflectiveOperationException inaccessible) {
      throw new LinkageError("cannot read the flags of " + command.getName(), inaccessible);
    }
  }

  /**
   * Fills a new command from the words after its name.
   *
   * @return false if the line is not plain; the command must then be discarded
   */
  static boolean parse(Subcommand command, List<String> words) {
    try {
      return OF_COMMAND.get(command.getClass()).fill(command, words);
    } catch (ReflectiveOperationException inaccessible) {
      throw new LinkageError("cannot set the flags of " + command.name(), inaccessible);
    }
  }

  private void scan(Class<?> holder, int owner) throws ReflectiveOperationException {
    for (Class<?> type = holder; type != Object.class; type = type.getSuperclass()) {
      for (Field field : type.getDeclaredFields()) {
        if (field.isAnnotationPresent(Mixin.class)) {
          field.setAccessible(true);
          groups.add(new Group(owner, field, constructor(field.getType())));
          scan(field.getType(), groups.size());
        } else if (field.isAnnotationPresent(Option.class)) {
          add(owner, field, field.getAnnotation(Option.class));
        }
      }
    }
  }

  private void add(int owner, Field field, Option option) throws ReflectiveOperationException {
    ITypeConverter<?> converter =
        option.converter().length == 0
            ? text -> text
            : constructor(option.converter()[0]).newInstance();
    String longName =
        Stream.of(option.names()).max(Comparator.comparingInt(String::length)).orElseThrow();
    var flag = new Flag(owner, field, longName, converter);
    boolean convertible =
        option.converter().length > 0
            || !flag.takesValue()
            || field.getType() == String.class
            || field.getType() == List.class;
    if (convertible && option.arity().isEmpty() && option.split().isEmpty()) {
      field.setAccessible(true);
      for (String name : option.names()) {
        flags.put(name, flag);
      }
    }
  }

  private static <T> Constructor<T> constructor(Class<T> type) throws NoSuchMethodException {
    Constructor<T> constructor = type.getDeclaredConstructor();
    constructor.setAccessible(true);
    return constructor;
  }

  private boolean fill(Subcommand command, List<String> words) throws ReflectiveOperationException {
    Object[] owners = owners(command);
    var given = new ArrayList<String>();
    for (int i = 0; i < words.size(); i++) {
      String word = words.get(i);
      if (!word.startsWith("-")) {
        if (command.flagsEndAtFirstArgument()) {
          command.arguments().addAll(words.subList(i, words.size()));
          break;
        }
        command.arguments().add(word);
        continue;
      }
      int equals = word.indexOf('=');
      Flag flag = flags.get(equals < 0 ? word : word.substring(0, equals));
      Optional<Object> value = Optional.empty();
      if (flag != null && !flag.takesValue()) {
        value = equals < 0 ? Optional.of(true) : value;
      } else if (flag != null && (equals >= 0 || i + 1 < words.size())) {
        value = convert(flag, equals >= 0 ? word.substring(equals + 1) : words.get(++i));
      }
      if (value.isEmpty()) {
        return false;
      }
      set(flag.field(), owners[flag.owner()], value.get(), given.contains(flag.longName()));
      given.add(flag.longName());
    }
    command.given(given);
    return true;
  }

  /** Creates the command's groups of flags. */
  private Object[] owners(Subcommand command) throws ReflectiveOperationException {
    var owners = new Object[groups.size() + 1];
    owners[COMMAND] = command;
    for (int i = 0; i < groups.size(); i++) {
      Group group = groups.get(i);
      Object existing = group.field().get(owners[group.owner()]);
      owners[i + 1] = existing == null ? group.constructor().newInstance() : existing;
      group.field().set(owners[group.owner()], owners[i + 1]);
    }
    return owners;
  }

  /** Returns empty for a value that is invalid or looks like a flag. */
  private static Optional<Object> convert(Flag flag, String text) {
    try {
      return text.startsWith("-")
          ? Optional.empty()
          : Optional.ofNullable(flag.converter().convert(text));
    } catch (Exception invalid) {
      return Optional.empty();
    }
  }

  @SuppressWarnings("unchecked") // The list was created here, when the flag was first given.
  private static void set(Field field, Object owner, Object value, boolean repeated)
      throws IllegalAccessException {
    if (field.getType() != List.class) {
      field.set(owner, value);
    } else if (repeated) {
      ((List<Object>) field.get(owner)).add(value);
    } else {
      field.set(owner, new ArrayList<>(List.of(value)));
    }
  }
}
