/**
 * The one grammar for what people type: sizes, times, words and names. Files, options, settings and scenarios all use
 * it. Everything here is pure and thread-safe.
 *
 * <h2>Where is it decided?</h2>
 *
 * <ul>
 *   <li>What does a typed time mean? {@link TimeText}, which PowerShell and the web UI call through the RPC
 *       {@code ParseTime}. {@code model.update.WindowSyntax} reads maintenance windows.
 * </ul>
 */
@NullMarked
package io.drover.model.text;

import org.jspecify.annotations.NullMarked;
