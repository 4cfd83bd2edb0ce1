package io.drover.engine.coordinator.requests;

import io.drover.engine.coordinator.round.Proposal;
import io.drover.engine.coordinator.round.Round;
import io.drover.engine.coordinator.scheduling.targets.StartOrder;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.model.VmId;
import io.drover.model.vm.VmRecord;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Orders and previews the parts of one wish about several VMs. Each part is a request about one VM. Pure. */
public final class SeveralVms {
    private SeveralVms() {}

    /**
     * Returns the parts in waves, of which each waits until the operations of the one before have ended. Starts come in
     * the start order, and shutdowns in the reverse. All other parts keep their order.
     */
    public static List<List<Request>> inWaves(ClusterView view, List<Request> parts) {
        Map<VmId, Request> byVm = new LinkedHashMap<>();
        List<Request> others = new ArrayList<>();
        for (Request part : parts) {
            Optional<VmId> vm =
                    orderedVm(part).map(name -> References.vm(view, name)).filter(view.vms()::containsKey);
            if (vm.isEmpty() || byVm.putIfAbsent(vm.get(), part) != null) {
                others.add(part);
            }
        }
        List<VmRecord> inStartOrder = StartOrder.sorted(
                byVm.keySet().stream().flatMap(vm -> view.vm(vm).stream()).toList());
        Map<VmId, Integer> waveOf = new HashMap<>();
        for (VmRecord vm : inStartOrder.reversed()) {
            int own = waveOf.computeIfAbsent(vm.id(), _ -> 0);
            if (byVm.get(vm.id()) instanceof Request.StopVm) {
                StartOrder.dependencies(view, vm.spec()).forEach(earlier -> waveOf.merge(earlier, own + 1, Math::max));
            }
        }
        SortedMap<Integer, List<Request>> waves = new TreeMap<>();
        inStartOrder.forEach(vm -> waves.computeIfAbsent(waveOf.get(vm.id()), _ -> new ArrayList<>())
                .add(byVm.get(vm.id())));
        waves.computeIfAbsent(0, _ -> new ArrayList<>()).addAll(others);
        return List.copyOf(waves.values());
    }

    private static Optional<VmId> orderedVm(Request part) {
        return switch (part) {
            case Request.StartVm start -> Optional.of(start.vm());
            case Request.RestartVm restart -> Optional.of(restart.vm());
            case Request.StopVm stop when !stop.turnOff() -> Optional.of(stop.vm());
            default -> Optional.empty();
        };
    }

    /** Previews each part as if those before it had been carried out. */
    public static List<Verdict> preview(ClusterView view, List<Request> parts) {
        List<Verdict> verdicts = new ArrayList<>();
        ClusterView soFar = view;
        for (Request typed : parts) {
            Request part = References.resolve(soFar, typed);
            ClusterView prepared = AwaitedReports.asIfListed(soFar, part);
            Verdict verdict = Intake.decide(prepared, part);
            verdicts.add(new Offers(soFar).of(Previews.of(prepared, part, verdict)));
            if (verdict instanceof Verdict.Accepted accepted) {
                soFar = accepted.proposal().appliedTo(soFar);
            }
        }
        return verdicts;
    }

    /**
     * Returns what to store before these parts are decided, so that they need not all write the same record: the note
     * that their hosts may run the VMs that are to be removed. The note is harmless if a removal is then refused.
     */
    public static Optional<Proposal> preparation(ClusterView view, List<Request> parts) {
        Round round = new Round(view);
        for (Request part : parts) {
            if (part instanceof Request.RemoveVm remove) {
                view.vm(remove.vm())
                        .filter(vm -> !vm.spec().isRole())
                        .flatMap(vm -> VmRequests.ownerToNote(view, vm))
                        .flatMap(round::node)
                        .ifPresent(owner ->
                                round.put(owner.withUnmanaged(owner.unmanaged().with(remove.vm()))));
            }
        }
        return Optional.of(round.together(Optional.empty()))
                .filter(notes -> !notes.puts().isEmpty());
    }

    /** Returns whether a start has to wait for the start of a VM that comes before it, which is not decided yet. */
    public static boolean follows(ClusterView view, Request part, Collection<Request> undecided) {
        return part instanceof Request.StartVm start
                && view.vm(start.vm())
                        .filter(vm -> undecided.stream()
                                .anyMatch(other -> other instanceof Request.StartVm earlier
                                        && vm.spec().startAfter().contains(earlier.vm())))
                        .isPresent();
    }

    /** Returns whether a proposal changes a record that other VMs' requests rely on, so that they must wait until it is stored. */
    public static boolean affectsOthers(Proposal proposal) {
        return proposal.puts().stream()
                .anyMatch(put -> put instanceof Proposal.Put.Node || put instanceof Proposal.Put.Settings);
    }
}
