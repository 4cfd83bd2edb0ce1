/** What agents report to the coordinator. Reports are never stored. */
@NullMarked
package io.drover.model.report;

import org.jspecify.annotations.NullMarked;
