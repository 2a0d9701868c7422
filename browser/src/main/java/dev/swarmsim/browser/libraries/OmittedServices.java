package dev.swarmsim.browser.libraries;

import dev.swarmsim.simulator.machine.net.NettyWiresProvider;
import org.teavm.classlib.ServiceLoaderFilter;

/** Leaves out the Netty wires, so that every world runs on the direct wire. */
public final class OmittedServices implements ServiceLoaderFilter {
  @Override
  public boolean apply(String service, String provider) {
    return !provider.equals(NettyWiresProvider.class.getName());
  }
}
