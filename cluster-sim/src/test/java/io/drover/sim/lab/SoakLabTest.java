package io.drover.sim.lab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.errorprone.annotations.FormatMethod;
import io.drover.model.TimeOrder;
import io.drover.model.text.DurationText;
import io.drover.sim.bench.Growth;
import io.drover.sim.hyperv.EmulatedHosts;
import io.drover.sim.hyperv.storage.GuestTicks;
import io.drover.sim.hyperv.storage.Tick;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * Runs rounds of all {@link SoakStep}s in random order for {@code -Ddrover.soak.duration}, and judges each step by the
 * counters that the guests write to their disks. {@code -Ddrover.soak.seed} repeats the steps and their hosts, though
 * not the timing. The output also goes to {@code target/soak.txt}.
 */
@WithClusters
@Tag("samba")
@Tag("campaign")
@Isolated("it uses the default lease")
class SoakLabTest {
    private static final Duration DURATION = DurationText.parse(System.getProperty("drover.soak.duration", "6m"));

    private static final Path OUTPUT = Path.of("target", "soak.txt");
    private static final int ROUND = SoakStep.values().length;

    /** Caches and thread pools fill during the first round, so a shorter run cannot tell that from a leak. */
    private static final int STEPS_TO_JUDGE_GROWTH = 2 * ROUND;

    /** For a guest that is to notice nothing. A busy machine stalls the emulator too. */
    private static final Duration SILENCE_MAX = Duration.ofSeconds(5);

    private final long seed = Long.getLong("drover.soak.seed", Instant.now().getEpochSecond());
    private final Random random = new Random(seed);
    private final Map<SoakStep, List<Duration>> silences = new TreeMap<>();
    /** The last tick of each VM that has been judged. */
    private final Map<String, Tick> judged = new HashMap<>();

    private final List<String> findings = new ArrayList<>();
    private SoakCluster soak;
    private Instant began;
    private int steps;
    private long restarts;
    private long failovers;
    private long migrations;

    @Test
    @Timeout(value = 7, unit = TimeUnit.DAYS) // Each wait has its own limit.
    void guestsNoticeOnlyTheirOwnFaultsAndNothingKeepsGrowing(Clusters clusters) throws Exception {
        Files.deleteIfExists(OUTPUT);
        print(
                "$ deploy/test SoakLabTest -Ddrover.soak.seed=%d -Ddrover.soak.duration=%s",
                seed, DurationText.format(DURATION));
        soak = SoakCluster.start(clusters);
        String spared = anyOf(HypervCluster.NODES);
        ResourceUse use = new ResourceUse(soak.cluster(), spared);
        print(
                "%d hosts, %d VMs; the processes of %s are measured, and never ended%n",
                HypervCluster.NODES.size(), SoakCluster.VMS.size(), spared);
        print("SECOND  %-24s HOST   COORDINATOR  VMS  LONGEST SILENCE", "STEP");
        began = Instant.now();
        List<SoakStep> round = new ArrayList<>(List.of(SoakStep.values()));
        for (; steps < Growth.QUARTERS || elapsed().compareTo(DURATION) < 0; steps++) {
            if (steps % ROUND == 0) {
                Collections.shuffle(round, random);
            }
            SoakStep step = round.get(steps % ROUND);
            String node = anyOf(HypervCluster.NODES.stream()
                    .filter(each -> !step.endsProcesses || !each.equals(spared))
                    .toList());
            try {
                play(step, node, anyOf(SoakCluster.VMS));
            } catch (AssertionError e) {
                note(step + " on " + node, e);
            }
            use.sample(failovers);
        }
        summarize(use.quantities());
    }

    /** Goes on after a finding if the cluster recovers, so that one run can have several. */
    private void note(String step, AssertionError finding) throws IOException {
        print("%6d  FINDING in %s: %s", elapsed().toSeconds(), step, finding.getMessage());
        findings.add(step);
        soak.awaitHealthy();
        GuestTicks truth = awaitTicks();
        for (String vm : SoakCluster.VMS) {
            List<Tick> ticks = truth.ticks(EmulatedHosts.spec(vm).id());
            judged.put(vm, ticks.getLast());
        }
    }

    private String anyOf(List<String> names) {
        return names.get(random.nextInt(names.size()));
    }

    private Duration elapsed() {
        return Duration.between(began, Instant.now());
    }

