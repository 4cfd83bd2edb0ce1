/**
 * Decides the steps of a maintenance run. Whoever leads the run asks {@link io.drover.engine.maintenance.NextStep},
 * carries the step out, and asks again with the result.
 */
@NullMarked
package io.drover.engine.maintenance;

import org.jspecify.annotations.NullMarked;
