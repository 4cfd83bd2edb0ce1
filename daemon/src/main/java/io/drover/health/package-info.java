/** The node's health probes: runs their checks on schedule, isolates hung ones, and reports verdicts. */
@NullMarked
package io.drover.health;

import org.jspecify.annotations.NullMarked;
