package dev.swarmsim.simulator.swarm.outage;

import static dev.swarmsim.simulator.swarm.outage.DockerEventLines.attribute;
import static dev.swarmsim.simulator.swarm.outage.DockerEventLines.evidence;

import dev.swarmsim.scheduler.model.Service;
import dev.swarmsim.scheduler.model.UpdateConfig;
import dev.swarmsim.scheduler.store.ObjectKind;
import dev.swarmsim.simulator.imported.SwarmFile;
import dev.swarmsim.simulator.outage.OutageTimeline;
import dev.swarmsim.simulator.outage.RealEvent;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Finds what users did to the services of a swarm. */
final class SwarmServiceCauses {
  private final OutageTimeline outage;

  // All by the id of the service.
  private final Map<String, Service> services = new TreeMap<>();
  private final Map<String, List<String>> latest = new TreeMap<>();

  /** The image of the update that is under way, if that has a new one. */
  private final Map<String, String> newImages = new TreeMap<>();

  private final Set<String> workingImages = new TreeSet<>();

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
  }

  private void command(RealEvent event, List<String> words, String... guess) {
    outage.command(event.nanos(), words, event, evidence(event), guess);
    outage.counts().forget(event.nanos(), words.getLast());
  }

  private void addUpdate(RealEvent event, Service service) {
    String name = ObjectKind.SERVICE.name(service);
    String state = attribute(event, "updatestate.new");
    boolean rollsBackItself =
        state.equals("rollback_started")
            && attribute(event, "updatestate.old").equals("updating")
            && service.getSpec().getUpdate().getFailureAction()
                == UpdateConfig.FailureAction.ROLLBACK;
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
      outage.omit("the unknown reasons why updates failed", name);
    } else {
      outage.use(event);
      outage.missingImage(image);
      outage.note(
          "guess: %s is missing, because the update of %s failed; it may also have crashed"
              .formatted(image, name));
    }
  }
}
