/**
 * Records and enums shared by all packages. This package depends on no other.
 *
 * <p>All types are immutable and thread-safe. Durations, instants and byte counts are never negative.
 */
@NullMarked
package io.drover.model;

import org.jspecify.annotations.NullMarked;
