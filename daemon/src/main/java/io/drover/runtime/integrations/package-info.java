/**
 * Tests, stores and uses the BMCs, notification targets and domain that are cluster settings.
 *
 * <h2>Where is it decided?</h2>
 *
 * <ul>
 *   <li>May a BMC be stored in the cluster's settings? {@link IntegrationChecks}.
 *       {@link io.drover.node.seat.FencingRunner FencingRunner} decides in every round whether it may be used.
 * </ul>
 */
@NullMarked
package io.drover.runtime.integrations;

import org.jspecify.annotations.NullMarked;
