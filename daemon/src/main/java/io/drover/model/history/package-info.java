/** What coordinators and hosts record about the VMs' past, and the outages that follow from it. */
@NullMarked
package io.drover.model.history;

import org.jspecify.annotations.NullMarked;
