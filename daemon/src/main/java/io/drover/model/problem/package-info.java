/** Problems, obstacles and errors, with their messages. */
@NullMarked
package io.drover.model.problem;

import org.jspecify.annotations.NullMarked;
