/**
 * Records and enums shared by all layers, in a subpackage for each subject. Identifiers and basic values are here.
 *
 * <p>All types are immutable and thread-safe. Durations and byte counts are not negative unless stated.
 */
@NullMarked
package io.drover.model;

import org.jspecify.annotations.NullMarked;
