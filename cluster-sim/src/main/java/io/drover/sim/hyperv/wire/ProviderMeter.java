package io.drover.sim.hyperv.wire;

import io.drover.sim.hyperv.repository.CimObject;
import io.drover.sim.hyperv.repository.Ref;
import io.drover.sim.hyperv.repository.Repository;
import io.drover.sim.hyperv.schema.Schema;
import io.drover.sim.hyperv.schema.SchemaClass;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Counts the time that one host's provider of root/MSCluster is busy. Thread-safe.
 *
 * <p>The one published figure is 3.6 s for listing all classes on a node with 61 VMs (windows_exporter, issue 2270). How it
 * divides among the classes is assumed. So is that a query costs all rows of its class, whatever its condition.
 */
public final class ProviderMeter {
    private static final Duration RESOURCE = Duration.ofMillis(24);
    private static final Duration OTHER_ROW = Duration.ofMillis(8);

    private final AtomicLong busyNanos = new AtomicLong();
    private volatile boolean delaysAnswers;

    ProviderMeter() {}

    /** Returns the emulated time that all requests so far would have kept the provider busy. */
    public Duration busy() {
        return Duration.ofNanos(busyNanos.get());
    }

    /** Has each answer wait for the time that it costs. By default that time is only counted. */
    public void setDelaysAnswers(boolean isOn) {
        delaysAnswers = isOn;
    }

    /** Returns how long an answer waits, given the busy time before its request. */
    Duration delaySince(Duration before) {
        return delaysAnswers ? busy().minus(before) : Duration.ZERO;
    }

    /** Counts rows of a class. Reading one object by its key costs one row, and so does calling its method. */
    void charge(SchemaClass type, int rows) {
        if (type.namespace().equalsIgnoreCase(Schema.CLUSTER)) {
            busyNanos.addAndGet(rows * (type.name().equals("MSCluster_Resource") ? RESOURCE : OTHER_ROW).toNanos());
        }
    }

    /** Returns a view of a repository that charges for each class that is listed. */
    Repository metered(Repository repository) {
        return new Metered(repository, this);
    }

    private record Metered(Repository all, ProviderMeter meter) implements Repository {
        @Override
        public Schema schema() {
            return all.schema();
        }

        @Override
        public String hostName() {
            return all.hostName();
        }

        @Override
        public List<CimObject> objectsOf(SchemaClass type) {
            List<CimObject> objects = all.objectsOf(type);
            meter.charge(type, objects.size());
            return objects;
        }

        @Override
        public List<CimObject> candidates(SchemaClass type, Ref target) {
            meter.charge(type, 1);
            return all.candidates(type, target);
        }

        @Override
        public List<CimObject> candidates(SchemaClass type, String idPrefix) {
            return type.namespace().equalsIgnoreCase(Schema.CLUSTER) ? familyOf(type) : all.candidates(type, idPrefix);
        }
    }
}
