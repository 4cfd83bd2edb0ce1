package io.drover.hyperv.moves;

import io.drover.hyperv.calls.ErrorCodes;
import io.drover.hyperv.calls.ErrorCodes.HostError;
import io.drover.hyperv.calls.HostCalls;
import io.drover.hyperv.calls.HypervProblem;
import io.drover.hyperv.calls.JobView;
import io.drover.hyperv.guests.SystemFacts;
import io.drover.hyperv.host.CompatibilityVectors;
import io.drover.hyperv.wsman.CimException;
import io.drover.hyperv.wsman.CimReference;
import io.drover.hyperv.wsman.CimResult;
import io.drover.hypervisor.Counterpart;
import io.drover.hypervisor.HypervisorException;
import io.drover.hypervisor.HypervisorException.Kind;
import io.drover.hypervisor.MoveFindings;
import io.drover.hypervisor.Reception;
import io.drover.model.Finding;
import io.drover.model.vm.ProcessorVector;
import io.drover.model.vm.StoragePlan;
import io.drover.model.vm.VmSpec;
import io.drover.platform.polling.Deadline;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Collects the hosts' objections to a move. The source host is called with the move's exact arguments
 * (CheckVirtualSystemIsMigratable) and consults the target itself. If it refuses or cannot, the target
 * host is asked through the agents whether the VM's processor is compatible. If that also fails, the VM's and the
 * target's vectors are compared here. A check that times out is terminated.
 */
final class MoveCheck {
    private static final Logger LOG = LoggerFactory.getLogger(MoveCheck.class);

    private final HostMove.Source source;
    private final VmSpec vm;
    private final Optional<Endpoint> target;
    private final String processors;
    private final List<String> networks;
    private final StoragePlan plan;
    private final Counterpart counterpart;
    private final Deadline end;

    /**
     * Creates the check for one move.
     *
     * @param target the target's response; empty if only the files move
     * @param counterpart queries the target host when this host cannot
     */
    MoveCheck(
            HostMove.Source source,
            VmSpec vm,
            Optional<Reception> target,
            StoragePlan plan,
            Counterpart counterpart,
            Deadline end) {
        this.source = source;
        this.vm = vm;
        this.target = target.map(each -> Endpoint.parse(vm.id(), each.endpoint()));
        this.processors = target.map(Reception::processors).orElse("");
        this.networks = target.map(Reception::networks).orElse(List.of());
        this.plan = plan;
        this.counterpart = counterpart;
        this.end = end;
    }

    /**
     * Returns all objections.
     *
     * @throws HypervisorException if the host cannot be queried or times out
     */
    List<Finding<String>> objections() {
        Optional<SystemFacts> now = source.host().find(vm.id());
        if (now.isEmpty()) {
            return List.of(ErrorCodes.finding(HypervProblem.NOT_FOUND, ""));
        }
        if (!now.get().hasMemory()) {
            return List.of(ErrorCodes.finding(
                    HypervProblem.INVALID_STATE, "it is " + now.get().state()));
        }
        if (now.get().isMigrating() || source.migration().isUnderWay(vm.id())) {
            return List.of(ErrorCodes.finding(HypervProblem.INVALID_STATE, "it is being moved"));
        }
        String guid = now.get().guid();
        MoveRequest request;
        try {
            request = MoveRequest.of(source.calls(), source.registration(), vm.id(), guid, target, plan);
        } catch (HypervisorException e) {
            return List.of(unfit(e));
        }
        if (isDone(request, guid)) {
            return List.of();
        }
        List<Finding<String>> said = ask(request);
        return withSwitches(withProcessors(said, guid), guid);
    }

    /** Converts a plan that does not fit the VM into an objection. Rethrows other failures. */
    private static Finding<String> unfit(HypervisorException failure) {
        if (failure.kind() != Kind.REFUSED) {
            throw failure;
        }
        return Finding.defeating(HypervProblem.STORAGE.name(), HostMove.text(failure), failure.remedy());
    }

    /** Returns whether this is a storage-only move whose files are all in place already. */
    private boolean isDone(MoveRequest request, String guid) {
        return target.isEmpty()
                && request.isDone(source.registration().disks(guid))
                && StorageMoving.isFolderRight(source.registration(), guid, plan);
    }

    private List<Finding<String>> ask(MoveRequest request) {
        CimResult result;
        try {
            result = source.calls().callOrThrow(request.call("CheckVirtualSystemIsMigratable"));
        } catch (CimException e) {
            HypervProblem problem = ErrorCodes.of(e);
            return List.of(MoveFindings.notKnown(
                    "the host rejects the check: " + e.getMessage(), e.remedy().orElse(problem.remedy())));
        }
        if (result.returnValue() == HostCalls.DONE) {
            return List.of();
        }
        if (result.returnValue() != HostCalls.JOB_STARTED) {
            return List.of(ErrorCodes.finding(
                    ErrorCodes.ofReturn(result.returnValue()), "return value " + result.returnValue()));
        }
        return result.reference("Job")
                .map(this::follow)
                .orElse(List.of(ErrorCodes.finding(
                        HypervProblem.INVALID_CALL, "the host started a job but did not return its ID")));
    }

