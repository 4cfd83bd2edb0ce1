/** The {@code drover node} commands. */
@NullMarked
package io.drover.cli.node;

import org.jspecify.annotations.NullMarked;
