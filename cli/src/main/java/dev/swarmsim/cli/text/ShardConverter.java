package dev.swarmsim.cli.text;

import dev.swarmsim.simulator.campaign.Shard;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Parses a shard such as {@code 0/4}. */
public final class ShardConverter implements ITypeConverter<Shard> {
  @Override
  public Shard convert(String text) {
    return Shard.parse(text)
        .orElseThrow(() ->
            new TypeConversionException(
                "\"" + text + "\" is not a shard; use I/N with I less than N, such as 0/4"));
  }
}
