package io.drover.engine.coordinator.requests;

import io.drover.engine.coordinator.scheduling.targets.Plan;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.NodeView;
import io.drover.engine.coordinator.view.WindowsClusters;
import io.drover.engine.windows.WindowsPicture;
import io.drover.model.Finding;
import io.drover.model.remedy.Action;
import io.drover.model.remedy.ActionKind;
import io.drover.model.remedy.ActionOption;
import io.drover.model.remedy.Remedy;
import io.drover.model.windows.PartLabels;
import io.drover.model.windows.PartState;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Tells a person who drains a host what speaks against that in its Windows failover cluster. Pure. */
final class WindowsNotices {
    private WindowsNotices() {}

    /** Refuses a drain that could cost data. A rolling update waits instead, and an evacuation never asks. */
    static Optional<Verdict> unlessSafe(ClusterView view, Request.Drain request, NodeView host, String what) {
        if (request.isForUpdate()
                || request.policy().force()
                || request.policy().leavesRoles()) {
            return Optional.empty();
        }
        return new WindowsClusters(view)
                .clearance(host).stream()
                        .flatMap(clearance -> clearance.onDrain(Finding.Effect.BLOCKS).stream())
                        .findFirst()
                        .map(concern -> Verdicts.refused(
                                what,
                                concern.text(),
                                Remedy.of("wait until the storage is whole", ActionKind.SHOW_STATUS),
                                Remedy.of("to ask Windows anyway, add", Action.repeat(ActionOption.FORCE))));
    }

    /** Adds the warnings about the whole Windows cluster to a drain's plan. */
    static Plan addedTo(Plan plan, ClusterView view, NodeView host) {
        WindowsClusters windows = new WindowsClusters(view);
        Stream<String> warnings = windows.clearance(host).stream()
                .flatMap(clearance ->
                        clearance
                                .onDrain(Finding.Effect.BLOCKS, Finding.Effect.UNCHECKED, Finding.Effect.WARNS)
                                .stream())
                .filter(concern -> !concern.subject().equalsIgnoreCase(PartLabels.node(WindowsClusters.nameOf(host))))
                .map(concern ->
                        (concern.kind().onReboot() == Finding.Effect.BLOCKS ? "do not reboot it yet: " : "warning: ")
                                + concern.text());
        Stream<String> ofStorage = windows.of(host).map(windows::picture).stream()
                .flatMap(picture -> ofSpacesDirect(picture, WindowsClusters.nameOf(host)));
        return plan.withNotes(Stream.of(plan.notes().stream(), ofStorage, warnings)
                .flatMap(Function.identity())
                .toList());
    }

    private static Stream<String> ofSpacesDirect(WindowsPicture picture, String node) {
        if (picture.has(PartState.SPACES_DIRECT_BEFORE_2022)) {
            String disks = "Get-StorageFaultDomain -Type StorageScaleUnit | Where-Object FriendlyName -eq '"
                    + node.replace("'", "''") + "' | ";
            return Stream.of(
                    "Storage Spaces Direct has one copy less from the host's shutdown until the repair after its"
                            + " return",
                    "before the shutdown: " + disks + "Enable-StorageMaintenanceMode",
                    "before the resume: " + disks + "Disable-StorageMaintenanceMode");
        }
        return picture.hasSpacesDirect()
                ? Stream.of("Storage Spaces Direct has one copy less from the drain until the repair after the resume")
                : Stream.empty();
    }
}
