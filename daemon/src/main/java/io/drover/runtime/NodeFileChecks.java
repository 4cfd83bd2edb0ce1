package io.drover.runtime;

import io.drover.coordination.RecordKey;
import io.drover.coordination.RecordStore;
import io.drover.hypervisor.FileMoveChecks;
import io.drover.hypervisor.FileMoveChecks.Part;
import io.drover.hypervisor.HostFiles;
import io.drover.hypervisor.MoveFindings;
import io.drover.model.Finding;
import io.drover.model.VmId;
import io.drover.model.vm.DiskSpec;
import io.drover.model.vm.Shares;
import io.drover.model.vm.StoragePlan;
import io.drover.model.vm.VmSpec;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** Checks a move of files against this host's folders and the other VMs. */
final class NodeFileChecks implements FileMoveChecks {
    private static final Duration READ_DEADLINE = Duration.ofSeconds(5);

    private final RecordStore records;
    private final HostFiles files;
    private final HostTargets targets;
    private final DiskUsers users;

    NodeFileChecks(RecordStore records, HostFiles files, HostTargets targets, DiskUsers users) {
        this.files = files;
        this.records = records;
        this.targets = targets;
        this.users = users;
    }

    @Override
    public List<Finding<String>> objections(VmId vm, StoragePlan plan, Part part) {
        if (plan.isEmpty()) {
            return List.of();
        }
        return recorded(vm)
                .map(spec -> objections(spec, plan, part))
                .orElse(List.of(Finding.defeating(MoveFindings.NOT_KNOWN, "its record cannot be read", "try again")));
    }

    private Optional<VmSpec> recorded(VmId vm) {
        return records.read(RecordKey.of(vm))
                .toCompletableFuture()
                .copy()
                .orTimeout(READ_DEADLINE.toMillis(), TimeUnit.MILLISECONDS)
                .exceptionally(failure -> Optional.empty())
                .join()
                .map(record -> record.value().spec());
    }

    private List<Finding<String>> objections(VmSpec vm, StoragePlan plan, Part part) {
        List<Finding<String>> objections = new ArrayList<>();
        // On another host, a disk may be copied to the path that it has, unless that is on a share.
        List<String> originals = vm.disks().stream()
                .map(DiskSpec::path)
                .filter(path ->
                        plan.changesPath(path) || (part != Part.BOTH && plan.covers(path) && !Shares.isShared(path)))
                .toList();
        List<String> touched = new ArrayList<>();
        if (part != Part.SOURCE) {
            objections.addAll(targets.objections(vm, plan));
            originals.stream().map(plan::place).forEach(touched::add);
        }
        if (part != Part.TARGET) {
            touched.addAll(originals);
        }
        objection(users.of(vm, touched)).ifPresent(objections::add);
        return objections;
    }

    /**
     * A doubt blocks only where the originals are not judged again before they are deleted, so that a host with failing
     * storage can still be emptied.
     */
    private Optional<Finding<String>> objection(DiskUsers.Use use) {
        return switch (use.isNeeded()) {
            case NO -> Optional.empty();
            case YES ->
                Optional.of(Finding.defeating(
                        MoveFindings.FILE_NEEDED, use.detail(), "take the file from that VM first, or remove that VM"));
            case UNKNOWN ->
                Optional.of(Finding.of(
                        MoveFindings.NOT_KNOWN,
                        files.deletesOriginals() ? Finding.Effect.DEFEATS : Finding.Effect.UNCHECKED,
                        "not known: whether another VM needs its files: " + use.detail(),
                        "try again"));
        };
    }
}
