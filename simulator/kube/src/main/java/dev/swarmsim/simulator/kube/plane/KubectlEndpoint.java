package dev.swarmsim.simulator.kube.plane;

import dev.swarmsim.kubernetes.apiserver.ApiServer;
import dev.swarmsim.kubernetes.custom.CustomType;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.simulator.base.gap.Gap;
import dev.swarmsim.simulator.kubectl.ApiEndpoint;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Connects the in-process kubectl to an {@link ApiServerProcess}. */
public record KubectlEndpoint(ApiServerProcess process) implements ApiEndpoint {
  @Override
  public Optional<String> certificateError() {
    return process.certificateError();
  }

  @Override
  public boolean hasRoles() {
    return process.hasRoles();
  }

  @Override
  public boolean forbidsAdmin() {
    return process.forbidsAdmin();
  }

  @Override
  public void serve(Consumer<ApiServer> request) {
    process.serve(request);
  }

  @Override
  public Runnable onExit(Runnable action) {
    return process.onExit(action);
  }

  @Override
  public OpenStream openStream(
      String node, String kind, String containerId, Tree options, StreamReader reader) {
    var forwarding =
        new StreamProxy.Reader() {
          @Override
          public void output(int channel, String text) {
            reader.output(channel, text);
          }

          @Override
          public void lacked(Gap gap) {
            reader.lacked(gap);
          }

          @Override
          public void ended(int exitCode, String error) {
            reader.ended(exitCode, error);
          }
        };
    StreamProxy.Handle handle =
        process.streams().open(node, kind, containerId, options, process.timers(), forwarding);
    return new OpenStream(handle::input, handle::close);
  }

  @Override
  public List<CustomType> customTypes() {
    return process.customTypes();
  }
}
