package io.drover.hyperv.host;

import io.drover.hyperv.calls.HostCalls;
import io.drover.hyperv.calls.HypervProblem;
import io.drover.hyperv.wsman.CimInstance;
import io.drover.hyperv.wsman.CimQuery;
import java.util.List;
import java.util.Optional;

/** Reads the settings and activity of a host's migration service. Nothing is cached. */
public final class MigrationService {
    private final HostCalls calls;

    public MigrationService(HostCalls calls) {
        this.calls = calls;
    }

    /** Returns whether live migration is enabled. */
    public boolean isOn() {
        return isOn(settings());
    }

    private static boolean isOn(Optional<CimInstance> settings) {
        return settings.flatMap(each -> each.bool("EnableVirtualSystemMigration"))
                .orElse(false);
    }

    /** Returns the addresses for incoming migrations. */
    public List<String> addresses() {
        return addresses(service());
    }

    private static List<String> addresses(Optional<CimInstance> service) {
        return service.map(each -> each.texts("MigrationServiceListenerIPAddressList"))
                .orElse(List.of());
    }

    public State state() {
        Optional<CimInstance> settings = settings();
        Optional<CimInstance> service = service();
        return new State(
                isOn(settings),
                addresses(service),
                number(service, "ActiveVirtualSystemMigrationCount", 0),
                number(settings, "MaximumActiveVirtualSystemMigration", Long.MAX_VALUE),
                number(service, "ActiveStorageMigrationCount", 0),
                number(settings, "MaximumActiveStorageMigration", Long.MAX_VALUE));
    }

    private static long number(Optional<CimInstance> object, String name, long otherwise) {
        return object.map(each -> each.uint32(name).orElse(otherwise)).orElse(otherwise);
    }

    private Optional<CimInstance> settings() {
        return first("Msvm_VirtualSystemMigrationServiceSettingData");
    }

    private Optional<CimInstance> service() {
        return first("Msvm_VirtualSystemMigrationService");
    }

    private Optional<CimInstance> first(String type) {
        return calls.list("the migration service of the host", CimQuery.all(HostCalls.type(type))).stream()
                .findFirst();
    }

    /**
     * A snapshot of the service.
     *
     * @param isOn whether live migration is enabled
     * @param addresses the addresses for incoming migrations
     * @param active running migrations, incoming and outgoing
     * @param most the migration limit
     * @param activeStorage running storage moves
     * @param mostStorage the storage move limit
     */
    public record State(
            boolean isOn, List<String> addresses, long active, long most, long activeStorage, long mostStorage) {
        public State {
            addresses = List.copyOf(addresses);
        }

        /**
         * Returns what explains a refusal without a code: a disabled service and a reached limit have none of their own.
         *
         * @param leavesHost false for a storage move, which needs no live migration
         */
        public Optional<HypervProblem> causeOfRefusal(boolean leavesHost) {
            if (leavesHost && !isOn) {
                return Optional.of(HypervProblem.MIGRATION_DISABLED);
            }
            return active >= most || activeStorage >= mostStorage
                    ? Optional.of(HypervProblem.BUSY_RETRY)
                    : Optional.empty();
        }

        /** Returns what currently blocks an incoming migration. */
        public Optional<Obstacle> obstacle() {
            if (!isOn || addresses.isEmpty()) {
                return Optional.of(new Obstacle(HypervProblem.MIGRATION_DISABLED, ""));
            }
            return active < most
                    ? Optional.empty()
                    : Optional.of(new Obstacle(HypervProblem.BUSY_RETRY, active + " of " + most + " are active"));
        }

        /** Returns what currently blocks a storage move. */
        public Optional<Obstacle> storageObstacle() {
            return activeStorage < mostStorage
                    ? Optional.empty()
                    : Optional.of(new Obstacle(
                            HypervProblem.BUSY_RETRY,
                            activeStorage + " of " + mostStorage + " moves of files are active"));
        }
    }

    /**
     * A problem that blocks a move.
     *
     * @param evidence supporting figures; may be empty
     */
    public record Obstacle(HypervProblem problem, String evidence) {}
}
