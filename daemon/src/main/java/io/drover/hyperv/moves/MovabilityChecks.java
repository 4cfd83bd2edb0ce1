package io.drover.hyperv.moves;

import io.drover.hyperv.calls.ErrorCodes;
import io.drover.hyperv.calls.HostCalls;
import io.drover.hyperv.calls.HostVerdict;
import io.drover.hyperv.calls.HypervProblem;
import io.drover.hyperv.guests.Connections;
import io.drover.hyperv.guests.Inventory;
import io.drover.hyperv.guests.SystemFacts;
import io.drover.hyperv.setup.HostView;
import io.drover.hyperv.setup.Movability;
import io.drover.hyperv.setup.Movability.Outcome;
import io.drover.hyperv.setup.MoveTarget;
import io.drover.hypervisor.HypervisorException;
import io.drover.model.vm.GuestState;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Runs the pre-move check to test whether a host's VMs could move to another host. The check connects to the target
 * with the credentials a move would use. Nothing is moved.
 */
public final class MovabilityChecks {
    /** The most VMs to try if each has its own obstacle. A check takes seconds. */
    private static final int VMS_MAX = 4;

    private static final Duration STEP = Duration.ofMinutes(2);

    /** Problems that may be specific to one VM. */
    private static final Set<HypervProblem> OF_ONE_VM = EnumSet.of(
            HypervProblem.ATTACHMENT,
            HypervProblem.STORAGE,
            HypervProblem.STORAGE_LOCKED,
            HypervProblem.STORAGE_FULL,
            HypervProblem.STORAGE_SLOW,
            HypervProblem.SHARE_UNREACHABLE,
            HypervProblem.SAVED_STATE,
            HypervProblem.INVALID_STATE,
            HypervProblem.ALREADY_THERE,
            HypervProblem.UNSUPPORTED,
            HypervProblem.INCOMPATIBLE_SWITCH,
            HypervProblem.INCOMPATIBLE_VERSION,
            HypervProblem.UNKNOWN);

    /** Hosts do not report whether delegation is set. Only Active Directory knows, and agents may not query it. */
    private static final String TICKETS =
            "; where that is so already, tickets are renewed within 15 minutes, or at the source by: klist purge -li"
                    + " 0x3e7";

    private final HostCalls calls;
    private final Inventory inventory;
    private final HostView source;
    private final MoveTarget target;

    public MovabilityChecks(HostCalls calls, Inventory inventory, HostView source, MoveTarget target) {
        this.calls = calls;
        this.inventory = inventory;
        this.source = source;
        this.target = target;
    }

    /**
     * Tries VMs until one could move or the obstacle is not specific to the VM. The last result describes the pair of
     * hosts; earlier ones describe individual VMs. If every VM has its own obstacle, the first VM's result counts.
     *
     * @throws HypervisorException if the source cannot be queried
     */
    public List<Movability> run() {
        List<SystemFacts> all = inventory.systems();
        List<SystemFacts> candidates = all.stream()
                .filter(each -> each.hasMemory() || each.state() == GuestState.OFF)
                .sorted(Comparator.comparing(SystemFacts::isStorageLost)
                        .thenComparing(each -> !each.hasMemory())
                        .thenComparingLong(SystemFacts::memory)
                        .thenComparing(SystemFacts::name))
                .limit(VMS_MAX)
                .toList();
        if (candidates.isEmpty()) {
            String why = all.isEmpty()
                    ? "the source has no VM"
                    : "no VM of the source is running, paused or off (it has " + all.size() + ")";
            return List.of(trial(Outcome.NOT_TRIED, "", why, ""));
        }
        List<Movability> own = new ArrayList<>();
        for (SystemFacts each : candidates) {
            Movability trial = trial(each);
            if (trial.outcome() != Outcome.OWN_OBSTACLE) {
                own.add(trial);
                return Collections.unmodifiableList(own);
            }
            own.add(trial);
        }
        Movability first = own.remove(0);
        own.add(trial(Outcome.IMPOSSIBLE, first.vm(), first.text(), first.remedy()));
        return Collections.unmodifiableList(own);
    }

    private Movability trial(SystemFacts vm) {
        MoveRequest request =
                MoveRequest.plain(calls, vm.guid(), Optional.of(new Endpoint(target.fullName(), List.of())));
        HostVerdict verdict = HostVerdict.of(
                calls,
                "VM '" + vm.name() + "' could not move to " + target.fullName(),
                request.call("CheckVirtualSystemIsMigratable"),
                STEP);
        if (verdict.failure().isEmpty() || isSwitchAlone(verdict, vm)) {
            return trial(Outcome.POSSIBLE, vm.name(), "", "");
        }
        HypervisorException failure = verdict.failure().get();
        boolean isOwn = verdict.problem().filter(OF_ONE_VM::contains).isPresent();
        boolean isDelegation =
                verdict.problem().filter(HypervProblem.AUTH_DELEGATION::equals).isPresent();
        return trial(
                isOwn ? Outcome.OWN_OBSTACLE : Outcome.IMPOSSIBLE,
                vm.name(),
                String.valueOf(failure.getMessage()),
                isDelegation ? failure.remedy() + TICKETS : failure.remedy());
    }

    /** The agents connect such a VM to the switch named in the target's {@code hypervisor.switches}. */
    private boolean isSwitchAlone(HostVerdict verdict, SystemFacts vm) {
        List<ErrorCodes.HostError> causes = ErrorCodes.causes(verdict.errors());
        return !causes.isEmpty()
                && causes.stream().allMatch(each -> ErrorCodes.of(List.of(each)) == HypervProblem.INCOMPATIBLE_SWITCH)
                && target.switches().containsAll(new Connections(calls, Map.of()).of(vm.guid()));
    }

    private Movability trial(Outcome outcome, String vm, String text, String remedy) {
        return new Movability(source.fullName(), target.fullName(), outcome, vm, text, remedy);
    }
}
