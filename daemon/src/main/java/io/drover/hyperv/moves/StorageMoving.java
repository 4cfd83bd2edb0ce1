package io.drover.hyperv.moves;

import io.drover.hyperv.calls.MoveSettings;
import io.drover.hyperv.guests.Registration;
import io.drover.hyperv.guests.SystemFacts;
import io.drover.hyperv.wsman.CimInstance;
import io.drover.hypervisor.HypervisorException.Kind;
import io.drover.hypervisor.StorageListener;
import io.drover.model.VmId;
import io.drover.model.operation.MoveProgress;
import io.drover.model.vm.StoragePlan;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** A storage-only move. The final location of the files determines the outcome. */
final class StorageMoving extends HostMove {
    private final StoragePlan plan;
    private final StorageListener listener;
    private final List<String> filesBefore;

    StorageMoving(
            Source source, VmId vm, SystemFacts before, StoragePlan plan, Duration timeout, StorageListener listener) {
        super(source, vm, before, timeout);
        this.plan = plan;
        this.listener = listener;
        this.filesBefore = files();
    }

    @Override
    boolean isOurs(CimInstance job) {
        return job.uint16("JobType").orElse(HypervMigration.MOVE_OF_FILES) == HypervMigration.MOVE_OF_FILES;
    }

    @Override
    MoveRequest request() {
        return MoveRequest.of(source.calls(), source.registration(), vm, before.guid(), Optional.empty(), plan);
    }

    @Override
    boolean isDone(MoveRequest request) {
        return request.isDone(source.registration().disks(before.guid())) && isFolderRight();
    }

    private boolean isFolderRight() {
        return isFolderRight(source.registration(), before.guid(), plan);
    }

    /** Returns whether a VM's configuration is where the plan puts it. */
    static boolean isFolderRight(Registration registration, String guid, StoragePlan plan) {
        Optional<CimInstance> settings = registration.systemSettings(guid);
        return plan.folder().isEmpty()
                || settings.flatMap(each -> each.text("ConfigurationDataRoot"))
                        .filter(plan.folder()::equalsIgnoreCase)
                        .isPresent();
    }

    @Override
    void tell(MoveProgress progress) {
        listener.progress(progress);
    }

    @Override
    Runnable succeeded() {
        return areFilesMoved() == Moved.ALL
                ? listener::moved
                : unclear("the host reports a successful move, but some files are not at their destination");
    }

    @Override
    Runnable judge(Kind kind, String reason, String remedy) {
        boolean isGoingOn = !source.migration().jobs(before.guid()).isEmpty();
        Moved moved = isGoingOn ? Moved.SOME : areFilesMoved();
        if (moved == Moved.ALL) {
            return listener::moved;
        }
        if (isGoingOn || moved == Moved.SOME) {
            return unclear(reason + (isGoingOn ? "; its host is still moving them" : "; some of its files have moved"));
        }
        if (isCancelled()) {
            return () -> listener.stayed(true, "cancelled", "");
        }
        if (kind == Kind.NO_SLOT) {
            return () -> listener.foundNoSlot(reason, remedy);
        }
        String text = tooSlow().orElse(reason);
        return () -> listener.stayed(false, text, remedy);
    }

    private enum Moved {
        NONE,
        SOME,
        ALL
    }

    private Moved areFilesMoved() {
        List<String> now = files();
        // A disk that the plan maps to its current path has arrived; a plan never moves a disk off its destination.
        boolean isArrived =
                now.stream().allMatch(file -> plan.place(file).equalsIgnoreCase(file) || isNamedPlace(file));
        boolean isAllNamed =
                plan.disks().values().stream().allMatch(place -> now.stream().anyMatch(place::equalsIgnoreCase));
        if (isArrived && isAllNamed && isFolderRight()) {
            return Moved.ALL;
        }
        return now.equals(filesBefore) ? Moved.NONE : Moved.SOME;
    }

    private List<String> files() {
        return source.registration().disks(before.guid()).stream()
                .map(MoveSettings::file)
                .sorted()
                .toList();
    }

    /** A disk's name at its destination may differ from the name the plan identifies it by. */
    private boolean isNamedPlace(String file) {
        return plan.disks().values().stream().anyMatch(file::equalsIgnoreCase);
    }

    @Override
    Runnable unclear(String reason) {
        return () -> listener.unclear(reason);
    }
}
