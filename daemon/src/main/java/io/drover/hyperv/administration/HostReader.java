package io.drover.hyperv.administration;

import io.drover.hyperv.calls.ErrorCodes;
import io.drover.hyperv.calls.HostCalls;
import io.drover.hyperv.calls.HypervProblem;
import io.drover.hyperv.calls.ReadAhead;
import io.drover.hyperv.guests.Connections;
import io.drover.hyperv.guests.Inventory;
import io.drover.hyperv.guests.SystemFacts;
import io.drover.hyperv.host.Capacity;
import io.drover.hyperv.management.ClusterSignals;
import io.drover.hyperv.management.FailoverCluster;
import io.drover.hyperv.management.HostOffers;
import io.drover.hyperv.management.Surveyor;
import io.drover.hyperv.wsman.CimException;
import io.drover.hyperv.wsman.ReadOnlySession;
import io.drover.hypervisor.HypervisorException;
import io.drover.model.VmId;
import io.drover.model.report.FailoverFacts;
import io.drover.model.report.HostAbilities;
import io.drover.model.report.HostReading;
import io.drover.model.report.HostReading.Gap;
import io.drover.model.report.HostReading.Part;
import io.drover.model.report.StorageFacts;
import io.drover.model.report.Survey;
import io.drover.model.settings.Signal;
import io.drover.model.vm.Replication;
import io.drover.model.windows.SignalHistory;
import io.drover.model.windows.SignalReading;
import io.drover.model.windows.WindowsCluster;
import io.drover.model.windows.WindowsMembership;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reads one host once, with the readers of an agent. The parts are read side by side, so a slow or failing one hides no
 * other. Blocks.
 */
public final class HostReader {
    private final HostCalls calls;
    private final Inventory inventory;
    private final FailoverCluster cluster;
    private final Queue<Gap> gaps = new ConcurrentLinkedQueue<>();

    /** What a host calls itself, with and without its domain. Windows may have shortened the second. */
    public record Names(String full, String computer) {}

    public HostReader(ReadOnlySession session) {
        calls = new HostCalls(session);
        inventory = new Inventory(calls);
        cluster = new FailoverCluster(calls);
    }

    /** Throws {@link HypervisorException} or {@link CimException} if the host does not answer. */
    public Names names() {
        return new Names(new Capacity(calls).fullName(), HostOffers.computer(calls));
    }

    /** Reads the rest, and passes on the name of each node of its Windows cluster and of each partner of a replica. */
    public HostReading read(Names names, Consumer<String> others) {
        Supplier<Capacity.Room> room = ahead(Part.MEMORY, new Capacity(calls)::room, new Capacity.Room(0, 0));
        HostChecks checks = new HostChecks(calls, gaps::add);
        PatchReader patches = new PatchReader(calls);
        Supplier<HostReading.LoggedErrors> errors = ReadAhead.of(() -> RecentErrors.of(calls));
        List<SystemFacts> guests = attempt(Part.VMS, this::guests, List.of());
        Map<String, String> byGuid = guests.stream()
                .collect(Collectors.toMap(SystemFacts::guid, vm -> vm.vm().value(), (one, other) -> one));
        Supplier<Optional<WindowsMembership>> windows = ReadAhead.of(() -> membership(guests, byGuid, others));
        Connections connections = new Connections(calls, Map.of());
        List<String> switches = attempt(Part.SWITCHES, () -> List.copyOf(connections.names()), List.of());
        Survey survey = attempt(
                Part.SETTINGS, () -> survey(guests, connections, others), new Survey(List.of(), HostAbilities.UNKNOWN));
        StorageFacts storage = checks.storage(survey.vms(), guests);
        return new HostReading(
                names.full(),
                guests.stream().map(HostChecks::report).toList(),
                room.get().memoryFree(),
                room.get().processors(),
                switches,
                survey.vms(),
                survey.abilities()
                        .withComputer(names.computer())
                        .withFailover(new FailoverFacts(Duration.ZERO, false, storage)),
                windows.get(),
                checks.findings(guests),
                patches.level(),
                errors.get(),
                gaps.stream().sorted(Comparator.comparing(Gap::part)).toList());
    }

