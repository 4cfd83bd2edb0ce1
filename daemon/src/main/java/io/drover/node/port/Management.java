package io.drover.node.port;

import io.drover.hypervisor.Announcer;
import io.drover.hypervisor.RemovalUrgency;
import io.drover.model.VmId;
import io.drover.model.node.QuorumEra;
import io.drover.model.report.ClosedHandles;
import io.drover.model.report.ClosingOrder;
import io.drover.model.report.StorageFacts;
import io.drover.model.report.Survey;
import io.drover.model.settings.Signal;
import io.drover.model.vm.BootChange;
import io.drover.model.vm.BootValues;
import io.drover.model.vm.DefinitionImport;
import io.drover.model.vm.VmSpec;
import io.drover.model.windows.PowerAnswer;
import io.drover.model.windows.PowerOrder;
import io.drover.model.windows.SignalReading;
import io.drover.model.windows.WindowsCluster;
import io.drover.model.windows.WindowsOrder;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;

/** A node's interface to {@code hypervisor.HostManagement}. Stages fail as those of {@link Guests} do. */
public interface Management {
    CompletionStage<Survey> survey();

    /** The permit is checked before each handle is closed. */
    CompletionStage<ClosedHandles> closeHandles(VmSpec vm, ClosingOrder order, boolean overSmb, Permit permit);

    /** If the disks are locked, this also asks for them, as {@link Guests#start} does. */
    CompletionStage<DefinitionImport.Result> copyDefinition(DefinitionImport request);

    CompletionStage<Void> prepareImport(VmSpec vm, Permit permit);

    CompletionStage<DefinitionImport.Result> locate(VmSpec vm);

    CompletionStage<Void> undo(VmId vm, BootChange change);

    CompletionStage<Void> noteAgain(VmId vm, BootValues former);

    CompletionStage<Long> noteEra(VmSpec vm, QuorumEra own);

    CompletionStage<Void> retire(VmSpec vm, RemovalUrgency urgency, Announcer acts);

    CompletionStage<Void> separate(VmSpec vm, long generation);

    CompletionStage<Void> tidy(VmSpec vm, long generation, Announcer acts);

    CompletionStage<Optional<WindowsCluster>> windowsCluster();

    CompletionStage<Void> obey(WindowsOrder order);

    /** Takes no thread that a lease or a poll needs. */
    CompletionStage<SignalReading> readSignal(Signal signal);

    CompletionStage<Void> migrateRole(String group, String node);

    CompletionStage<Optional<String>> roleMigrationError(String group);

    CompletionStage<PowerAnswer.Course> changeRolePower(PowerOrder order);

    CompletionStage<StorageFacts> inspectStorage(Set<String> shares);
}
