package io.drover.model;

import java.time.Instant;

/** Compares points in time. */
public final class Instants { private Instants() {}

/** Returns the later of two instants. */
public static Instant later(Instant one, Instant other) { return one.isAfter(other) ? one : other; } }
