package io.drover.hyperv.testfailover;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.drover.hyperv.calls.ErrorCodes;
import io.drover.hyperv.calls.HostCalls;
import io.drover.hyperv.calls.HypervProblem;
import io.drover.hyperv.guests.DiskMerges;
import io.drover.hyperv.wsman.CimInstance;
import io.drover.hyperv.wsman.CimInvocation;
import io.drover.hyperv.wsman.CimReference;
import java.util.List;
import java.util.Locale;

/** The checkpoints and reference points of one scratch VM. Blocks. */
final class ScratchCheckpoints {

    private static final String POINT = "Msvm_VirtualSystemReferencePoint";
    private static final int LASTING = 2;
    private static final int OF_BACKUP = 32768;
    private static final int CHANGE_TRACKING = 1;

    private final HostCalls calls;
    private final Scratch vm;

    ScratchCheckpoints(HostCalls calls, Scratch vm) {
        this.calls = calls;
        this.vm = vm;
    }

    List<String> identifiers() {
        return all().stream().map(ScratchCheckpoints::identifier).sorted().toList();
    }

    private static String identifier(CimInstance checkpoint) {
        return checkpoint.requiredText("InstanceID").toUpperCase(Locale.ROOT);
    }

    private List<CimInstance> all() {
        return calls.checkpoints(vm.guid());
    }

    void take() {
        take(LASTING);
    }

    @CanIgnoreReturnValue
    private CimInstance take(int type) {
        List<String> before = identifiers();
        run(
                "take a checkpoint",
                call("CreateSnapshot")
                        .reference("AffectedSystem", HostCalls.vm(vm.guid()))
                        .number("SnapshotType", type));
        return all().stream()
                .filter(each -> !before.contains(identifier(each)))
                .findFirst()
                .orElseThrow(() -> ErrorCodes.exception("cannot take a checkpoint", HypervProblem.NOT_KEPT, ""));
    }

    /** The suspended merge is at the bottom. One at the top would take the disk away that the old host knows. */
    void branch() {
        CimInstance bottom = take(LASTING);
        CimInstance fork = take(LASTING);
        take(LASTING);
        apply(fork);
        take(OF_BACKUP);
        new DiskMerges(calls).suspend(vm.id(), vm.guid());
        delete(bottom);
    }

    /** A backup's checkpoint is not for applying. */
    void applyEach() {
        all().stream()
                .filter(each -> each.requiredText("VirtualSystemType").equals(HostCalls.CHECKPOINT + "Realized"))
                .forEach(this::apply);
    }

    void deleteAll() {
        all().forEach(this::delete);
    }

    private void apply(CimInstance checkpoint) {
        run("apply a checkpoint", call("ApplySnapshot").reference("Snapshot", reference(checkpoint)));
    }

    private void delete(CimInstance checkpoint) {
        run("delete a checkpoint", call("DestroySnapshot").reference("AffectedSnapshot", reference(checkpoint)));
    }

    void addReferencePoint() {
        run(
                "make a reference point",
                CimInvocation.of(HostCalls.type(POINT + "Service").singleton(), "CreateReferencePoint")
                        .reference("AffectedSystem", HostCalls.vm(vm.guid()))
                        .number("ReferencePointType", CHANGE_TRACKING));
    }

    int referencePoints() {
        return calls.list("the reference points of a VM", HostCalls.ownedBy(POINT, vm.guid()))
                .size();
    }

    private static CimReference reference(CimInstance checkpoint) {
        return checkpoint.reference(List.of("InstanceID"));
    }

    private static CimInvocation.Builder call(String method) {
        return CimInvocation.of(
                HostCalls.type("Msvm_VirtualSystemSnapshotService").singleton(), method);
    }

    private void run(String what, CimInvocation.Builder call) {
        calls.run("cannot " + what, call.build(), Patience.USUAL);
    }
}
