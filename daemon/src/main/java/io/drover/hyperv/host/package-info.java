/** Reads the host itself: its resources, its health and its migration service, which it also configures. */
@NullMarked
package io.drover.hyperv.host;

import org.jspecify.annotations.NullMarked;
