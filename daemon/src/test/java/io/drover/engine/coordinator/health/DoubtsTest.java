package io.drover.engine.coordinator.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.engine.coordinator.status.Validation;
import io.drover.model.VmId;
import io.drover.model.problem.ObstacleKind;
import io.drover.model.report.DiskAccess;
import io.drover.model.report.HostAbilities;
import io.drover.model.report.ShareReach;
import io.drover.model.vm.Need;
import io.drover.model.vm.Vitals;
import io.drover.model.vm.VmTraits;
import io.drover.platform.messages.RemedyText;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** What a host cannot find out is not called safe, and is a problem only if it lasts. */
class DoubtsTest extends HealthFixture {
    private Validation.Outlook failoverOf(String vm) {
        return Objects.requireNonNull(Validation.of(cluster.view()).failovers().get(new VmId(vm)));
    }

    private void assertToldAfterAWhile(String vm, String fault) {
        cluster.ticks(20);
        assertThat(failoverOf(vm).obstacle())
                .hasValueSatisfying(obstacle -> assertThat(obstacle.kind()).isEqualTo(ObstacleKind.NOT_KNOWN));
        assertThat(faults()).isEmpty();

        cluster.ticks(15);
        assertThat(faults()).containsExactly(fault);
    }

    @Test
    void aShareThatNobodyCanCheck() {
        cluster.hosts().values().forEach(host -> host.reaches(SHARE, ShareReach.UNKNOWN));

        assertToldAfterAWhile("a", "storage_unknown//vms");
    }

    @Test
    void aVmWhoseNeedsCannotBeRead() {
        cluster.running(onShare("tpm").knownAs("guid", ""), "hv4");
        cluster.host("hv4").offers(HostAbilities.UNKNOWN.withUnread(Set.of("GUID")));

        assertToldAfterAWhile("tpm", "vm_unsafe/tpm");
    }

    @Test
    void hostsThatNoLongerSayWhichKeysTheyHave() {
        Need key = new Need(Need.Kind.GUARDIAN, List.of("key"));
        HostAbilities withKey = HostAbilities.UNKNOWN.withOffers(Map.of(key.kind(), Set.of("key")));
        cluster.hosts().values().forEach(host -> host.offers(withKey));
        cluster.running(
                        onShare("tpm")
                                .withTraits(VmTraits.UNKNOWN.withHost("HV4").withNeeds(List.of(key))),
                        "hv4")
                .ticks(2);
        assertThat(failoverOf("tpm").isPossible()).isTrue();

        cluster.hosts().values().forEach(host -> host.offers(HostAbilities.UNKNOWN));

        assertToldAfterAWhile("tpm", "vm_unsafe/tpm");
    }

    @Test
    void deniedAccessIsToldAtOnceWithItsRemedy() {
        cluster.hosts().values().forEach(host -> host.reaches(SHARE, ShareReach.DENIED));
        cluster.ticks(2);

        assertThat(problems()).singleElement().asString().contains("/vms", "access is denied");
        assertThat(RemedyText.of(failoverOf("a").obstacle().orElseThrow().remedy()))
                .contains("agents' account");
    }

    @Test
    void timeThatAGuestWasStalledOrWithoutItsDiskDoesNotCountTowardsItsReset() {
        cluster.running(onShare("web").withResetAfter(Duration.ofMinutes(1)), "hv4");
        cluster.host("hv4").vitals("web", Vitals.STALLED);
        cluster.ticks(100);
        cluster.host("hv4").vitals("web", Vitals.SILENT);
        assertThat(resetsAfter(50)).isEmpty();

        cluster.host("hv4").finds("/vms/web.img", DiskAccess.MISSING);
        assertThat(resetsAfter(100)).isEmpty();
        cluster.host("hv4").finds("/vms/web.img", DiskAccess.READ);
        assertThat(resetsAfter(50)).isEmpty();

        assertThat(resetsAfter(15)).containsExactly(new VmId("web"));
    }

    @Test
    void aGuestIsNotResetWhileItsDiskOrItsUseOfItIsUnknown() {
        cluster.running(onShare("web").withResetAfter(Duration.ofMinutes(1)), "hv4");
        cluster.host("hv4").vitals("web", Vitals.DOUBTFUL);
        assertThat(resetsAfter(100)).isEmpty();
        assertThat(faults()).containsExactly("vm_hung/web");

        cluster.host("hv4").finds("/vms/web.img", DiskAccess.UNKNOWN).vitals("web", Vitals.SILENT);
        assertThat(resetsAfter(100)).isEmpty();

        cluster.host("hv4").finds("/vms/web.img", DiskAccess.READ);
        assertThat(resetsAfter(50)).as("it may only have waited for that disk").isEmpty();
    }

    private List<VmId> resetsAfter(int seconds) {
        cluster.ticks(seconds);
        return GuestResets.due(cluster::view, cluster.host("hv4").report());
    }
}
