/** Commands that set up and test Hyper-V hosts. */
@NullMarked
package io.drover.cli.host;

import org.jspecify.annotations.NullMarked;
