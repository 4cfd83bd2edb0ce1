package io.drover.hyperv.management;

import static io.drover.hyperv.wsman.CimNamespace.CLUSTER;

import io.drover.hyperv.calls.HostCalls;
import io.drover.hyperv.wsman.CimInstance;
import io.drover.hyperv.wsman.CimQuery;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Reads the resource that is the witness of a Windows cluster. A query may cost the provider all resources, so a witness
 * is fetched by its name once its type is known to have no secret. Blocks; thread-safe.
 */
final class WitnessResource {
    private static final String RESOURCE = "MSCluster_Resource";

    /** Fetching a resource includes its private properties, where a cloud witness has its token. */
    private static final Set<String> WITHOUT_SECRET = Set.of("File Share Witness", "Physical Disk");

    private final HostCalls calls;
    private volatile Optional<String> fetchable = Optional.empty();

    WitnessResource(HostCalls calls) {
        this.calls = calls;
    }

    /** Returns the resource that has this name, with at least its State. */
    List<CimInstance> read(SignalQueries queries, String name) {
        Optional<String> known = fetchable.filter(name::equals);
        // After a failure, the next reading is a query again.
        fetchable = Optional.empty();
        List<CimInstance> rows = known.flatMap(_ -> calls.get(RESOURCE, ClusterCalls.reference(RESOURCE, name)))
                .map(List::of)
                .orElseGet(() ->
                        queries.some(CLUSTER, "Name,Type,State", RESOURCE + " WHERE Name = " + CimQuery.quoted(name)));
        if (rows.stream()
                .anyMatch(row -> WITHOUT_SECRET.contains(row.text("Type").orElse("")))) {
            fetchable = Optional.of(name);
        }
        return rows;
    }
}
