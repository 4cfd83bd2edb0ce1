package io.drover.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.drover.codec.HistoryCodec;
import io.drover.engine.history.Incidents;
import io.drover.model.NodeId;
import io.drover.model.event.Severity;
import io.drover.model.event.Topic;
import io.drover.model.problem.LegacyMessages;
import io.drover.platform.messages.Times;
import io.drover.proto.v1.Event;
import io.drover.proto.v1.GetStatusResponse;
import io.drover.proto.v1.Incident;
import io.drover.proto.v1.Lapse;
import io.drover.proto.v1.ListHostOutagesResponse;
import io.drover.proto.v1.Outage;
import io.drover.proto.v1.PastIncident;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The events are those of release 0.3.0, which have neither a kind nor an incident. */
class StoredIncidentsTest {
    private static final Instant NOON = Instant.parse("2030-01-01T12:00:00Z");

    private final List<Event> events = new ArrayList<>();
    private final ListHostOutagesResponse.Builder history = ListHostOutagesResponse.newBuilder();

    private final GetStatusResponse.Builder status =
            GetStatusResponse.newBuilder().addProblems("node hv1 is down");

    /** Adds an event that was stored without its kind. */
    private void at(long second, Severity severity, Topic topic, String subject, String text) {
        events.add(EventCodec.toProto(new io.drover.model.event.Event(
                NOON.plusSeconds(second),
                new NodeId("hv2"),
                events.size(),
                LegacyMessages.event(severity, topic, subject, text),
                Optional.empty())));
    }

    @BeforeEach
    void aHostDiesAndAnHourLaterAGuestCrashes() {
        at(-600, Severity.WARNING, Topic.HEALTH, "hv3", "probe disk is warning: 9 % free");
        at(-300, Severity.WARNING, Topic.HEALTH, "hv1", "probe redfish is warning: Supply 1 says Critical");
        at(2, Severity.WARNING, Topic.NODE, "hv1", "Up -> Isolated (no report for 2 s; its VMs are left alone)");
        at(3, Severity.WARNING, Topic.FENCING, "hv1", "is unresponsive and is being fenced: it is silent");
        at(14, Severity.WARNING, Topic.FENCING, "hv1", "is fenced: incarnation 1 runs no VMs: its lease has ended");
        at(14, Severity.WARNING, Topic.VM, "db", "has no owner: hv1 is down");
        at(14, Severity.WARNING, Topic.VM, "web", "has no owner: hv1 is down");
        at(16, Severity.INFO, Topic.VM, "db", "starts on hv2");
        at(3600, Severity.WARNING, Topic.VM, "db", "was found not running: its system has crashed");
        at(3601, Severity.INFO, Topic.VM, "db", "starts on hv2");
    }

    private List<io.drover.model.event.Event> stored() {
        return events.stream()
                .flatMap(event -> EventCodec.fromProto(event).stream())
                .toList();
    }

    private Stream<io.drover.model.history.Incident> find(Instant since, Instant until) {
        return Incidents.find(stored(), HistoryCodec.fromProto(history.build())).stream()
                .filter(incident -> Incidents.overlaps(incident, since, until));
    }

    private Incident until(Instant end) {
        return IncidentResponses.of(find(Instant.MIN, end).findFirst().orElseThrow(), stored(), status.build());
    }

    private List<PastIncident> past(Instant since, Instant until) {
        return find(since, until).map(IncidentResponses::line).toList();
    }

    @Test
    void eachIncidentIsNamedAfterItsFirstFailureAndKeepsThatName() {
        assertThat(past(Instant.MIN, Instant.MAX)).map(PastIncident::getId).containsExactly("hv2-8", "hv2-3");

        at(3700, Severity.WARNING, Topic.VM, "web", "was found not running: its system has crashed");

        assertThat(past(Instant.MIN, Instant.MAX)).map(PastIncident::getId).containsExactly("hv2-8", "hv2-3");
    }

    @Test
    void theLastFailureIsToldAlone() {
        assertThat(until(Instant.MAX).getSummary())
                .isEqualTo("db was found not running: its system has crashed; 1 VM stopped");
    }

    @Test
    void aLostHostHasItsFirstSignItsProofAndOutagesFromItsLastReport() {
        Incident incident = until(NOON.plusSeconds(60));

        assertThat(incident.getSummary()).isEqualTo("the cluster lost hv1; 2 VMs stopped, 1 not back yet");
        assertThat(incident.getFirstSign().getText()).contains("Supply 1");
        assertThat(incident.getProofsList())
                .singleElement()
                .extracting(Event::getText)
                .asString()
                .endsWith("its lease has ended");
        assertThat(incident.getOutagesList())
                .extracting(
                        Outage::getVm,
                        Outage::getSource,
                        Outage::getTarget,
                        outage -> outage.getLength().getSeconds())
                .containsExactly(tuple("db", "hv1", "hv2", 16L), tuple("web", "hv1", "", 0L));
        assertThat(incident.getToDoList()).containsExactly("node hv1 is down");
    }

