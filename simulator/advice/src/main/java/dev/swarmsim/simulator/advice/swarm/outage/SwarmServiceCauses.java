package dev.swarmsim.simulator.advice.swarm.outage;

import static dev.swarmsim.simulator.advice.swarm.outage.DockerEventLines.attribute;
import static dev.swarmsim.simulator.advice.swarm.outage.DockerEventLines.evidence;
import static dev.swarmsim.simulator.base.text.Durations.SECOND_NANOS;

import dev.swarmsim.scheduler.model.Service;
import dev.swarmsim.scheduler.model.UpdateConfig;
import dev.swarmsim.scheduler.store.ObjectKind;
import dev.swarmsim.simulator.advice.outage.OutageTimeline;
import dev.swarmsim.simulator.advice.outage.RealEvent;
import dev.swarmsim.simulator.base.text.Prose;
import dev.swarmsim.simulator.engine.imported.SwarmFile;
import dev.swarmsim.simulator.scenario.Behaviour;
import dev.swarmsim.simulator.scenario.ContainerFault;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;

/** Finds what users did to the services of a swarm. */
final class SwarmServiceCauses {
  private final OutageTimeline outage;

  // All by the id of the service.
  private final Map<String, Service> services = new TreeMap<>();
  private final Map<String, List<String>> latest = new TreeMap<>();

  /** The image of the update that is under way, if that has a new one. */
  private final Map<String, String> newImages = new TreeMap<>();

  private final Set<String> workingImages = new TreeSet<>();

  /** The new images whose containers were seen to fail. */
  private final Set<String> badImages = new TreeSet<>();

  /** The slots in which that happened, each followed by its image. */
  private final Set<String> badSlots = new TreeSet<>();

  /** The names of the services whose update has not ended. */
  private final Set<String> updating = new TreeSet<>();

  SwarmServiceCauses(SwarmFile file, OutageTimeline outage) {
    this.outage = outage;
    for (Service service : file.objects().getServicesList()) {
      services.put(service.getId(), service);
      workingImages.add(withoutDigest(service.getSpec().getTask().getContainer().getImage()));
    }
  }

  private static String withoutDigest(String image) {
    return image.replaceFirst("@.*", "");
  }

  void addAll(List<RealEvent> events) {
    addContainers(events);
    for (RealEvent event : events) {
      Service service = services.get(event.object());
      if (!event.kind().startsWith("service ")) {
        continue;
      }
      if (service == null) {
        outage.omit("services that are not in the import", attribute(event, "name"));
      } else if (event.kind().equals("service remove")) {
        command(event, List.of("service", "rm", ObjectKind.SERVICE.name(service)));
      } else if (event.values().size() > 1
          && !event.values().equals(latest.put(event.object(), event.values()))) {
        addUpdate(event, service);
      }
    }
    updating.forEach(name ->
        outage.doubt(
            "no event shows the end of the update of "
                + name
                + "; its tasks may have found no node"));
  }

  /** A container that dockerd stops gets another signal than SIGKILL before its die. */
  private void addContainers(List<RealEvent> events) {
    var names = new TreeSet<String>();
    for (Service service : services.values()) {
      if (service.getSpec().hasReplicated() || service.getSpec().hasGlobal()) {
        names.add(ObjectKind.SERVICE.name(service));
      }
    }
    var startNanos = new TreeMap<String, Long>();
    var ended = new TreeSet<String>();
    for (RealEvent event : events) {
      String name = attribute(event, DockerEventLines.SERVICE_NAME);
      // The number of restarts of a bad image is left to chance.
      if (!names.contains(name) || badSlots.contains(slot(event) + attribute(event, "image"))) {
        continue;
      }
      if (event.kind().equals("container start")) {
        startNanos.put(event.object(), event.nanos());
        outage.seen(event, name, "start", false, false, Optional.empty());
      } else if (ended.add(event.object()) && !event.kind().equals("container kill")) {
        addExit(event, name, Optional.ofNullable(startNanos.get(event.object())));
      }
    }
  }

