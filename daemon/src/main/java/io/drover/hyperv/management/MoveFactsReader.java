package io.drover.hyperv.management;

import io.drover.config.MigrationNetwork;
import io.drover.config.MigrationSettings;
import io.drover.hyperv.calls.HostCalls;
import io.drover.hyperv.guests.AllSettings;
import io.drover.hyperv.guests.SystemFacts;
import io.drover.hyperv.host.CompatibilityVectors;
import io.drover.hyperv.host.MigrationService;
import io.drover.hyperv.host.MigrationServiceSettings;
import io.drover.hyperv.host.SwitchLinks;
import io.drover.hyperv.wsman.CimException;
import io.drover.hypervisor.HypervisorException;
import io.drover.model.report.HostedVm;
import io.drover.model.report.MoveFacts;
import io.drover.model.vm.ProcessorVector;
import io.drover.model.vm.Shares;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads the {@link MoveFacts} of a host and its VMs. A part that fails stays unread, and hides no other. Thread-safe. */
final class MoveFactsReader {

    private static final Logger LOG = LoggerFactory.getLogger(MoveFactsReader.class);
    private static final String ANY_NETWORK = "/0";

    private final HostCalls calls;
    private final Lookups<List<ProcessorVector>> processors;

    /** The uptime of each running guest at the last survey, by GUID. */
    private Map<String, Long> uptimes = Map.of();

    /** Takes the most VMs that one survey asks for their processor's features. */
    MoveFactsReader(HostCalls calls, int atATime) {
        this.calls = calls;
        this.processors =
                new Lookups<>(guid -> CompatibilityVectors.read(calls, HostCalls.vm(guid)), atATime, calls.timer());
    }

    /** Reads the facts of the host itself, apart from its version of Windows. */
    MoveFacts ofHost() {
        return new MoveFacts(
                "",
                attempt(() -> CompatibilityVectors.ofHost(calls)).orElse(List.of()),
                attempt(() -> SwitchLinks.lost(calls)),
                attempt(this::migration),
                Map.of());
    }

    private MoveFacts.Migration migration() {
        MigrationSettings settings = new MigrationServiceSettings(calls).read();
        MoveFacts.Login login = switch (settings.authentication()) {
            case KERBEROS -> MoveFacts.Login.KERBEROS;
            case CREDSSP -> MoveFacts.Login.CREDSSP;
        };
        Set<String> subnets =
                settings.networks().stream().map(MigrationNetwork::subnet).collect(Collectors.toSet());
        return new MoveFacts.Migration(
                settings.isEnabled(),
                settings.isInWorkgroup() ? MoveFacts.Login.WORKGROUP : login,
                !new MigrationService(calls).addresses().isEmpty(),
                subnets.stream().anyMatch(subnet -> subnet.endsWith(ANY_NETWORK)) ? Set.of() : subnets);
    }

    /** Reads the processor's features of the guests that have started since the last survey. A start fixes them. */
    synchronized void catchUp(List<SystemFacts> systems) {
        Map<String, Long> before = uptimes;
        Map<String, Long> now = new HashMap<>();
        systems.stream()
                .filter(SystemFacts::hasMemory)
                .forEach(system -> now.put(system.guid(), system.uptime().orElse(0)));
        processors.forget(guid -> now.getOrDefault(guid, -1L) < before.getOrDefault(guid, 0L));
        uptimes = now;
        now.keySet().forEach(processors::want);
        processors.catchUp();
    }

    /** Returns whether guests are left for the next survey. */
    boolean isBehind() {
        return processors.isBehind();
    }

    /**
     * Returns the facts of one VM whose configuration has been read.
     *
     * @param disks the paths of its disks, or of their bases where those are known
     */
    MoveFacts.Vm ofVm(HostedVm vm, Stream<String> disks, AllSettings settings) {
        String guid = vm.hypervisorId();
        return new MoveFacts.Vm(
                vm.cpus(),
                vm.networks(),
                vm.traits(),
                Stream.concat(disks, Stream.of(vm.definition()))
                        .map(path -> Shares.of(path).orElse(path))
                        .distinct()
                        .toList(),
                settings.images(guid).stream()
                        .filter(path -> !Shares.isShared(path))
                        .toList(),
                settings.passThroughDisks(guid),
                processors.known(guid).orElse(List.of()));
    }

    private static <T> Optional<T> attempt(Supplier<T> read) {
        try {
            return Optional.of(read.get());
        } catch (HypervisorException | CimException e) {
            LOG.debug("whether VMs can move is not checked: {}", e.getMessage());
            return Optional.empty();
        }
    }
}
