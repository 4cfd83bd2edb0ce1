/** Certificates: who a peer is, how that is proved, and who issues and revokes the proof. */
@NullMarked
package io.drover.tls;

import org.jspecify.annotations.NullMarked;
