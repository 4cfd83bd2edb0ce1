/** Sets up, examines and tests a host for the administrator's commands, which need no cluster. */
@NullMarked
package io.drover.hyperv.administration;

import org.jspecify.annotations.NullMarked;
