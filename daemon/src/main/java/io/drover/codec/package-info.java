/**
 * The storage format: converts model records to and from the protobuf messages in {@code records.proto}.
 *
 * <p>Conversions of individual values are public because the wire protocol uses the same messages. Two versions of
 * Drover may run side by side, so updates preserve unknown fields and readers reject a newer schema.
 */
@NullMarked
package io.drover.codec;

import org.jspecify.annotations.NullMarked;
