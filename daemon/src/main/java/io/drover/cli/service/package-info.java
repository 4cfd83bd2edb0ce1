/** Commands that run Drover's own processes. */
@NullMarked
package io.drover.cli.service;

import org.jspecify.annotations.NullMarked;
