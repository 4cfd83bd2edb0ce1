/**
 * Runs the coordinator while the node is leader. Decisions are made in {@code engine.coordinator}. This package gathers
 * the records and reports they use, stores the results, and sends the resulting requests.
 */
@NullMarked
package io.drover.node.seat;

import org.jspecify.annotations.NullMarked;
