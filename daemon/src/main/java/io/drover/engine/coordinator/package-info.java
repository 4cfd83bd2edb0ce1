/** The leader's decisions: node states, operations, evacuations and starts. Pure. */
@NullMarked
package io.drover.engine.coordinator;

import org.jspecify.annotations.NullMarked;
