package org.teavm.classlib.java.util.concurrent;

import java.util.ArrayDeque;

/** A queue for one thread. Unlike the JDK's, its iterator throws after a change of the queue. */
public final class TConcurrentLinkedQueue<T> extends ArrayDeque<T> {}
