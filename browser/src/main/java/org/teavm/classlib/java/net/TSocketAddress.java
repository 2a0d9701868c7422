package org.teavm.classlib.java.net;

/** The superclass of simulated addresses. */
public abstract class TSocketAddress {}
