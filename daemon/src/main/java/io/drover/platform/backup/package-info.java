/** Backups of what operators have told a cluster. */
@NullMarked
package io.drover.platform.backup;

import org.jspecify.annotations.NullMarked;
