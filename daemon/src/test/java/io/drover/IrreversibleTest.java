package io.drover;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import io.drover.hypervisor.DiskFile;
import io.drover.hypervisor.HostManagement;
import io.drover.hypervisor.Hypervisor;
import io.drover.hypervisor.LiveMigration;
import io.drover.hypervisor.Restraint;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.event.EventKind;
import io.drover.model.event.Grounds;
import io.drover.model.event.Reason;
import io.drover.node.EmptyHost;
import io.drover.node.TestLog;
import io.drover.node.port.ForcedStops;
import io.drover.node.port.GuestMoves;
import io.drover.node.port.Guests;
import io.drover.node.port.Irreversible;
import io.drover.node.port.Management;
import io.drover.node.port.Permit;
import io.drover.node.port.Power;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Whatever cannot be undone passes {@link Irreversible}, and stands in the manual. */
@Tag("structure")
class IrreversibleTest {
    /** The ports of the node, and those of the adapters behind them. */
    private static final List<Class<?>> PORTS = List.of(
            Guests.class,
            GuestMoves.Incoming.class,
            ForcedStops.class,
            Management.class,
            Power.class,
            DiskFile.class,
            Hypervisor.class,
            LiveMigration.Incoming.class,
            Restraint.class,
            HostManagement.class);

    private static final Set<String> ACTS = Set.of(
            "shutDown",
            "turnOff",
            "stop",
            "forget",
            "discard",
            "endProcess",
            "turnOffIfRunning",
            "closeHandles",
            "removeRole",
            "switchOff",
            "delete",
            "retire",
            "tidy");

    private static boolean isPort(JavaClass type) {
        return PORTS.stream().anyMatch(type::isAssignableTo);
    }

    /** An adapter passes an act on to the next. */
    private static boolean passesItOn(JavaAccess<?> call) {
        return isPort(call.getOriginOwner()) && ACTS.contains(call.getOrigin().getName());
    }

    @Test
    void nobodyElseCallsSuchAnAct() {
        Stream<String> callers = ArchitectureTest.PRODUCTION.stream()
                .flatMap(type -> type.getAccessesFromSelf().stream())
                .filter(call -> isPort(call.getTargetOwner()) && ACTS.contains(call.getName()))
                .filter(call -> !passesItOn(call))
                .map(call -> call.getOriginOwner().getSimpleName());

        assertThat(callers).containsOnly("Irreversible");
    }

    @Test
    void anActIsToldWithItsGroundsAlsoIfItFails() {
        TestLog log = new TestLog();

        CompletionStage<Boolean> stop = new Irreversible(log)
                .kill(
                        new EmptyHost(0).forcedStops(),
                        Optional.of(new NodeId("hv1")),
                        new VmId("web"),
                        Grounds.LEASE_ENDED,
                        false,
                        Permit.NOT_NEEDED);

        assertThat(stop).isCompletedExceptionally();
        assertThat(log.reasons())
                .extracting(Reason::kind, Reason::grounds)
                .containsExactly(tuple(EventKind.VM_TURNED_OFF_FOR_LEASE, Optional.of(Grounds.LEASE_ENDED)));
    }

    @Test
    void theManualNamesAllGrounds() throws IOException {
        String manual = Files.readString(Path.of("../docs/reference/failures.md"));

        assertThat(Grounds.values()).allSatisfy(grounds -> assertThat(manual).contains("`" + grounds.label() + "`"));
    }
}