    private List<Finding<String>> follow(CimReference job) {
        try {
            return outcome(job);
        } catch (HypervisorException e) {
            endUnneeded(job);
            throw e;
        }
    }

    private List<Finding<String>> outcome(CimReference job) {
        while (true) {
            JobView view = source.calls().poll(job);
            switch (view.stage()) {
                case GONE -> {
                    return List.of(MoveFindings.notKnown(
                            "the host no longer has the job of the compatibility check", "ask once more"));
                }
                case SUCCEEDED -> {
                    return source.calls().errors(job).stream()
                            .map(ErrorCodes::remark)
                            .distinct()
                            .toList();
                }
                case FAILED -> {
                    List<HostError> errors = source.calls().errors(job);
                    return explain(errors.isEmpty() ? view.asErrors() : errors);
                }
                case RUNNING -> source.calls().pause("the check of a move of VM '" + vm.id() + "'", end);
            }
        }
    }

    private void endUnneeded(CimReference job) {
        if (!source.calls().endJob(job, HostCalls.TERMINATE)) {
            LOG.debug("vm {}: a check that nobody waits for goes on", vm.id());
        }
    }

    private List<Finding<String>> explain(List<HostError> errors) {
        List<HostError> causes = ErrorCodes.causes(errors);
        if (causes.isEmpty()) {
            return List.of(ErrorCodes.objection(
                    ofService().orElseGet(() -> ErrorCodes.of(errors)), ErrorCodes.evidence(errors)));
        }
        return causes.stream()
                .map(List::of)
                .map(cause -> ErrorCodes.objection(ErrorCodes.of(cause), ErrorCodes.evidence(cause)))
                .distinct()
                .toList();
    }

    private Optional<HypervProblem> ofService() {
        return target.filter(each -> each.addresses().isEmpty()).isPresent()
                ? Optional.of(HypervProblem.MIGRATION_DISABLED)
                : source.migration().state().causeOfRefusal(target.isPresent());
    }

    /** The source host only compares names; a real move would connect a planned VM to a substitute switch. */
    private List<Finding<String>> withSwitches(List<Finding<String>> said, String guid) {
        Predicate<Finding<String>> isSwitch = each -> each.kind().equals(HypervProblem.INCOMPATIBLE_SWITCH.name());
        if (said.stream().noneMatch(isSwitch)) {
            return said;
        }
        Set<String> needed = source.connections().of(guid);
        if (!networks.containsAll(needed)) {
            return said;
        }
        Finding<String> mended = Finding.warning(
                HypervProblem.INCOMPATIBLE_SWITCH.name(),
                "not all of " + String.join(", ", needed)
                        + " are at the target, whose hypervisor.switches names others",
                "no action is needed if those are the right switches");
        return Stream.concat(said.stream().filter(isSwitch.negate()), Stream.of(mended))
                .toList();
    }

    private List<Finding<String>> withProcessors(List<Finding<String>> said, String guid) {
        // An incompatible processor has no code of its own either, so it may hide behind any refusal.
        boolean isCompared = said.stream()
                .noneMatch(each -> each.rulesOut()
                        || each.kind().equals(MoveFindings.NOT_KNOWN)
                        || each.kind().equals(HypervProblem.BUSY_RETRY.name()));
        boolean isNamed = said.stream().anyMatch(each -> each.kind().equals(HypervProblem.INCOMPATIBLE_CPU.name()));
        if (isCompared || isNamed || target.isEmpty()) {
            return said;
        }
        List<Finding<String>> all = new ArrayList<>(said);
        try {
            all.addAll(counterpart.compare(SystemCompatibility.read(source.calls(), HostCalls.vm(guid))));
        } catch (HypervisorException e) {
            if (!counterpart.equals(Counterpart.NONE)) {
                all.add(MoveFindings.notKnown(
                        "whether the target's processor suits the virtual machine, but for "
                                + (processors.isEmpty() ? "nothing" : "its vectors") + ": " + HostMove.text(e),
                        e.remedy()));
            }
            misfit(guid).ifPresent(all::add);
        }
        if (all.stream().anyMatch(each -> each.kind().equals(HypervProblem.INCOMPATIBLE_CPU.name()))) {
            all.removeIf(each -> each.kind().equals(HypervProblem.UNKNOWN.name()));
        }
        return List.copyOf(all);
    }

    private Optional<Finding<String>> misfit(String guid) {
        if (processors.isEmpty()) {
            return Optional.empty();
        }
        try {
            List<ProcessorVector> needed = CompatibilityVectors.read(source.calls(), HostCalls.vm(guid));
            return ProcessorVector.misfit(needed, CompatibilityVectors.parse(processors))
                    .map(each -> ErrorCodes.finding(
                            HypervProblem.INCOMPATIBLE_CPU,
                            "vector " + each.id() + " of the virtual machine is " + Long.toHexString(each.bits())
                                    + ", and the target's does not fit"));
        } catch (HypervisorException e) {
            // The vectors only supplement the objections, which already say that the check is incomplete.
            LOG.debug("vm {}: its vectors cannot be read: {}", vm.id(), e.getMessage());
            return Optional.empty();
        }
    }
}