    private void play(SoakStep step, String node, String vm) throws Exception {
        if (!soak.runningOn(node).contains(vm)) {
            soak.cluster().run("vm migrate " + vm + " --to " + node + " --wait --yes");
            soak.awaitHealthy();
        }
        List<String> onHost = soak.runningOn(node);
        String coordinator = soak.status().path("coordinator").asString();
        step.perform(soak, node, vm);
        soak.awaitHealthy();

        List<String> affected = switch (step.effect) {
            case NONE -> List.of();
            case RESTART_OF_ONE -> List.of(vm);
            case PAUSE, RESTART -> onHost;
        };
        boolean mayRestart = step.effect != SoakStep.Effect.PAUSE;
        failovers += mayRestart ? affected.size() : 0;
        GuestTicks truth = awaitTicks();
        assertThat(truth.doubles()).as("guests that ran twice").isEmpty();
        Duration longest = Duration.ZERO;
        for (String each : SoakCluster.VMS) {
            Duration silence = judge(each, truth, affected.contains(each) && mayRestart ? 1 : 0);
            if (!affected.contains(each)) {
                assertThat(silence)
                        .as(() -> "the silence of " + each + soak.cluster().story())
                        .isLessThan(SILENCE_MAX);
            }
            longest = TimeOrder.longer(longest, silence);
        }
        silences.computeIfAbsent(step, _ -> new ArrayList<>()).add(longest);
        print(
                "%6d  %-24s %s  %-11s  %3d  %13.1f s",
                elapsed().toSeconds(), step, node, coordinator, onHost.size(), seconds(longest));
    }

    /** Reads the disks until every guest has counted again. */
    private GuestTicks awaitTicks() {
        Instant now = Instant.now();
        return await("all guests count")
                .atMost(Lab.LIMIT)
                .pollInterval(Duration.ofMillis(500))
                .until(
                        soak.cluster()::truth,
                        truth -> SoakCluster.VMS.stream()
                                .allMatch(vm -> truth.lastAt(
                                                EmulatedHosts.spec(vm).id())
                                        .filter(now::isBefore)
                                        .isPresent()));
    }

    /** Checks a guest's ticks since the previous step, and returns the longest time between two. */
    private Duration judge(String vm, GuestTicks truth, long restartsMax) {
        List<Tick> ticks = truth.ticks(EmulatedHosts.spec(vm).id());
        Tick first = judged.getOrDefault(vm, ticks.get(0));
        int from = ticks.lastIndexOf(first);
        assertThat(from).as("the place of %s on the disk of %s", first, vm).isNotNegative();
        Tick last = first;
        Duration silence = Duration.ZERO;
        for (Tick tick : ticks.subList(from + 1, ticks.size())) {
            if (tick.boot() == last.boot()) {
                assertThat(tick.counter())
                        .as("the counter of %s after %s", vm, last)
                        .isEqualTo(last.counter() + 1);
                migrations += tick.host().equals(last.host()) ? 0 : 1;
            }
            silence = TimeOrder.longer(silence, Duration.between(last.at(), tick.at()));
            last = tick;
        }
        assertThat(last.boot() - first.boot())
                .as(() -> "restarts of " + vm + soak.cluster().story())
                .isLessThanOrEqualTo(restartsMax);
        restarts += last.boot() - first.boot();
        judged.put(vm, last);
        return silence;
    }

    private void summarize(Map<String, Growth> quantities) throws IOException, InterruptedException {
        print("%n%-24s TIMES  LONGEST SILENCE", "STEP");
        for (Map.Entry<SoakStep, List<Duration>> step : silences.entrySet()) {
            print(
                    "%-24s %5d  %13.1f s",
                    step.getKey(), step.getValue().size(), seconds(Collections.max(step.getValue())));
        }
        print("%nLOWEST VALUE IN EACH QUARTER OF THE RUN");
        for (Map.Entry<String, Growth> quantity : quantities.entrySet()) {
            print(
                    "%-28s%s",
                    quantity.getKey(),
                    quantity.getValue().lows().stream().map("%8d"::formatted).collect(Collectors.joining()));
        }
        print(
                "%n%d steps in %d s; guests restarted %d times, and changed hosts %d times without a restart",
                steps, elapsed().toSeconds(), restarts, migrations);
        soak.cluster().report("truth").stream()
                .filter(line -> line.startsWith("LOST"))
                .forEach(findings::add);
        if (steps < STEPS_TO_JUDGE_GROWTH) {
            print("growth is not judged in fewer than %d steps", STEPS_TO_JUDGE_GROWTH);
        } else {
            quantities.entrySet().stream()
                    .filter(quantity -> quantity.getValue().keepsGrowing())
                    .forEach(quantity -> findings.add("growth of " + quantity.getKey()));
        }
        print("findings: %s", findings.isEmpty() ? "none" : String.join("; ", findings));
        assertThat(findings).as("findings of seed %d", seed).isEmpty();
    }

    private static double seconds(Duration length) {
        return length.toMillis() / 1000.0;
    }

    @FormatMethod
    private static void print(String format, Object... values) throws IOException {
        String line = String.format(Locale.ROOT, format, values);
        System.out.println(line);
        Files.writeString(OUTPUT, line + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    }
}
