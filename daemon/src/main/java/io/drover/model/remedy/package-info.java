/**
 * What an operator can do about a problem, an obstacle or a refusal. A {@link Remedy} has sentences and typed {@link
 * Action}s, and no commands: the command line, the web UI and PowerShell each word an action in their own way.
 */
@NullMarked
package io.drover.model.remedy;

import org.jspecify.annotations.NullMarked;
