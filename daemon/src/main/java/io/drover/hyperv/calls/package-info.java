/** Calls a Hyper-V host, follows its jobs, and turns its error codes into problems with a remedy. */
@NullMarked
package io.drover.hyperv.calls;

import org.jspecify.annotations.NullMarked;
