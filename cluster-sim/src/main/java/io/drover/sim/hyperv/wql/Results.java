package io.drover.sim.hyperv.wql;

import io.drover.sim.hyperv.repository.CimObject;
import java.util.List;

/**
 * The results of a query.
 *
 * @param objects whole objects
 * @param projection the selected properties, as spelled in the schema; empty for all
 */
public record Results(List<CimObject> objects, List<String> projection) {
    public Results {
        objects = List.copyOf(objects);
        projection = List.copyOf(projection);
    }
}
