package io.drover.engine.coordinator.requests;

import io.drover.engine.coordinator.round.Proposal;
import io.drover.engine.coordinator.round.Round;
import io.drover.engine.coordinator.scheduling.targets.Plan;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.event.EventKind;
import io.drover.model.event.Reason;
import io.drover.model.event.Severity;
import io.drover.model.problem.ErrorKind;
import io.drover.model.problem.RequestError;
import io.drover.model.remedy.ActionKind;
import io.drover.model.remedy.Remedy;
import io.drover.model.settings.SettingDefinition;
import io.drover.model.text.NearMiss;
import io.drover.model.text.SizeText;
import io.drover.model.vm.Phase;
import io.drover.model.vm.VmRecord;
import io.drover.model.vm.VmSpec;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Decides a request to change the {@linkplain VmSpec#SETTINGS settings} of a VM. */
final class VmSettings {
    private VmSettings() {}

    static Verdict set(ClusterView view, Request.SetVm request) {
        Optional<VmRecord> found = view.vm(request.vm());
        if (found.isEmpty()) {
            return Verdicts.unknownVm(view, request.vm());
        }
        VmRecord vm = found.get();
        VmSpec next;
        try {
            next = ProtectionLevels.changed(resolved(view, VmSpec.SETTINGS.parse(request.values()), vm.spec()));
        } catch (IllegalArgumentException e) {
            return new Verdict.Refused(RequestError.of(
                    ErrorKind.USAGE,
                    "VM '" + vm.id() + "' is not changed",
                    String.valueOf(e.getMessage()),
                    Remedy.of(ActionKind.LIST_VM_SETTINGS)));
        }
        Optional<Verdict> refusal = Resizing.refusal(view, vm, next)
                .or(() -> ProtectionLevels.refusal(view, vm, next))
                .or(() -> vm.spec().prepareReplica()
                        ? Optional.empty()
                        : ReplicaRequests.unlessPreparable(view, "VM '" + vm.id() + "' is not changed", next))
                .or(() -> Verdicts.unlessOrderly(view, "VM '" + vm.id() + "' is not changed", next));
        if (refusal.isPresent()) {
            return refusal.get();
        }
        if (next.equals(vm.spec())) {
            return new Verdict.Accepted(
                    new Proposal(Optional.empty(), List.of(), List.of()), Optional.empty(), Plan.EMPTY);
        }
        String text = request.values().entrySet().stream()
                        .map(change -> shown(next, change.getKey(), change.getValue())
                                + dropped(vm.spec(), next, change.getKey()))
                        .sorted()
                        .collect(Collectors.joining(", ", "has new settings: ", ""))
                + (Resizing.isResized(vm.spec(), next) ? Resizing.effect(vm) : "")
                + Verdicts.because(request.context());
        VmRecord changed = vm.withSpec(
                Resizing.isResized(vm.spec(), next)
                        ? next.withResizePending(vm.phase() instanceof Phase.Stopped)
                        : next);
        Round round = new Round(view);
        round.put(
                changed,
                Reason.of(Severity.INFO, EventKind.VM_SETTINGS_CHANGED, vm.id(), text)
                        .by(request.context().actor()));
        References.ownerWarnings(view, next).forEach(warning -> round.put(changed, warning));
        return new Verdict.Accepted(round.together(Optional.empty()), Optional.empty(), Plan.EMPTY);
    }

    /** Applies the values, with the names of nodes and VMs spelled as the cluster knows them. */
    private static VmSpec resolved(ClusterView view, Map<String, Object> values, VmSpec spec) {
        values.replaceAll((name, value) -> {
            if (!(value instanceof List<?> names)) {
                return value;
            }
            return VmSpec.SETTINGS.named(name).type() == NodeId.class
                    ? References.owners(
                            view, names.stream().map(NodeId.class::cast).toList())
                    : existing(view, name, names.stream().map(VmId.class::cast).toList());
        });
        return VmSpec.SETTINGS.with(
                values.containsKey("care") ? spec.withProtectionLevelProvisional(false) : spec, values);
    }

    private static List<VmId> existing(ClusterView view, String setting, List<VmId> typed) {
        List<VmId> vms = References.vms(view, typed);
        for (VmId vm : vms) {
            if (!view.vms().containsKey(vm)) {
                throw new IllegalArgumentException(setting + ": there is no VM '" + vm + "'"
                        + NearMiss.hint(vm.value(), References.vmNames(view)));
            }
        }
        return vms.stream().distinct().toList();
    }

    /** Returns a change as it was understood, where that can differ from what was typed. */
    private static String shown(VmSpec spec, String written, String text) {
        SettingDefinition setting = VmSpec.SETTINGS.named(written);
        String value = VmSpec.SETTINGS.values(spec).get(setting.name()) instanceof List<?> names
                ? setting.format(names)
                : text.strip();
        Optional<String> warning =
                setting.type() == long.class ? SizeText.warning(value, SizeText.Gb.BINARY) : Optional.empty();
        return setting.name() + "=" + value
                + warning.map(doubt -> " (" + doubt + ")").orElse("");
    }

    /** A list is replaced as a whole, which is easily taken for adding to it. */
    private static String dropped(VmSpec before, VmSpec after, String written) {
        SettingDefinition setting = VmSpec.SETTINGS.named(written);
        if (VmSpec.SETTINGS.values(before).get(setting.name()) instanceof List<?> former
                && VmSpec.SETTINGS.values(after).get(setting.name()) instanceof List<?> kept
                && !kept.containsAll(former)) {
            return " (in place of " + setting.format(former) + ")";
        }
        return "";
    }
}
