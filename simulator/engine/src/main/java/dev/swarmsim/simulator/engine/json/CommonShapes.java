package dev.swarmsim.simulator.engine.json;

import dev.swarmsim.scheduler.model.Annotations;
import dev.swarmsim.scheduler.model.Driver;
import dev.swarmsim.scheduler.model.Meta;
import dev.swarmsim.scheduler.model.Platform;
import dev.swarmsim.scheduler.model.Resources;

/** JSON mappings shared by several objects. */
final class CommonShapes {
  static final Shape META =
      Shape.of(
          "Meta",
          Meta.getDefaultInstance(),
          CustomParts.index("Version", "version", false),
          ScalarParts.time("CreatedAt", "created_at"),
          ScalarParts.time("UpdatedAt", "updated_at"));

  static final Shape ANNOTATIONS =
      Shape.of(
          "Annotations",
          Annotations.getDefaultInstance(),
          ScalarParts.text("Name", "name"),
          NestedParts.mapAlways("Labels", "labels"));

  static final Shape DRIVER =
      Shape.of(
          "Driver",
          Driver.getDefaultInstance(),
          ScalarParts.text("Name", "name"),
          NestedParts.map("Options", "options"));

  static final Shape PLATFORM =
      Shape.of(
          "Platform",
          Platform.getDefaultInstance(),
          ScalarParts.text("Architecture", "architecture"),
          ScalarParts.text("OS", "os"));

  static final Shape RESOURCES =
      Shape.of(
          "Resources",
          Resources.getDefaultInstance(),
          ScalarParts.number("NanoCPUs", "nano_cpus", "int64"),
          ScalarParts.number("MemoryBytes", "memory_bytes", "int64"),
          CustomParts.genericResources("generic"));

  static final Shape LIMITS =
      Shape.of(
          "Limit",
          Resources.getDefaultInstance(),
          ScalarParts.number("NanoCPUs", "nano_cpus", "int64"),
          ScalarParts.number("MemoryBytes", "memory_bytes", "int64"),
          ScalarParts.number("Pids", "pids", "int64"));

  private CommonShapes() {}
}
