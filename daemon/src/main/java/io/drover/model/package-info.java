/**
 * Records and enums shared by all packages. This package depends on no other.
 *
 * <p>All types are immutable and thread-safe. Durations and byte counts are not negative unless stated.
 */
@NullMarked
package io.drover.model;

import org.jspecify.annotations.NullMarked;
