package org.teavm.classlib.java.util.concurrent;

import java.util.LinkedHashSet;

/** A set for one thread. Unlike the JDK's, its iterator throws after a change of the set. */
public final class TCopyOnWriteArraySet<T> extends LinkedHashSet<T> {}
