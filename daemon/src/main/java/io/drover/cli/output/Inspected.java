package io.drover.cli.output;

import io.drover.model.inspection.InspectionReport;
import io.drover.proto.v1.WindowsCluster;
import java.util.Map;

/**
 * What {@code drover inspect} has found.
 *
 * @param clusters the parts of each Windows cluster that has answered, by the name of its estate
 */
public record Inspected(InspectionReport report, Map<String, WindowsCluster> clusters) {}
