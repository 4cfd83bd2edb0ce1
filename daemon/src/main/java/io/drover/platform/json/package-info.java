/** The JSON form of wire messages, shared by the CLI and the HTTP pages. */
@NullMarked
package io.drover.platform.json;

import org.jspecify.annotations.NullMarked;
