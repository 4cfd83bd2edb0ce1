/** What the coordinator knows: records, reports, fencing evidence, and the states that follow from them. */
@NullMarked
package io.drover.engine.coordinator.view;

import org.jspecify.annotations.NullMarked;
