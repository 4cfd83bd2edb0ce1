/**
 * The benchmarks. They measure Drover as an operator runs it, by starting {@code drover} processes and querying them
 * over gRPC. Their other system access (process memory, QEMU) works only on Linux.
 */
@NullMarked
package io.drover.sim.bench;

import org.jspecify.annotations.NullMarked;