    @ParameterizedTest
    @ValueSource(strings = {"hv1", "hv3"})
    void aFaultThatWasClearedBeforeTheLossIsNotItsFirstSign(String host) {
        at(8800, Severity.ERROR, Topic.HEALTH, host, "has a hardware fault: a memory module has failed");
        at(8900, Severity.INFO, Topic.HEALTH, host, "its faults are cleared");
        at(9002, Severity.WARNING, Topic.NODE, "hv1", "Up -> Isolated (no report for 2 s; its VMs are left alone)");
        at(9003, Severity.WARNING, Topic.FENCING, "hv1", "is unresponsive and is being fenced: it is silent");

        Incident incident = until(Instant.MAX);

        assertThat(incident.getFirstSign().getText()).startsWith("Up -> Isolated");
    }

    @Test
    void whereAllVmsAreRolesItTellsWhatWindowsDid() {
        assertThat(until(NOON.plusSeconds(60)).getWindowsFailoversList()).isEmpty();
        status.getQuorumBuilder().setUnneeded(true);

        Incident incident = until(NOON.plusSeconds(60));

        assertThat(incident.getWindowsFailoversList())
                .containsExactly("2 roles went down with hv1; Windows restarted db on hv2; not back yet: web");
        assertThat(incident.getProofsList()).hasSize(1);
    }

    private static Lapse lostWithHost(String vm, long second, long seconds) {
        return Lapse.newBuilder()
                .setVm(vm)
                .setHost("hv1")
                .setCause("host_lost")
                .setSince(Times.toProto(NOON.plusSeconds(second)))
                .setUntil(Times.toProto(NOON.plusSeconds(second + seconds)))
                .build();
    }

    @Test
    void vmsThatStoppedWithoutAnEventAreCounted() {
        List<Lapse> lost =
                List.of(lostWithHost("db", 0, 16), lostWithHost("local", 0, 900), lostWithHost("db", 9000, 600));
        history.addAllOutages(lost).addAllUnplanned(lost);

        assertThat(past(Instant.MIN, Instant.MAX).get(0).getSummary()).isEqualTo("the cluster lost hv1; 1 VM stopped");
        assertThat(until(NOON.plusSeconds(60)).getOutagesList())
                .extracting(Outage::getVm, outage -> outage.getLength().getSeconds())
                .containsExactlyInAnyOrder(tuple("db", 16L), tuple("local", 900L), tuple("web", 0L));
    }

    @ParameterizedTest
    @ValueSource(longs = {89, 8 * 3600})
    void anOutageBeginsWhenItsGuestStoppedHoweverLateThatIsNoticed(long delay) {
        Lapse outage =
                lostWithHost("db", 9000, delay + 7).toBuilder().setBackOn("hv2").build();
        history.addOutages(outage).addUnplanned(outage);
        at(9000 + delay, Severity.WARNING, Topic.FENCING, "hv1", "is fenced: incarnation 2 runs no VMs: confirmed");
        at(9000 + delay, Severity.WARNING, Topic.VM, "db", "has no owner: hv1 is down");
        at(9006 + delay, Severity.INFO, Topic.VM, "db", "starts on hv2");

        assertThat(until(NOON.plusSeconds(9001)).getOutagesList())
                .singleElement()
                .satisfies(told -> {
                    assertThat(told.getSince()).isEqualTo(outage.getSince());
                    assertThat(told.getLength().getSeconds()).isEqualTo(delay + 7);
                    assertThat(told.getTarget()).isEqualTo("hv2");
                });
        assertThat(past(NOON.plusSeconds(8000), Instant.MAX))
                .map(PastIncident::getAt)
                .containsExactly(outage.getSince());
    }

    @Test
    void aVmThatWasStoppedWhileItWasDownDoesNotStayDownOrComeBackWithItsNextStart() {
        history.addUnplanned(lostWithHost("web", 0, 100));
        at(4000, Severity.INFO, Topic.VM, "web", "starts on hv2");

        assertThat(until(NOON.plusSeconds(60)).getOutagesList())
                .extracting(
                        Outage::getVm,
                        Outage::getTarget,
                        outage -> outage.getLength().getSeconds())
                .contains(tuple("web", "", 100L));
    }

    @Test
    void aQuietPeriodHasNone() {
        assertThat(past(NOON.plusSeconds(600), NOON.plusSeconds(1200))).isEmpty();
    }

    @Test
    void theOutageOfALostCoordinatorBeginsWithItsLastRenewal() {
        at(7205, Severity.WARNING, Topic.NODE, "hv2", "Joining -> Isolated (no report; its VMs are left alone)");
        at(
                7211,
                Severity.WARNING,
                Topic.FENCING,
                "hv2",
                "is unresponsive and is being fenced: no report for 6.9 s and no renewal seen by hv1,"
                        + " hv3 for 11.4 s");
        at(7213, Severity.WARNING, Topic.VM, "db", "has no owner: hv2 is gone");
        at(7214, Severity.INFO, Topic.VM, "db", "starts on hv3");

        assertThat(until(Instant.MAX).getOutages(0).getLength().getSeconds()).isEqualTo(14);
    }

    @Test
    void aRemarkOnAnInvolvedHostOrVmIsNoSymptom() {
        at(9000, Severity.WARNING, Topic.OPERATION, "hv2", "could not be drained now");
        at(9001, Severity.WARNING, Topic.VM, "db", "is named by a rule");
        at(9002, Severity.WARNING, Topic.DRAIN, "hv2", "its drain has failed");
        at(9060, Severity.WARNING, Topic.VM, "db", "was found not running: its system has crashed");

        assertThat(until(Instant.MAX).getFirstSign().getText()).startsWith("was found not running");
    }
}
