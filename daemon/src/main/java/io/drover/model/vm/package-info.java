/**
 * A VM's specification, record and state.
 *
 * <h2>Where is it decided?</h2>
 *
 * <ul>
 *   <li>Which node may run a VM, and who may write its record? {@link Phase}.
 *   <li>Does a guest work? {@link GuestWork}.
 *   <li>Is a guest one that the lease covers? {@link ProtectedGuests}.
 * </ul>
 */
@NullMarked
package io.drover.model.vm;

import org.jspecify.annotations.NullMarked;
