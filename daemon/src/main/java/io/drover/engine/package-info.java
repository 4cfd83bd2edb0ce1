/** All decision logic. It is pure and deterministic, with no clocks, threads, sockets or libraries. */
@NullMarked
package io.drover.engine;

import org.jspecify.annotations.NullMarked;
