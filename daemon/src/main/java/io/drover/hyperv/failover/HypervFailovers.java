package io.drover.hyperv.failover;

import io.drover.hyperv.calls.HostCalls;
import io.drover.hyperv.files.CopyMonitor;
import io.drover.hyperv.guests.ExpectedRegistrations;
import io.drover.hyperv.guests.Registration;
import io.drover.hyperv.guests.SystemFacts;
import io.drover.hyperv.moves.HypervMigration;
import io.drover.hyperv.wsman.CimInstance;
import io.drover.hyperv.wsman.CimInvocation;
import io.drover.hypervisor.Announcer;
import io.drover.hypervisor.HypervisorException;
import io.drover.model.VmId;
import io.drover.model.event.Grounds;
import io.drover.model.node.QuorumEra;
import io.drover.model.vm.DefinitionImport;
import io.drover.model.vm.DefinitionPath;
import io.drover.model.vm.VmSpec;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The owner's side of a failover. See {@link io.drover.hypervisor.HostManagement}. Blocks; thread-safe. */
public final class HypervFailovers {

    private static final String OF_BACKUP = HostCalls.CHECKPOINT + "Recovery";
    private static final Duration STEP = Duration.ofMinutes(2);

    private final HostCalls calls;
    private final Registration registration;
    private final ExpectedRegistrations expected;
    private final HypervMigration migration;
    private final FailoverParts parts;
    private final FailoverFiles files;
    private final LostConfigurations lost;
    private final ShareTurns turns = new ShareTurns(Duration.ofSeconds(1));
    private final CopyQueue<DefinitionImport.Result> copies;

    /** The VMs that are being tidied, or whose definitions are being moved. Either would undo the other's notes. */
    private final Set<VmId> inHand = ConcurrentHashMap.newKeySet();

    public HypervFailovers(
            HostCalls calls,
            Registration registration,
            ExpectedRegistrations expected,
            HypervMigration migration,
            FailoverParts parts) {
        this.calls = calls;
        this.copies = new CopyQueue<>(calls.timer()::nanos);
        this.registration = registration;
        this.expected = expected;
        this.migration = migration;
        this.parts = parts;
        this.files = parts.failoverFiles();
        this.lost = new LostConfigurations(parts.files());
    }

    /**
     * See {@link FailoverFiles#copyDefinition}.
     *
     * @param host this host's computer name
     */
    public DefinitionImport.Result copyDefinition(DefinitionImport request, String host) {
        VmSpec vm = request.vm();
        expected.refuseIfComing(vm.id(), () -> registration.hasPlanned(vm.id(), vm.hypervisorId()));
        TestedAbility tested = parts.tested().apply(vm);
        try {
            return turns.run(() -> copies.run(
                    vm, request.generation(), monitor -> files.copyDefinition(request, host, tested, monitor)));
        } catch (HypervisorException e) {
            throw lost.explain(vm, e);
        }
    }

    public void prepareImport(VmSpec vm) {
        expected.orElseImport(
                vm.id(),
                () -> registration.hasPlanned(vm.id(), vm.hypervisorId()),
                () -> files.prepareImport(vm, CopyMonitor.FORBID));
    }

    public DefinitionImport.Result locate(VmSpec vm) {
        return files.locate(vm);
    }

    public long noteEra(VmSpec vm, QuorumEra own) {
        return files.noteEra(vm, own);
    }

    /** Refuses a stale registration. */
    public void requireCurrent(SystemFacts here) {
        files.refuseSuperseded(here.vm(), parts.known().definitionOf(here.guid()));
    }

    public LostConfigurations lost() {
        return lost;
    }

    public void separate(VmSpec vm, long generation, String host) {
        if (parts.tested().apply(vm) == TestedAbility.FAILED) {
            throw new HypervisorException(
                    HypervisorException.Kind.REFUSED, "this host has failed its test failover", "");
        }
        alone(
                vm,
                () -> migration.moveDefinition(
                        vm, files.announceMove(vm, generation, host).folder()));
    }

    public void tidy(VmSpec vm, long generation, Announcer acts) {
        DefinitionPath current = DefinitionPath.of(vm.definition()).orElseThrow();
        alone(vm, () -> {
            if (!files.hasFailedOver(vm)) {
                return;
            }
            Optional<CimInstance> settings = registration.systemSettings(guidOf(vm));
            List<String> used = Stream.of("ConfigurationDataRoot", "SnapshotDataRoot", "GuestStateDataRoot")
                    .flatMap(root -> settings.flatMap(found -> found.text(root)).stream())
                    .toList();
            if (!used.isEmpty() && used.get(0).equalsIgnoreCase(current.folder())) {
                Predicate<String> isUsed = folder -> used.stream().anyMatch(folder::equalsIgnoreCase);
                endBackups(vm, files.tidy(vm, generation, isUsed, acts), acts);
            }
        });
    }

    /**
     * Merges the checkpoints that a backup on the former host has left. Nobody else would before the next backup, and that
     * host cannot remove its registration until then. The guest loses nothing by a merge.
     */
    private void endBackups(VmSpec vm, List<String> checkpointsAtFailover, Announcer acts) {
        if (checkpointsAtFailover.isEmpty()) {
            return;
        }
        for (CimInstance checkpoint : calls.checkpoints(guidOf(vm))) {
            if (checkpoint.requiredText("VirtualSystemType").equals(OF_BACKUP)
                    && checkpointsAtFailover.stream()
                            .anyMatch(checkpoint.text("ConfigurationID").orElse("")::equalsIgnoreCase)) {
                String name = checkpoint.text("ElementName").orElse("");
                acts.aboutTo("its checkpoint '" + name + "' is merged", Grounds.BACKUP_BROKEN_OFF);
                calls.run(
                        "cannot merge the checkpoint '" + name + "'",
                        CimInvocation.of(
                                        HostCalls.type("Msvm_VirtualSystemSnapshotService")
                                                .singleton(),
                                        "DestroySnapshot")
                                .reference("AffectedSnapshot", checkpoint.reference(List.of("InstanceID")))
                                .build(),
                        STEP);
            }
        }
    }

    private static String guidOf(VmSpec vm) {
        return vm.hypervisorId().toUpperCase(Locale.ROOT);
    }

    /** Both kinds of work are asked for again later. */
    private void alone(VmSpec vm, Runnable work) {
        if (inHand.add(vm.id())) {
            try {
                work.run();
            } finally {
                inHand.remove(vm.id());
            }
        }
    }
}
