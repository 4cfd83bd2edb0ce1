package io.drover.engine.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.model.NodeId;
import io.drover.model.event.Event;
import io.drover.model.event.EventKind;
import io.drover.model.event.OutageCause;
import io.drover.model.event.Reason;
import io.drover.model.event.Severity;
import io.drover.model.history.Incident;
import io.drover.model.history.Outage;
import io.drover.model.history.RecordedOutages;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Each node stamps its own events, as its journal does. */
class IncidentsTest {
    private static final Instant NOON = Instant.parse("2030-01-01T12:00:00Z");

    private final Map<String, OpenIncidents> nodes = new HashMap<>();
    private final List<Event> events = new ArrayList<>();
    private final List<Outage> outages = new ArrayList<>();

    private void log(long second, String origin, Reason reason) {
        events.add(nodes.computeIfAbsent(origin, _ -> new OpenIncidents())
                .place(new Event(NOON.plusSeconds(second), new NodeId(origin), events.size(), reason)));
    }

    private void log(long second, Severity severity, EventKind kind, String subject) {
        log(second, "hv3", Reason.of(severity, kind, subject, kind.label()));
    }

    private void down(String vm, String host, long from, long to, OutageCause cause, Outage.Ending ending) {
        outages.add(new Outage(
                vm,
                NOON.plusSeconds(from),
                Optional.of(NOON.plusSeconds(to)),
                cause,
                host,
                ending,
                ending == Outage.Ending.RECOVERED ? "hv3" : ""));
    }

    private void dies(long second, String host, String vm) {
        log(second + 2, Severity.WARNING, EventKind.NODE_ISOLATED, host);
        log(second + 5, Severity.WARNING, EventKind.FENCING, host);
        failsOver(second, host, vm);
    }

    private void failsOver(long second, String host, String vm) {
        log(second + 20, Severity.ERROR, EventKind.NODE_FENCED, host);
        log(
                second + 20,
                "hv3",
                Reason.of(Severity.WARNING, EventKind.VM_LOST_ITS_HOST, vm, "has no owner")
                        .on(new NodeId(host)));
        down(vm, host, second, second + 24, OutageCause.HOST_LOST, Outage.Ending.RECOVERED);
    }

    private List<Incident> found() {
        events.sort(Comparator.comparing(Event::at));
        List<Outage> lost =
                outages.stream().filter(outage -> outage.cause().isLossOfHost()).toList();
        return Incidents.find(events, new RecordedOutages(outages, lost));
    }

    private List<IncidentStory> stories() {
        return found().stream()
                .map(incident -> new IncidentStory(incident, events))
                .toList();
    }

    @ParameterizedTest
    @ValueSource(longs = {60, 1200})
    void aHostThatRecoversAndFailsAgainHasTwoIncidents(long later) {
        log(-100, Severity.WARNING, EventKind.HEALTH, "hv1");
        dies(0, "hv1", "db");
        log(40, Severity.INFO, EventKind.NODE_STATE_CHANGED, "hv1");
        dies(later, "hv1", "db");

        assertThat(stories())
                .map(IncidentStory::summary)
                .containsExactly("the cluster lost hv1; 1 VM stopped", "the cluster lost hv1; 1 VM stopped");
        assertThat(stories())
                .map(story -> story.firstSign().orElseThrow().at())
                .containsExactly(NOON.plusSeconds(later + 2), NOON.minusSeconds(100));
        assertThat(stories().getFirst().events()).hasSize(4);
        assertThat(found().getLast().id()).isEqualTo("hv3-0");
    }

    @Test
    void aCrashDuringAnotherHostsFailoverIsAnIncidentOfItsOwn() {
        dies(0, "hv1", "db");
        log(10, "hv2", Reason.of(Severity.WARNING, EventKind.VM_CRASHED, "web", "crashed"));

        assertThat(stories())
                .map(IncidentStory::line)
                .containsExactly("web crashed; 1 VM stopped", "the cluster lost hv1; 1 VM stopped");
    }

    @Test
    void hostsThatFallSilentTogetherAreOneIncident() {
        log(2, Severity.WARNING, EventKind.NODE_ISOLATED, "hv1");
        log(3, Severity.WARNING, EventKind.NODE_ISOLATED, "hv2");
        failsOver(0, "hv1", "db");
        failsOver(1, "hv2", "web");

        assertThat(stories()).map(IncidentStory::line).containsExactly("the cluster lost hv1, hv2; 2 VMs stopped");
    }

    @Test
    void bothSidesOfAPartitionTellOneIncidentWithOneOutage() {
        dies(0, "hv1", "db");
        log(9, "hv1", Reason.of(Severity.WARNING, EventKind.VM_PAUSED_FOR_LEASE, "db", "is paused"));

        assertThat(found()).singleElement().extracting(Incident::ids).isEqualTo(List.of("hv3-0", "hv1-4"));
        assertThat(stories().getFirst().outages()).hasSize(1);
    }

    @Test
    void aSurvivorsLostQuorumBelongsToTheLossOfTheRolesThatItHasSeen() {
        log(
                21,
                "hv3",
                Reason.of(Severity.WARNING, EventKind.VM_LOST_ITS_HOST, "db", "went down")
                        .on(new NodeId("hv1")));
        log(30, Severity.ERROR, EventKind.QUORUM_LOST, "hv3");
        down("db", "hv1", 0, 21, OutageCause.HOST_LOST, Outage.Ending.RECOVERED);

        assertThat(stories()).map(IncidentStory::line).containsExactly("the cluster lost hv1; 1 VM stopped");
    }

    @Test
    void theRebootOfADrainedHostIsNoIncident() {
        log(2, Severity.WARNING, EventKind.NODE_ISOLATED, "hv1");
        log(5, Severity.INFO, EventKind.FENCING, "hv1");
        log(20, Severity.WARNING, EventKind.NODE_FENCED, "hv1");

        assertThat(found()).isEmpty();
    }

    @Test
    void aPowerCutOfAllHostsIsToldFromTheOutagesAlone() {
        down("db", "hv1", 0, 600, OutageCause.HOST_LOST, Outage.Ending.RECOVERED);
        down("web", "hv2", 1, 610, OutageCause.HOST_LOST, Outage.Ending.RECOVERED);
        down("db", "hv1", 700, 800, OutageCause.HOST_LOST, Outage.Ending.RECOVERED);

        assertThat(stories())
                .map(IncidentStory::line)
                .containsExactly("the cluster lost hv1; 1 VM stopped", "the cluster lost hv1, hv2; 2 VMs stopped");
    }

    @Test
    void itNamesWhoStoppedAVmThatWasDownAndTheUnclusteredVmsOfItsHost() {
        dies(0, "hv1", "db");
        log(
                21,
                "hv3",
                Reason.of(Severity.WARNING, EventKind.OTHER_VM_LOST, "lab", "is not clustered")
                        .on(new NodeId("hv1")));
        down("big", "hv1", 0, 180, OutageCause.HOST_LOST, Outage.Ending.STOPPED);
        log(
                180,
                "hv3",
                Reason.of(Severity.INFO, EventKind.VM, "big", "is to be off").by("admin"));

        IncidentStory story = stories().getFirst();

        assertThat(story.otherVms()).containsExactly("lab");
        assertThat(story.outages())
                .map(told -> told.outage().vm() + " " + told.endedBy().orElse(""))
                .containsExactly("db ", "big admin");
    }
}
