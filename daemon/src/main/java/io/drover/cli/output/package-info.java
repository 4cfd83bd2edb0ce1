/** Renders messages as command output: tables, trees and progress. Makes no decisions. */
@NullMarked
package io.drover.cli.output;

import org.jspecify.annotations.NullMarked;
