package io.drover.hyperv.guests;

import io.drover.hyperv.calls.ErrorCodes;
import io.drover.hyperv.calls.ErrorCodes.HostError;
import io.drover.hyperv.calls.HostCalls;
import io.drover.hyperv.calls.HostRefusal;
import io.drover.hyperv.calls.MoveSettings;
import io.drover.hyperv.wsman.CimInstance;
import io.drover.hyperv.wsman.CimInvocation;
import io.drover.hypervisor.HypervisorException;
import io.drover.model.VmId;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;

/**
 * Ejects the DVD images that keep a planned or registered VM from starting. Nothing is ejected unless the host reaches
 * all of the VM's disks, because an image also looks missing during a storage outage. Blocks; thread-safe.
 */
public final class DvdImages {
    private static final Duration STEP = Duration.ofMinutes(2);

    /** Limits the repeats if a host accepts an ejection and keeps the image. */
    private static final int REPAIRS_MAX = 4;

    private final HostCalls calls;
    private final EjectedImages ejected;
    private final Predicate<String> reachesDisk;
    private final Predicate<String> findsFile;

    /**
     * Creates an instance for one host.
     *
     * @param reachesDisk whether the host is known to reach a virtual hard disk
     * @param findsFile whether a file is known to exist
     */
    public DvdImages(HostCalls calls, Predicate<String> reachesDisk, Predicate<String> findsFile) {
        this.calls = calls;
        this.reachesDisk = reachesDisk;
        this.findsFile = findsFile;
        this.ejected = new EjectedImages(calls, findsFile);
    }

    public EjectedImages ejected() {
        return ejected;
    }

    /**
     * Runs a step of a start, and repeats it without the images that made it fail.
     *
     * @throws HypervisorException if the step fails for another reason, or an image cannot be ejected
     */
    public void ejectingMissing(VmId vm, String guid, Runnable step) {
        for (int repairs = 0; ; repairs++) {
            try {
                step.run();
                return;
            } catch (HypervisorException e) {
                if (repairs == REPAIRS_MAX || !ejectAfter(vm, guid, e)) {
                    throw e;
                }
            }
        }
    }

    /** Ejects the images that explain a failure, and returns whether there were any. */
    boolean ejectAfter(VmId vm, String guid, HypervisorException failure) {
        boolean isFileMissing = failure.kind() == HypervisorException.Kind.STORAGE_UNREACHABLE;
        List<HostError> errors = HostRefusal.errorsOf(failure);
        // Starts are repeated for as long as a disk is locked. Hyper-V takes only images with this ending.
        boolean isImageLocked = failure.kind() == HypervisorException.Kind.STORAGE_LOCKED
                && errors.stream().anyMatch(error -> error.mentions(".iso"));
        boolean mayBeImage = isFileMissing || isImageLocked || failure.kind() == HypervisorException.Kind.FAILED;
        return mayBeImage && !ErrorCodes.isUndecided(failure) && eject(vm, guid, errors, isFileMissing);
    }

    /**
     * Ejects the images whose paths the host's errors contain. Paths are the same in every language.
     *
     * @param isFileMissing whether to eject the images that cannot be found if the error names none
     */
    boolean eject(VmId vm, String guid, List<HostError> errors, boolean isFileMissing) {
        List<CimInstance> storage = calls.settings("Msvm_StorageAllocationSettingData", guid);
        List<CimInstance> images = storage.stream().filter(DvdImages::isImage).toList();

        List<CimInstance> missing =
                images.stream().filter(image -> isNamed(image, errors)).toList();
        if (missing.isEmpty() && isFileMissing) {
            missing = images.stream()
                    .filter(image -> !findsFile.test(MoveSettings.file(image)))
                    .toList();
        }
        if (missing.isEmpty() || !reachesDisks(storage)) {
            return false;
        }
        for (CimInstance image : missing) {
            remove(vm, image);
            ejected.add(vm, guid, image);
        }
        return true;
    }

    /** Ejects the images that the host's errors name from a checkpoint of a planned VM, and returns whether there were any. */
    boolean ejectFromCheckpoint(VmId vm, String checkpoint, List<HostError> errors) {
        List<CimInstance> storage = calls.settings("Msvm_StorageAllocationSettingData", checkpoint);
        List<CimInstance> named = storage.stream()
                .filter(each -> isImage(each) && isNamed(each, errors))
                .toList();
        if (named.isEmpty() || !reachesDisks(storage)) {
            return false;
        }
        for (CimInstance image : named) {
            remove(vm, image);
            ejected.addOfCheckpoint(vm, image);
        }
        return true;
    }

    private boolean reachesDisks(List<CimInstance> storage) {
        return MoveSettings.disks(storage).stream().map(MoveSettings::file).allMatch(reachesDisk);
    }

    private void remove(VmId vm, CimInstance image) {
        calls.run(
                "cannot eject " + MoveSettings.file(image) + " from VM '" + vm + "'",
                CimInvocation.of(HostCalls.management(), "RemoveResourceSettings")
                        .references("ResourceSettings", List.of(image.reference(List.of("InstanceID"))))
                        .build(),
                STEP);
    }

    private static boolean isNamed(CimInstance image, List<HostError> errors) {
        return errors.stream().anyMatch(error -> error.mentions(MoveSettings.file(image)));
    }

    static boolean isImage(CimInstance storage) {
        return storage.text("ResourceSubType").orElse("").endsWith("Virtual CD/DVD Disk")
                && !MoveSettings.file(storage).isEmpty();
    }
}
