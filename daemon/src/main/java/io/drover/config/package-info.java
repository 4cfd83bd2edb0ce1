/** An agent's configuration file: its keys, their defaults, and errors with their positions. */
@NullMarked
package io.drover.config;

import org.jspecify.annotations.NullMarked;
