package org.teavm.classlib.java.net;

/** Only a name, because picocli registers a converter for this class. */
public final class TNetworkInterface {}
