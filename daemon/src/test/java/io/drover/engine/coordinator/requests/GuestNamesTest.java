package io.drover.engine.coordinator.requests;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.engine.coordinator.Requests;
import io.drover.engine.coordinator.Specs;
import io.drover.model.NodeId;
import io.drover.model.UsualReport;
import io.drover.model.VmId;
import io.drover.model.report.GuestReport;
import io.drover.model.report.GuestWait;
import io.drover.model.report.NodeReport;
import io.drover.model.vm.DesiredState;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.Vitals;
import io.drover.model.vm.VmRecord;
import io.drover.model.vm.VmSpec;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class GuestNamesTest {
    private static final VmSpec WEB = Specs.of("web", 2).knownAs("5A1C", "web.vmcx");
    private static final Map<VmId, String> ORDER = Map.of(WEB.id(), "5A1C");

    private static NodeReport reporting(String name, String identifier) {
        GuestReport guest = new GuestReport(
                new VmId(name),
                GuestState.RUNNING,
                1,
                "",
                Optional.empty(),
                false,
                false,
                GuestWait.NONE,
                false,
                false,
                Vitals.UNKNOWN,
                identifier,
                "");
        return UsualReport.of(new NodeId("hv1"), 1).guests(List.of(guest)).build();
    }

    private static Map<VmId, VmRecord> records(VmSpec vm) {
        return Map.of(vm.id(), VmRecord.added(vm, DesiredState.RUNNING));
    }

    @Test
    void aNodeIsToldOnlyOfTheVmThatItCallsByAnotherName() {
        assertThat(GuestNames.orders(records(WEB), List.of(), reporting("renamed", "5a1c")))
                .isEqualTo(ORDER);
        assertThat(GuestNames.orders(records(WEB), List.of(), reporting("web", "5A1C")))
                .isEmpty();
        assertThat(GuestNames.orders(records(WEB), List.of(), reporting("other", "0001")))
                .isEmpty();
    }

    @Test
    void anIdentifierThatWasOnlyTypedNamesNoGuest() {
        VmSpec typed = Specs.of("web", 2).knownAs("5A1C", "");

        assertThat(GuestNames.orders(records(typed), List.of(), reporting("other", "5A1C")))
                .isEmpty();
    }

    @Test
    void aVmThatIsBeingAddedTakesItsNameFromAnyOtherGuest() {
        List<Request> waiting = List.of(Requests.add(WEB, DesiredState.RUNNING));

        assertThat(GuestNames.orders(Map.of(), waiting, reporting("web", "0001")))
                .isEqualTo(ORDER);
        assertThat(GuestNames.orders(Map.of(), waiting, reporting("web-5a1c", "5A1C")))
                .isEqualTo(ORDER);
        assertThat(GuestNames.orders(Map.of(), waiting, reporting("other", "0001")))
                .isEmpty();
    }
}
