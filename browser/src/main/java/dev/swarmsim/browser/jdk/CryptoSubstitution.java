package dev.swarmsim.browser.jdk;

import org.teavm.extension.spi.substitution.SimpleSubstitutionPolicy;
import org.teavm.extension.spi.substitution.SubstitutionSink;

/** Makes TeaVM look up {@code javax.crypto} in the same way as the packages below {@code java}. */
public final class CryptoSubstitution extends SimpleSubstitutionPolicy {
  @Override
  public void contribute(SubstitutionSink sink) {
    sink.selectClasses(inPackage("javax.crypto", true))
        .packagePrefix("org.teavm.classlib.")
        .simpleNamePrefix("T");
  }
}
