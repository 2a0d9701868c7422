package dev.swarmsim.simulator.docker.container;

import dev.swarmsim.simulator.docker.command.CommandRegistry;

/** Names and aliases of the container commands. */
public final class ContainerCommands {
  private ContainerCommands() {}

  public static void addTo(CommandRegistry registry) {
    registry.add(AttachCommand::new, "attach", "container attach");
    registry.add(CommitCommand::new, "commit", "container commit");
    registry.add(ContainerExportCommand::new, "export", "container export");
    registry.add(ContainerInspectCommand::new, "container inspect");
    registry.add(ContainerPruneCommand::new, "container prune");
    registry.add(ContainerUpdateCommand::new, "update", "container update");
    registry.add(CpCommand::new, "cp", "container cp");
    registry.add(CreateCommand::new, "create", "container create");
    registry.add(DiffCommand::new, "diff", "container diff");
    registry.add(ExecCommand::new, "exec", "container exec");
    registry.add(KillCommand::new, "kill", "container kill");
    registry.add(LogsCommand::new, "logs", "container logs");
    registry.add(PauseCommand::new, "pause", "container pause");
    registry.add(PortCommand::new, "port", "container port");
    registry.add(PsCommand::new, "ps", "container ls", "container list", "container ps");
    registry.add(RenameCommand::new, "rename", "container rename");
    registry.add(RestartCommand::new, "restart", "container restart");
    registry.add(RmCommand::new, "rm", "container rm", "container remove");
    registry.add(ContainerRunCommand::new, "run", "container run");
    registry.add(StartCommand::new, "start", "container start");
    registry.add(StatsCommand::new, "stats", "container stats");
    registry.add(StopCommand::new, "stop", "container stop");
    registry.add(TopCommand::new, "top", "container top");
    registry.add(UnpauseCommand::new, "unpause", "container unpause");
    registry.add(WaitCommand::new, "wait", "container wait");
  }
}
