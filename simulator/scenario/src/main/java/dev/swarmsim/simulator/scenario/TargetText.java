package dev.swarmsim.simulator.scenario;

import dev.swarmsim.simulator.scenario.yaml.output.YamlScalars;
import java.util.ArrayList;
import java.util.List;

/** Formats targets as YAML, for steps, faults and workloads. */
public final class TargetText {
  private TargetText() {}

  /** Formats a target as a word or a flat list of words. */
  public static String of(Target target) {
    List<String> words = words(target);
    return target instanceof Target.Several
        ? YamlScalars.list(words)
        : YamlScalars.oneOrList(words);
  }

  private static List<String> words(Target target) {
    if (!(target instanceof Target.Several several)) {
      return List.of(target.toString());
    }
    var words = new ArrayList<String>();
    several.targets().forEach(part -> words.addAll(words(part)));
    return List.copyOf(words);
  }
}
