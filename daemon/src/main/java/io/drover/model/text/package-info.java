/**
 * The one grammar for what people type: sizes, times, words and names. Files, options, settings and scenarios all use
 * it. Everything here is pure and thread-safe.
 */
@NullMarked
package io.drover.model.text;

import org.jspecify.annotations.NullMarked;
