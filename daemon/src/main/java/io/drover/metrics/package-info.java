/**
 * Agent metrics, kept with Dropwizard Metrics and served in Prometheus text format. Typed methods hide the metrics
 * library from callers.
 */
@NullMarked
package io.drover.metrics;

import org.jspecify.annotations.NullMarked;
