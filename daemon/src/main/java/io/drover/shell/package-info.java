/** A command's context: terminal, environment, exit codes and the syntax of command-line values. */
@NullMarked
package io.drover.shell;

import org.jspecify.annotations.NullMarked;
