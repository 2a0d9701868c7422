package dev.swarmsim.scheduler.allocator;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.OptionalLong;
import java.util.regex.Pattern;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.constraints.LongRange;

class Ipv4Properties {
  private static final String PART = "(?:0|[1-9][0-9]?|1[0-9]{2}|2[0-4][0-9]|25[0-5])";
  private static final Pattern ADDRESS = Pattern.compile(PART + "(?:\\." + PART + "){3}");

  @Property(seed = "20260102")
  void addressesRoundTrip(@ForAll @LongRange(min = 0, max = 0xFFFF_FFFFL) long address) {
    assertEquals(OptionalLong.of(address), Ipv4.parse(Ipv4.format(address)));
  }

  @Property(tries = 5_000, seed = "20260103")
  void onlyFourNumbersWithoutLeadingZerosAreAnAddress(@ForAll("almostAddresses") String text) {
    assertEquals(ADDRESS.matcher(text).matches(), Ipv4.parse(text).isPresent(), text);
  }

  @Provide
  Arbitrary<String> almostAddresses() {
    Arbitrary<String> part =
        Arbitraries.of(
            "0", "00", "01", "1", "10", "99", "255", "256", "300", "", "-1", "a", "2555");
    return part.list().ofMinSize(1).ofMaxSize(5).map(parts -> String.join(".", parts));
  }
}
