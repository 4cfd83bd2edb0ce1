/**
 * The JSON form of wire messages, shared by the CLI and the HTTP pages. Depends only on {@code proto} and Jackson, so
 * that the {@code cli} package may use it.
 */
@NullMarked
package io.drover.api.json;

import org.jspecify.annotations.NullMarked;
