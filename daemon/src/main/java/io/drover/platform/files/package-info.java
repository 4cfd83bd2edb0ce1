/** Files that several processes of a host use at the same time. */
@NullMarked
package io.drover.platform.files;

import org.jspecify.annotations.NullMarked;
