package dev.swarmsim.simulator.docker.image;

import dev.swarmsim.simulator.docker.command.CommandRegistry;

/** Names and aliases of the image commands. */
public final class ImageCommands {
  private ImageCommands() {}

  public static void addTo(CommandRegistry registry) {
    registry.add(BuildCommand::new, "build", "image build", "builder build");
    registry.add(BuilderPruneCommand::new, "builder prune");
    registry.add(ImageHistoryCommand::new, "history", "image history");
    registry.add(ImageImportCommand::new, "import", "image import");
    registry.add(ImageInspectCommand::new, "image inspect");
    registry.add(ImagePruneCommand::new, "image prune");
    registry.add(ImageRmCommand::new, "rmi", "image rm", "image remove");
    registry.add(ImagesCommand::new, "images", "image ls", "image list");
    registry.add(LoadCommand::new, "load", "image load");
    registry.add(LoginCommand::new, "login");
    registry.add(LogoutCommand::new, "logout");
    registry.add(PullCommand::new, "pull", "image pull");
    registry.add(PushCommand::new, "push", "image push");
    registry.add(SaveCommand::new, "save", "image save");
    registry.add(SearchCommand::new, "search");
    registry.add(TagCommand::new, "tag", "image tag");
  }
}