    /** Hyper-V allows two VMs of one name, of which only one may be a role. */
    private List<SystemFacts> guests() {
        List<SystemFacts> listed = inventory.reported();
        Set<VmId> taken = new HashSet<>();
        List<SystemFacts> namesakes =
                listed.stream().filter(vm -> !taken.add(vm.vm())).toList();
        namesakes.forEach(vm -> inventory.isKnownAs(vm.guid(), vm.vm().qualifiedBy(vm.guid())));
        return namesakes.isEmpty() ? listed : inventory.reported();
    }

    private Optional<WindowsMembership> membership(
            List<SystemFacts> guests, Map<String, String> names, Consumer<String> others) {
        List<RuntimeException> failures = new ArrayList<>();
        return cluster.poll(names, failures::add)
                .map(all -> all.toReport(List.of()))
                .map(seen -> {
                    WindowsMembership membership = new WindowsMembership(seen, Optional.empty(), "");
                    if (!seen.trouble().isEmpty()) {
                        failures.stream().map(HostReader::ofCluster).forEach(gaps::add);
                        return membership;
                    }
                    seen.nodes().stream().map(WindowsCluster.Node::name).forEach(others);
                    // The slow queries come one after the other, as with an agent.
                    return membership.withSignals(Stream.of(
                                    signals(guests, Signal::isSlow),
                                    signals(guests, Signal.OWNERS::equals),
                                    signals(guests, signal -> !signal.isSlow() && signal != Signal.OWNERS))
                            .flatMap(lane -> lane.get().stream())
                            .map(reading -> SignalHistory.ifItLasted(reading, seen.nodes()))
                            .toList());
                });
    }

    private Supplier<List<SignalReading>> signals(List<SystemFacts> guests, Predicate<Signal> isWanted) {
        ClusterSignals signals = new ClusterSignals(calls, () -> guests);
        return ReadAhead.of(() ->
                Stream.of(Signal.values()).filter(isWanted).map(signals::read).toList());
    }

    private Survey survey(List<SystemFacts> guests, Connections connections, Consumer<String> others) {
        Surveyor surveyor = Surveyor.once(calls, inventory, connections, cluster);
        Survey survey = surveyor.survey(guests, false);
        surveyor.replicationFailure().ifPresent(failure -> gaps.add(gap(Part.REPLICATION, failure)));
        survey.abilities().replications().values().stream()
                .filter(copy -> !copy.isWithService())
                .map(Replication::peer)
                .filter(peer -> !peer.isEmpty())
                .forEach(others);
        return survey;
    }

    private <T> Supplier<T> ahead(Part part, Supplier<T> read, T otherwise) {
        return ReadAhead.of(() -> attempt(part, read, otherwise));
    }

    private <T> T attempt(Part part, Supplier<T> read, T otherwise) {
        try {
            return read.get();
        } catch (HypervisorException | CimException e) {
            gaps.add(gap(part, e));
            return otherwise;
        }
    }

    /** Only the provider's own failure, or its silence about an enabled service, speaks for a lost quorum. */
    private static Gap ofCluster(RuntimeException failure) {
        boolean isDown = callOf(failure)
                .map(call -> call.kind() == CimException.Kind.INTERNAL_ERROR
                        && !List.of(HypervProblem.ACCESS_DENIED, HypervProblem.TIMEOUT)
                                .contains(ErrorCodes.of(call)))
                .orElse(true);
        Gap gap = gap(Part.WINDOWS_CLUSTER, failure);
        return new Gap(
                gap.part(), gap.why(), gap.remedy().isEmpty() ? "run there: Get-ClusterNode" : gap.remedy(), isDown);
    }

    private static Optional<CimException> callOf(RuntimeException failure) {
        return (failure instanceof CimException ? failure : failure.getCause()) instanceof CimException call
                ? Optional.of(call)
                : Optional.empty();
    }

    /** Words a failure for somebody who has no agent, which the adapter's own remedies assume. */
    public static Gap gap(Part part, RuntimeException failure) {
        CimException call = callOf(failure).orElse(null);
        if (call == null) {
            return new Gap(part, String.valueOf(failure.getMessage()), "");
        }
        String why = String.valueOf((part == Part.HOST ? call : failure).getMessage());
        return ConnectionGaps.of(part, call, why).orElseGet(() -> switch (ErrorCodes.of(call)) {
            case ACCESS_DENIED, AUTH_SPN ->
                new Gap(
                        part,
                        why,
                        "use an account in its group Administrators; on the host itself, run as administrator");
            case TIMEOUT -> new Gap(part, why, "see what the host is busy with, and try again with a longer --limit");
            default -> new Gap(part, why, "");
        });
    }
}
