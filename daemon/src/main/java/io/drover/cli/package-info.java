/**
 * The {@code drover} command, an ordinary client of the agents. It depends only on the wire protocol, libraries and
 * {@code io.drover.platform.json}, the protocol's JSON form. It reaches the services in the same program through
 * {@link io.drover.cli.command.Services}.
 */
@NullMarked
package io.drover.cli;

import org.jspecify.annotations.NullMarked;
