package io.drover.hyperv.guests;

import io.drover.hyperv.calls.HostCalls;
import io.drover.hyperv.calls.MoveSettings;
import io.drover.hyperv.wsman.CimException;
import io.drover.hyperv.wsman.CimInstance;
import io.drover.hyperv.wsman.CimInvocation;
import io.drover.hyperv.wsman.InstanceText;
import io.drover.hypervisor.HypervisorException;
import io.drover.model.BackOff;
import io.drover.model.VmId;
import io.drover.model.event.EventKind;
import io.drover.model.event.Reason;
import io.drover.model.event.Severity;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.Shares;
import io.drover.platform.polling.Deadline;
import io.drover.platform.polling.MonotonicClock;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reports ejected DVD images, and inserts those on a share again when they are back. An image is forgotten after an
 * hour, or with this process. Thread-safe.
 */
public final class EjectedImages {
    private static final Logger LOG = LoggerFactory.getLogger(EjectedImages.class);
    private static final String SETTINGS = "Msvm_StorageAllocationSettingData";
    private static final int LOGICAL_DISK = 31;
    private static final Duration KEPT = Duration.ofHours(1);
    private static final Duration STEP = Duration.ofMinutes(2);
    private static final BackOff RETRY = new BackOff(Duration.ofSeconds(1), Duration.ofMinutes(1));

    private final HostCalls calls;
    private final Predicate<String> findsFile;

    /** The images that wait for their next attempt. */
    private final Set<Image> waiting = ConcurrentHashMap.newKeySet();

    private volatile Consumer<Reason> listener = reason -> LOG.warn("{}", reason);

    private record Image(VmId vm, String guid, String path, String drive, Deadline kept, int attempts, Deadline due) {
        Image later(MonotonicClock timer) {
            return new Image(vm, guid, path, drive, kept, attempts + 1, timer.in(RETRY.after(attempts + 1)));
        }
    }

    EjectedImages(HostCalls calls, Predicate<String> findsFile) {
        this.calls = calls;
        this.findsFile = findsFile;
    }

    public void onChange(Consumer<Reason> listener) {
        this.listener = listener;
    }

    void add(VmId vm, String guid, CimInstance image) {
        String path = MoveSettings.file(image);
        listener.accept(Reason.of(
                Severity.WARNING,
                EventKind.VM,
                vm,
                "its DVD image " + path + " is ejected, because it cannot be opened"));
        if (Shares.isShared(path)) {
            MonotonicClock timer = calls.timer();
            waiting.add(new Image(
                    vm, guid, path, image.text("Parent").orElse(""), timer.in(KEPT), 0, timer.in(Duration.ZERO)));
        }
    }

    /** Only reports the image, because a registered VM's checkpoints cannot be changed. */
    void addOfCheckpoint(VmId vm, CimInstance image) {
        listener.accept(Reason.of(
                Severity.WARNING,
                EventKind.VM,
                vm,
                "the DVD image " + MoveSettings.file(image)
                        + " is ejected from one of its checkpoints, because it cannot be opened"));
    }

    /** Begins the attempts that are due for the running VMs among these. Does not block. */
    public void retry(List<SystemFacts> systems) {
        waiting.removeIf(image -> image.kept.isOver());
        for (Image image : List.copyOf(waiting)) {
            boolean isReady = systems.stream()
                    .anyMatch(vm -> vm.guid().equalsIgnoreCase(image.guid)
                            && vm.state() == GuestState.RUNNING
                            && !vm.isPassing()
                            && vm.busyWith().isEmpty());
            if (isReady && image.due.isOver() && waiting.remove(image)) {
                Thread.ofPlatform().name("dvd-" + image.vm).daemon().start(() -> attempt(image));
            }
        }
    }

    private void attempt(Image image) {
        try {
            if (!findsFile.test(image.path)) {
                waiting.add(image.later(calls.timer()));
            } else if (isDriveEmpty(image)) {
                insert(image);
            }
        } catch (HypervisorException | CimException e) {
            LOG.debug("{}", e.getMessage());
            waiting.add(image.later(calls.timer()));
        }
    }

    private boolean isDriveEmpty(Image image) {
        return calls.settings(SETTINGS, image.guid).stream()
                .noneMatch(other -> other.text("Parent").orElse("").equalsIgnoreCase(image.drive));
    }

    private void insert(Image image) {
        InstanceText disk = InstanceText.of(SETTINGS)
                .uint16("ResourceType", LOGICAL_DISK)
                .string("ResourceSubType", "Microsoft:Hyper-V:Virtual CD/DVD Disk")
                .string("Parent", image.drive)
                .strings("HostResource", List.of(image.path))
                .build();
        calls.run(
                "cannot insert " + image.path + " into VM '" + image.vm + "'",
                CimInvocation.of(HostCalls.management(), "AddResourceSettings")
                        .reference("AffectedConfiguration", HostCalls.settingsOf(image.guid))
                        .instances("ResourceSettings", List.of(disk))
                        .build(),
                STEP);
        listener.accept(
                Reason.of(Severity.INFO, EventKind.VM, image.vm, "its DVD image " + image.path + " is inserted again"));
    }
}