  private static String slot(RealEvent event) {
    return attribute(event, DockerEventLines.TASK_NAME).replaceFirst("\\.\\w+$", "");
  }

  private void addExit(RealEvent event, String name, Optional<Long> startNanos) {
    boolean died = event.kind().equals("container die");
    outage.seen(event, name, died ? "die" : "unhealthy", true, true, Optional.empty());
    String image = withoutDigest(attribute(event, "image"));
    String exit = attribute(event, "exitCode");
    int code = exit.matches("1?\\d?\\d") ? Integer.parseInt(exit) : 1;
    String slot = slot(event);
    if (startNanos.isPresent() && RealEvent.isImage(image) && !workingImages.contains(image)) {
      long afterNanos = (event.nanos() - startNanos.get()) / SECOND_NANOS * SECOND_NANOS;
      outage.image(image, died ? Behaviour.exiting(afterNanos, code) : Behaviour.unhealthy());
      badImages.add(image);
      badSlots.add(slot + attribute(event, "image"));
      if (afterNanos > 5 * 60 * SECOND_NANOS) {
        outage.doubt(
            "all containers of "
                + image
                + " are taken to fail, as one did after "
                + Prose.duration(afterNanos));
      }
    } else if (died && slot.matches(Pattern.quote(name) + "\\.\\d+")) {
      outage.fault(
          event.nanos(), slot, new ContainerFault.Die(List.of(slot), code), event, evidence(event));
    }
  }

  private void command(RealEvent event, List<String> words, String... guess) {
    outage.command(event.nanos(), words, event, evidence(event), guess);
  }

  private void addUpdate(RealEvent event, Service service) {
    String name = ObjectKind.SERVICE.name(service);
    String state = attribute(event, "updatestate.new");
    boolean rollsBackItself =
        state.equals("rollback_started")
            && attribute(event, "updatestate.old").equals("updating")
            && service.getSpec().getUpdate().getFailureAction()
                == UpdateConfig.FailureAction.ROLLBACK;
    if (state.matches("(rollback_)?(paused|completed)") || rollsBackItself) {
      outage.seen(event, name, state, false, false, Optional.empty());
      updating.remove(name);
    } else if (!state.isEmpty()) {
      updating.add(name);
    }
    if (state.equals("paused") || rollsBackItself) {
      addFailure(event, name);
    } else if (state.equals("rollback_started")) {
      newImages.remove(event.object());
      command(event, List.of("service", "rollback", "--detach", name));
    } else if (state.equals("completed")) {
      Optional.ofNullable(newImages.remove(event.object())).ifPresent(workingImages::add);
    } else if (state.equals("updating") && !newImages.containsKey(event.object())) {
      command(
          event,
          List.of("service", "update", "--detach", "--force", name),
          "guess: the events do not say what was changed, so the tasks are only replaced");
    } else {
      addNewSpec(event, name);
    }
  }

  private void addNewSpec(RealEvent event, String name) {
    var options = new ArrayList<String>();
    String replicas = attribute(event, "replicas.new");
    if (replicas.matches("\\d{1,6}")) {
      options.addAll(List.of("--replicas", replicas));
    }
    String image = attribute(event, "image.new");
    if (RealEvent.isImage(image)) {
      options.addAll(List.of("--image", image));
      newImages.put(event.object(), withoutDigest(image));
    }
    if (!options.isEmpty()) {
      options.addAll(0, List.of("service", "update", "--detach"));
      options.add(name);
      command(event, options);
    }
  }

  private void addFailure(RealEvent event, String name) {
    String image = newImages.remove(event.object());
    if (image == null || workingImages.contains(image)) {
      outage.doubt("no event shows why the update of " + name + " failed");
    } else if (!badImages.contains(image)) {
      outage.image(image, Behaviour.missing());
      outage.note(
          "guess: %s is missing, because the update of %s failed; it may also have crashed"
              .formatted(image, name));
    }
  }
}
