/** A real Samba file server for tests and benchmarks, with one SMB 3 client for each host. Needs Linux and root. */
@NullMarked
package io.drover.sim.samba;

import org.jspecify.annotations.NullMarked;
