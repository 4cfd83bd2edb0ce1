package io.drover.sim.lab;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.sim.hyperv.EmulatedHosts;
import io.drover.sim.hyperv.storage.GuestTicks;
import io.drover.sim.hyperv.storage.Tick;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** Compares what {@code uptime} and {@code incident} tell with what the guests have written to their disks. */
final class TruePast {
    /** A poll and its report at each end, on a busy machine. */
    private static final Duration POLLS = Duration.ofSeconds(8);

    /** Guests write more often than this, also across a live migration. */
    private static final Duration PAUSE = Duration.ofSeconds(2);

    private static final ObjectMapper JSON = new ObjectMapper();

    private final Function<String, Command.Result> drover;

    /** An outage as a command tells it. */
    record Told(String vm, Instant since, Duration length, boolean isPlanned, String cause) {}

    private TruePast(Function<String, Command.Result> drover) {
        this.drover = drover;
    }

    static TruePast of(HypervCluster cluster) {
        return new TruePast(cluster::tryRun);
    }

    /** Checks that a guest has stopped in each outage, and that each long outage of an incident is in the uptime report. */
    static void holdsOn(HypervCluster cluster) throws IOException {
        TruePast past = of(cluster);
        cluster.until(past::checkIncidents);
        GuestTicks truth = cluster.truth();
        Map<String, String> ids = new HashMap<>();
        past.json("status")
                .path("vms")
                .forEach(vm -> ids.put(
                        vm.path("name").asString(), vm.at("/spec/hypervisorId").asString()));
        assertThat(past.outages())
                .filteredOn(outage -> outage.length.compareTo(PAUSE.multipliedBy(2)) > 0 || !outage.isPlanned)
                .filteredOn(outage -> ranThroughout(
                        truth.ticks(ids.getOrDefault(
                                outage.vm, EmulatedHosts.spec(outage.vm).id())),
                        outage))
                .as("outages in which the guest never stopped")
                .isEmpty();
    }

    /** Real guests keep no such account, so only the two commands are compared. */
    static void holdsOn(Lab lab) throws IOException {
        new TruePast(line -> lab.drover(line.split(" ", -1))).checkIncidents();
    }

    /** A pause that is shorter than the time between two writes leaves no trace. */
    private static boolean ranThroughout(List<Tick> ticks, Told outage) {
        Instant from = outage.since.minus(POLLS);
        Instant to = outage.since.plus(outage.length).plus(POLLS);
        List<Tick> around = ticks.stream()
                .filter(tick -> tick.at().isAfter(from) && tick.at().isBefore(to))
                .toList();
        boolean mayBeShortPause = outage.length.compareTo(PAUSE.multipliedBy(2)) <= 0 && outage.cause.equals("paused");
        // An emulated guest goes on writing when its heartbeat is switched off.
        return !mayBeShortPause
                && !outage.cause.equals("hung")
                && around.stream().map(Tick::boot).distinct().count() == 1
                && longestPause(around, from, to).compareTo(PAUSE) < 0;
    }

    /** Returns the longest time in a period in which a guest wrote nothing. */
    static Duration longestPause(List<Tick> ticks, Instant from, Instant to) {
        return Stream.of(
                        Stream.of(from),
                        ticks.stream().map(Tick::at).filter(at -> at.isAfter(from) && at.isBefore(to)),
                        Stream.of(to))
                .flatMap(times -> times)
                .sorted()
                .gather(Gatherers.windowSliding(2))
                .map(pair -> Duration.between(pair.getFirst(), pair.getLast()))
                .max(Comparator.naturalOrder())
                .orElseThrow();
    }

    private void checkIncidents() throws IOException {
        List<Told> outages = outages();
        for (JsonNode listed :
                json("incident --list").path("past").valueStream().limit(5).toList()) {
            assertThat(outagesOf(listed.path("id").asString()))
                    .filteredOn(told -> told.length.compareTo(POLLS) > 0)
                    .as("outages of " + listed + " among " + outages)
                    .allMatch(told -> outages.stream()
                            .anyMatch(same -> same.vm.equals(told.vm)
                                    && same.since.isBefore(told.since.plus(told.length))
                                    && told.since.isBefore(same.since.plus(same.length))));
        }
    }

    /** Returns the outages of the uptime report. */
    List<Told> outages() throws IOException {
        return json("uptime")
                .path("vms")
                .valueStream()
                .flatMap(vm -> vm.path("outages")
                        .valueStream()
                        .map(outage -> told(vm.path("vm").asString(), outage)))
                .toList();
    }

    /** Returns those outages of an incident that have ended; of the last one, if none is named. */
    List<Told> outagesOf(String incident) throws IOException {
        return json(("incident " + incident).strip())
                .at("/incident/outages")
                .valueStream()
                .filter(outage -> outage.hasNonNull("length"))
                .map(outage -> told(outage.path("vm").asString(), outage))
                .toList();
    }

    private static Told told(String vm, JsonNode outage) {
        return new Told(
                vm,
                Instant.parse(outage.path("since").asString()),
                Duration.ofMillis(Math.round(1000 * outage.path("length").asDouble())),
                outage.path("planned").asBoolean(),
                outage.path("cause").asString());
    }

    private JsonNode json(String command) throws IOException {
        Command.Result result = drover.apply(command + " -o json");
        assertThat(result.out()).as(result.all()).startsWith("{");
        return JSON.readTree(result.out());
    }
}
