package io.drover.engine.placement;

import io.drover.model.VmId;
import io.drover.model.report.GuestReport;
import io.drover.model.report.GuestReportBuilder;
import io.drover.model.report.HostAbilities;
import io.drover.model.report.MoveFacts;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.ProcessorVector;
import io.drover.model.vm.VmTraits;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** What Hyper-V hosts report that are alike, and between which every VM can move. */
public final class SoundHosts {

    private static final List<ProcessorVector> PROCESSOR = List.of(new ProcessorVector(1, 0, 1));

    private SoundHosts() {}

    /** Takes the identifiers of the host's VMs. */
    public static HostAbilities abilities(String computer, List<String> vms) {
        return HostAbilities.UNKNOWN.withComputer(computer).withMoveFacts(facts(computer, vms));
    }

    /** Takes the identifiers of the host's VMs. */
    public static MoveFacts facts(String computer, List<String> vms) {
        MoveFacts.Vm usual =
                new MoveFacts.Vm(1, List.of(), VmTraits.UNKNOWN.withHost(computer), List.of(), List.of(), 0, PROCESSOR);
        return new MoveFacts(
                "10.0.20348",
                PROCESSOR,
                Optional.of(Set.of()),
                Optional.of(new MoveFacts.Migration(true, MoveFacts.Login.KERBEROS, true, Set.of())),
                vms.stream().distinct().collect(Collectors.toMap(vm -> vm, _ -> usual)));
    }

    /** Returns a running guest whose identifier is its name. */
    public static GuestReport guest(VmId vm) {
        return GuestReportBuilder.builder(new GuestReport(vm, GuestState.RUNNING, 0, "", Optional.empty()))
                .identifier(vm.value())
                .build();
    }
}
