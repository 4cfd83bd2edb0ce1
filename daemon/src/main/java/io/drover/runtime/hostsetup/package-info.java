/** Implements the Hyper-V host commands: contacts the hosts and converts the findings for the CLI. */
@NullMarked
package io.drover.runtime.hostsetup;

import org.jspecify.annotations.NullMarked;
