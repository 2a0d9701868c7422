package dev.swarmsim.raft.transport;

import dev.swarmsim.raft.RealTime;
import dev.swarmsim.raft.host.LoopbackPorts;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** A transport over real sockets that records its events. */
record TlsNode(String address, Wiring wiring, NettyTransport<String> transport, Recorder recorder) {

  static TlsNode on(TcpWiring tcp) throws Exception {
    String address = LoopbackPorts.freeAddress();
    var recorder = new Recorder();
    Wiring wiring = tcp.wiring();
    var transport =
        new NettyTransport<>(
            wiring,
            new NettyTransport.Settings(
                address, "c", RealTime.LINKS, NettyTransport.Settings.DEFAULT_MAX_FRAME_BYTES),
            new TextCodec(),
            recorder,
            failure -> recorder.received("", "FAILURE " + failure));
    transport.listen().sync();
    return new TlsNode(address, wiring, transport, recorder);
  }

  String failure(TlsNode peer) throws Exception {
    return wiring
        .loop()
        .submit(() -> transport.lastError(peer.address).orElse("none"))
        .get(RealTime.TIMEOUT_SECONDS, TimeUnit.SECONDS);
  }

  /** Waits until the node has rejected a peer. */
  String rejection() throws Exception {
    for (int attempt = 0; attempt < RealTime.TIMEOUT_MILLIS / 10; attempt++) {
      Optional<String> error =
          wiring
              .loop()
              .submit(transport::lastRejection)
              .get(RealTime.TIMEOUT_SECONDS, TimeUnit.SECONDS);
      if (error.isPresent()) {
        return error.get();
      }
      TimeUnit.MILLISECONDS.sleep(10);
    }
    throw new AssertionError("no peer was rejected");
  }
}
