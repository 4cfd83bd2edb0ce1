package io.drover.zookeeper.ensemble;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.drover.engine.ensemble.ServerCondition;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Three real servers crash one after another while a client writes, and restart with damaged logs. {@code
 * -Ddamage.seeds=1,2} repeats the choices of those seeds, though not the timing.
 */
@Tag("integration")
@Tag("campaign")
class SeededDamageTest {
    private static final List<Integer> SERVERS = List.of(1, 2, 3);
    private static final ServerProbe PROBE = new ServerProbe(Optional.empty(), Duration.ofSeconds(2));

    /** A damaged server abstains for three seconds, and could then follow a wrong leader. */
    private static final Duration ELECTION = Duration.ofSeconds(8);

    private static final Duration LIMIT = Duration.ofMinutes(2);

    @TempDir
    private Path directory;

    private final Set<String> acknowledged = ConcurrentHashMap.newKeySet();
    private TestEnsemble ensemble;
    private Random random;
    private int writes;

    static LongStream seeds() {
        String seeds = System.getProperty("damage.seeds", "1,2");
        return Stream.of(seeds.split(",", -1)).mapToLong(Long::parseLong);
    }

    @AfterEach
    void stop() {
        ensemble.close();
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    @Timeout(value = 12, unit = TimeUnit.MINUTES)
    void everyAcknowledgedWriteSurvivesOrNobodyServes(long seed) throws Exception {
        System.out.println("-Ddamage.seeds=" + seed);
        random = new Random(seed);
        ensemble = TestEnsemble.start(directory, SERVERS.size());
        // By their places in the order of crashes, each server is damaged and then meets each other one alone.
        for (int pair : shuffled(List.of(0, 1, 2, 3, 4, 5))) {
            List<Integer> rest = crashAll();
            int damaged = rest.remove(/* index */ pair / 2);
            int partner = rest.remove(/* index */ pair % 2);
            damage(damaged);
            restartAndCheck(List.of(damaged, partner));
            ensemble.restart(rest.get(0));
            awaitRepair();
        }
        // With more damage than that, the ensemble may have to refuse for good.
        for (int id : shuffled(crashAll()).subList(0, 2 + random.nextInt(2))) {
            damage(id);
        }
        restartAndCheck(SERVERS);
    }

    private List<Integer> shuffled(List<Integer> numbers) {
        List<Integer> copy = new ArrayList<>(numbers);
        Collections.shuffle(copy, random);
        return copy;
    }

    /** Returns the order of the crashes. The first server lacks writes that the other two have acknowledged. */
    private List<Integer> crashAll() throws IOException, InterruptedException {
        List<Integer> order = shuffled(SERVERS);
        crashAmidWrites(order.get(0), order.get(2), 20 + random.nextInt(200));
        crashAmidWrites(order.get(1), order.get(2), 1 + random.nextInt(20));
        ensemble.crash(order.get(2));
        System.out.println("crashed " + order + " after " + acknowledged.size() + " acknowledged writes");
        return order;
    }

    private void crashAmidWrites(int victim, int contact, int count) throws IOException, InterruptedException {
        int wanted = acknowledged.size() + count;
        ZooKeeper client = connect(contact);
        try {
            patiently().until(() -> {
                boolean isEnough = acknowledged.size() >= wanted;
                write(client, Math.min(count, 20));
                return isEnough;
            });
            ensemble.crash(victim);
        } finally {
            client.close();
        }
    }

    private void write(ZooKeeper client, int count) {
        for (int i = 0; i < count; i++) {
            String name = "write" + writes++;
            client.create(
                    "/" + name,
                    name.getBytes(StandardCharsets.US_ASCII),
                    ZooDefs.Ids.OPEN_ACL_UNSAFE,
                    CreateMode.PERSISTENT,
                    (code, path, context, created) -> {
                        if (code == KeeperException.Code.OK.intValue()) {
                            acknowledged.add(name);
                        }
                    },
                    null);
        }
    }

    private void damage(int id) throws IOException {
        System.out.println("server " + id + ": " + LogDamage.inflict(directory.resolve("server" + id), random));
    }

    private void restartAndCheck(List<Integer> ids) {
        shuffled(ids).forEach(ensemble::restart);
        patiently().until(() -> ids.stream().noneMatch(id -> condition(id) == ServerCondition.SILENT));
        Instant end = Instant.now().plus(ELECTION);
        patiently().until(() -> ensemble.leader().isPresent() || Instant.now().isAfter(end));
        Optional<Integer> leader = ensemble.leader();
        System.out.println("servers " + ids + (leader.isPresent() ? " serve" : " refuse"));
        leader.ifPresent(this::assertHasAllWrites);
    }

    private void awaitRepair() {
        patiently().until(() -> SERVERS.stream().allMatch(id -> condition(id) == ServerCondition.INTACT));
        SERVERS.forEach(this::assertHasAllWrites);
    }

    /** Only a failed call is repeated. The first answer has to be complete. */
    private void assertHasAllWrites(int id) {
        Set<String> lost =
                patiently().ignoreExceptionsInstanceOf(KeeperException.class).until(() -> lostOn(id), answer -> true);
        assertThat(lost).as("acknowledged writes that server %d lacks", id).isEmpty();
    }

    private Set<String> lostOn(int id) throws IOException, InterruptedException, KeeperException {
        Set<String> lost = new TreeSet<>(acknowledged);
        ZooKeeper client = connect(id);
        try {
            for (String name : client.getChildren("/", false)) {
                if (name.equals(new String(client.getData("/" + name, false, null), StandardCharsets.US_ASCII))) {
                    lost.remove(name);
                }
            }
            return lost;
        } finally {
            client.close();
        }
    }

    private ServerCondition condition(int id) {
        return PROBE.conditions(Map.of(id, ensemble.servers().get(id))).get(id);
    }

    /** The long timeout lets a client keep trying during an election. */
    private ZooKeeper connect(int id) throws IOException {
        return new ZooKeeper(ServerProperties.client(ensemble.servers().get(id)), (int) LIMIT.toMillis(), event -> {});
    }

    private static ConditionFactory patiently() {
        return await().atMost(LIMIT).pollInterval(Duration.ofMillis(200));
    }
}
