package dev.swarmsim.simulator.engine.catalog;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.swarmsim.simulator.engine.ImageName;
import dev.swarmsim.simulator.engine.image.Image;
import dev.swarmsim.simulator.engine.json.ImageDocuments;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PublicImageTest {
  private static Image image(String name) {
    return new PublicImage(ImageName.of(name));
  }

  @Test
  void everyWellKnownImageIsRecognizedFromItsDocument() {
    assertEquals(64, CatalogEntry.repositories().size());
    for (String name : CatalogEntry.repositories()) {
      Image image = image(name);
      Image read = ImageDocuments.read(image.document(), image.layers());
      assertEquals(image.config(), read.config(), name);
      assertEquals(image.id(), PublicImage.recognize(read).id(), name);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "alpine, 8500000",
    "python:3.9-slim, 125000000",
    "nginx:1.27.3, 192000000",
    "nginx:1.27-alpine, 63000000",
    "docker.io/library/registry:2.7, 24100000"
  })
  void tagGetsTheSizeOfTheMostSimilarVariant(String name, long bytes) {
    assertEquals(bytes, image(name).sizeBytes());
  }

  @Test
  void imagesShareTheLayerOfTheirBase() {
    assertEquals(image("alpine:3").layers().getFirst(), image("redis:alpine").layers().getFirst());
  }
}
