package dev.swarmsim.simulator.docker.container;

import dev.swarmsim.simulator.docker.command.ArgumentCount;
import dev.swarmsim.simulator.docker.command.CommandContext;
import dev.swarmsim.simulator.docker.command.Futures;
import dev.swarmsim.simulator.docker.command.Subcommand;
import dev.swarmsim.simulator.docker.output.TabWriter;
import dev.swarmsim.simulator.engine.json.ProcessTable;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import picocli.CommandLine.Command;

/** Lists the processes of a running container: the main process and its child. */
@Command(
    name = "docker top",
    customSynopsis = "docker top CONTAINER [ps OPTIONS]",
    description = "Display the running processes of a container")
final class TopCommand extends Subcommand {
  private static final int MIN_COLUMN_WIDTH = 20;

  @Override
  public ArgumentCount argumentCount() {
    return ArgumentCount.atLeast(1);
  }

  @Override
  public boolean flagsEndAtFirstArgument() {
    return true;
  }

  @Override
  public CompletableFuture<Void> run(CommandContext context) {
    List<String> options = arguments().subList(1, arguments().size());
    var processes = ProcessTable.of(context.engine().lifecycle(), arguments().getFirst(), options);
    var table = new TabWriter(MIN_COLUMN_WIDTH);
    table.add(processes.titles());
    processes.rows().forEach(table::add);
    context.printText(table.render());
    context.lookedInto(arguments().getFirst());
    return Futures.done();
  }
}
