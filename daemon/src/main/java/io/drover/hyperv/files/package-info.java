/**
 * The files of VMs' definitions on a share: copying them, and retiring the old ones. Makes no calls to a host.
 *
 * <h2>Where is it decided?</h2>
 *
 * <ul>
 *   <li>Which VM configuration counts after a restore or a rollback? {@link DefinitionChain}.
 * </ul>
 */
@NullMarked
package io.drover.hyperv.files;

import org.jspecify.annotations.NullMarked;
