/**
 * Commands that report the cluster's state and history.
 *
 * <h2>Where is it decided?</h2>
 *
 * <ul>
 *   <li>What may a support bundle contain? {@link BundleFields}. Its test fails until a new key or text field is
 *       listed.
 * </ul>
 */
@NullMarked
package io.drover.cli.status;

import org.jspecify.annotations.NullMarked;
