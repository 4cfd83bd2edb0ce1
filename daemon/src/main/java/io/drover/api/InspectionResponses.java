package io.drover.api;

import io.drover.engine.coordinator.status.Inspection;
import io.drover.engine.coordinator.view.WindowsClusters;
import io.drover.proto.v1.WindowsCluster;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Puts the Windows clusters of inspections into their messages. Pure. */
public final class InspectionResponses {
    private InspectionResponses() {}

    /** Returns them by the names of their estates. */
    public static Map<String, WindowsCluster> clusters(List<Inspection> inspections) {
        Map<String, WindowsCluster> clusters = new TreeMap<>();
        for (Inspection inspection : inspections) {
            WindowsResponses.clusters(inspection.view(), new WindowsClusters(inspection.view()))
                    .forEach(cluster -> clusters.put(inspection.estateOf(cluster.getName()), cluster));
        }
        return clusters;
    }
}
