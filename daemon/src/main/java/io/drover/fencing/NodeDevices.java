package io.drover.fencing;

import io.drover.fencing.Judgement.Answer;
import io.drover.fencing.PlacedDevice.Order;
import io.drover.model.NodeId;
import io.drover.model.node.PowerState;
import io.drover.platform.polling.Deadline;
import io.drover.platform.polling.MonotonicClock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The devices of one node. Reads may run at any time; power commands run one at a time. */
final class NodeDevices implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(NodeDevices.class);

    /** Each poll needs a new login, so polling faster would only make slow controllers slower. */
    private static final Duration POLL_EVERY = Duration.ofMillis(500);

    /** A failed command may still have taken effect, so poll this long before using the next level. */
    private static final Duration AFTER_FAILURE = Duration.ofSeconds(5);

    /** If a node reported on this recently, the state check before a power-off is skipped. */
    private static final Duration ON_LATELY = Duration.ofMillis(1_500);

    private final NodeId node;
    private final Duration offTimeout;
    private final SortedMap<Integer, List<PlacedDevice>> levels;
    private final List<PlacedDevice> devices;
    private final ReentrantLock orders = new ReentrantLock(true);
    private final CountDownLatch closed = new CountDownLatch(1);

    /** Until this deadline, a node that reported on is powered off without another check. */
    private volatile Deadline onLately = MonotonicClock.SYSTEM.in(Duration.ZERO);

    NodeDevices(NodeId node, Duration offTimeout, List<PlacedDevice> devices) {
        this.node = node;
        this.offTimeout = offTimeout;
        this.devices = List.copyOf(devices);
        levels = new TreeMap<>(devices.stream().collect(Collectors.groupingBy(PlacedDevice::level)));
    }

    /** Reads all devices in parallel. */
    PowerReading read() {
        try {
            Deadline asked = MonotonicClock.SYSTEM.in(ON_LATELY);
            PowerReading reading = Judgement.of(answers());
            onLately = reading.power() == PowerState.ON ? asked : MonotonicClock.SYSTEM.in(Duration.ZERO);
            return reading;
        } catch (InterruptedException e) {
            return interrupted();
        }
    }

    /** See {@link FencingDevices#test}. */
    PowerReading test() {
        try {
            List<Answer> answers = answers();
            return answers.stream()
                    .map(Answer::reading)
                    .filter(reading -> reading.power() != PowerState.ON)
                    .findFirst()
                    .orElseGet(() -> Judgement.of(answers));
        } catch (InterruptedException e) {
            return interrupted();
        }
    }

    /** Switches the power off, level by level, until the devices report off. */
    PowerReading switchOff() {
        return inTurn(() -> {
            if (onLately.isOver()) {
                PowerReading before = read();
                if (before.isOff()) {
                    return before;
                }
            }
            return offByLevels();
        });
    }

    /** Switches the power on, last level first: a controller is unreachable until its outlet is on. */
    PowerReading switchOn() {
        return inTurn(() -> {
            List<Integer> numbers = new ArrayList<>(levels.keySet());
            Collections.reverse(numbers);
            List<String> failures = new ArrayList<>();
            for (int number : numbers) {
                failures.addAll(failures(order(level(number), Order.ON)));
            }
            return with(failures, read());
        });
    }

    private PowerReading offByLevels() throws InterruptedException {
        List<String> failures = new ArrayList<>();
        PowerReading reading = PowerReading.unknown("no device");
        for (int number : levels.keySet()) {
            LOG.info("fencing {}: power off ordered at level {}: {}", node, number, names(level(number)));
            List<Failure> refused = order(level(number), Order.OFF);
            List<PlacedDevice> answering = refused.isEmpty() ? List.of() : answering(refused);
            if (!answering.isEmpty()) {
                refused = onceMore(refused, answering);
            }
            reading = untilOff(timeout(refused, answering));
            if (closed.getCount() == 0) {
                return PowerReading.unknown("fencing of " + node + " was stopped");
            }
            if (reading.isOff()) {
                LOG.info("fencing {}: {}", node, reading.words());
                return reading;
            }
            List<String> why = refused.isEmpty()
                    ? List.of("level " + number + " accepted the power-off command, but the host is not off after "
                            + offTimeout.toMillis() + " ms")
                    : failures(refused);
            LOG.warn("fencing {}: level {} failed: {}; {}", node, number, String.join("; ", why), reading.words());
            failures.addAll(why);
        }
        return with(failures, reading);
    }

    /** Returns the failed devices that report power on, and so could accept a command. */
    private List<PlacedDevice> answering(List<Failure> failures) throws InterruptedException {
        List<PlacedDevice> failed = failures.stream().map(Failure::device).toList();
        return answers().stream()
                .filter(answer -> answer.reading().power() == PowerState.ON && failed.contains(answer.device()))
                .map(Answer::device)
                .toList();
    }

    /** Resends a lost command to the devices that respond. Running it twice is harmless. */
    private static List<Failure> onceMore(List<Failure> refused, List<PlacedDevice> answering)
            throws InterruptedException {
        List<Failure> still = new ArrayList<>(refused);
        still.removeIf(failure -> answering.contains(failure.device()));
        still.addAll(order(answering, Order.OFF));
        return still;
    }

    /** Returns how long to poll a level before trying the next, or zero if one of its devices is dead. */
    private Duration timeout(List<Failure> refused, List<PlacedDevice> answering) {
        if (refused.isEmpty()) {
            return offTimeout;
        }
        boolean allAnswer = refused.stream().map(Failure::device).allMatch(answering::contains);
        return allAnswer ? Collections.min(List.of(AFTER_FAILURE, offTimeout)) : Duration.ZERO;
    }

    private PowerReading untilOff(Duration limit) throws InterruptedException {
        Deadline deadline = MonotonicClock.SYSTEM.in(limit);
        PowerReading reading = Judgement.of(answers());
        while (!reading.isOff() && !deadline.isOver()) {
            if (closed.await(POLL_EVERY.toMillis(), TimeUnit.MILLISECONDS)) {
                return reading;
            }
            reading = Judgement.of(answers());
        }
        return reading;
    }

    private List<Answer> answers() throws InterruptedException {
        List<CompletableFuture<PowerReading>> asked =
                devices.stream().map(PlacedDevice::read).toList();
        List<Answer> answers = new ArrayList<>();
        for (int i = 0; i < devices.size(); i++) {
            answers.add(new Answer(devices.get(i), get(asked.get(i))));
        }
        return answers;
    }

    /** A device that did not confirm a command. */
    private record Failure(PlacedDevice device, String words) {}

    private static List<Failure> order(List<PlacedDevice> level, Order order) throws InterruptedException {
        var given = level.stream().map(device -> device.order(order)).toList();
        List<Failure> failures = new ArrayList<>();
        for (int i = 0; i < level.size(); i++) {
            PlacedDevice device = level.get(i);
            get(given.get(i)).ifPresent(words -> failures.add(new Failure(device, words)));
        }
        return failures;
    }

    private static <T> T get(CompletableFuture<T> future) throws InterruptedException {
        try {
            return future.get();
        } catch (ExecutionException e) {
            throw new IllegalStateException("a device's future fails", e);
        }
    }

    /** Work that runs under the command lock. */
    private interface Turn {
        PowerReading take() throws InterruptedException;
    }

    private PowerReading inTurn(Turn turn) {
        try {
            if (!orders.tryLock(longest().toMillis(), TimeUnit.MILLISECONDS)) {
                return PowerReading.unknown("another command to the fencing devices of " + node + " is in progress");
            }
            try {
                return turn.take();
            } finally {
                orders.unlock();
            }
        } catch (InterruptedException e) {
            return interrupted();
        }
    }

    /**
     * Returns an upper bound on one power command: an initial read, then for each level two commands, a read between
     * them, and polling until off. The last poll may start just as the timeout ends.
     */
    Duration longest() {
        Duration slowest = devices.stream()
                .map(PlacedDevice::longest)
                .max(Duration::compareTo)
                .orElse(Duration.ZERO);
        return offTimeout
                .plus(POLL_EVERY)
                .plus(slowest.multipliedBy(4))
                .multipliedBy(levels.size())
                .plus(slowest);
    }

    private List<PlacedDevice> level(int number) {
        return levels.getOrDefault(number, List.of());
    }

    private PowerReading interrupted() {
        Thread.currentThread().interrupt();
        return PowerReading.unknown("the power query for " + node + " was interrupted");
    }

    private static PowerReading with(List<String> failures, PowerReading reading) {
        return failures.isEmpty()
                ? reading
                : new PowerReading(reading.power(), String.join("; ", failures) + "; " + reading.words());
    }

    private static List<String> failures(List<Failure> failures) {
        return failures.stream().map(Failure::words).toList();
    }

    private static String names(List<PlacedDevice> level) {
        return level.stream().map(PlacedDevice::name).collect(Collectors.joining(", "));
    }

    @Override
    public void close() {
        closed.countDown();
        devices.forEach(PlacedDevice::close);
    }
}
