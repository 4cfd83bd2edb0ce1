package io.drover.hyperv.management;

import io.drover.hyperv.wsman.CimException;
import io.drover.hypervisor.HypervisorException;
import io.drover.model.BackOff;
import io.drover.platform.polling.MonotonicClock;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps answers that take a call for each VM or disk. A survey uses what is known and notes what is missing, and the
 * missing is asked for a few at a time. Thread-safe.
 */
final class Lookups<V> {
    private static final Logger LOG = LoggerFactory.getLogger(Lookups.class);
    /** The most calls with which an agent's survey is delayed. */
    static final int AT_A_TIME = 50;

    /** What is looked up changes rarely, and only by an administrator. */
    private static final Duration KEPT = Duration.ofHours(1);

    private static final BackOff RETRY = new BackOff(Duration.ofSeconds(5), Duration.ofMinutes(5));

    private final Function<String, V> ask;
    private final int atATime;
    private final MonotonicClock timer;
    private final Map<String, Answer<V>> answers = new ConcurrentHashMap<>();
    private final Set<String> missing = ConcurrentHashMap.newKeySet();

    /** An answer, with the {@link MonotonicClock#nanos} at which it is asked for again. */
    private record Answer<V>(Optional<V> value, long until, int failures) {}

    /** Takes the call, which may throw {@link HypervisorException} or {@link CimException}. */
    Lookups(Function<String, V> ask, int atATime, MonotonicClock timer) {
        this.timer = timer;
        this.ask = ask;
        this.atATime = atATime;
    }

    Optional<V> get(String key) {
        want(key);
        return known(key);
    }

    /** Drops the answers that no longer hold. */
    void forget(Predicate<String> isOutdated) {
        answers.keySet().removeIf(isOutdated);
        missing.removeIf(isOutdated);
    }

    /** Returns the last answer, without asking for a new one. */
    Optional<V> known(String key) {
        return Optional.ofNullable(answers.get(key)).flatMap(Answer::value);
    }

    /** Returns whether a key has been asked for, and only in vain. */
    boolean hasFailed(String key) {
        return Optional.ofNullable(answers.get(key))
                .filter(answer -> answer.value().isEmpty())
                .isPresent();
    }

    /** Notes a key as missing, unless its answer is recent. */
    void want(String key) {
        Answer<V> known = answers.get(key);
        if (known == null || timer.since(known.until()).isPositive()) {
            missing.add(key);
        }
    }

    boolean isBehind() {
        return !missing.isEmpty();
    }

    /** Asks for some of what is missing. After a failure, the last answer stays. */
    void catchUp() {
        catchUp(key -> false);
    }

    /** The same, but some keys stay unknown for now. */
    void catchUp(Predicate<String> isSkipped) {
        missing.removeIf(isSkipped);
        answers.values().removeIf(answer -> timer.since(answer.until()).compareTo(KEPT) > 0);
        for (String key : missing.stream().limit(atATime).toList()) {
            missing.remove(key);
            try {
                answers.put(key, new Answer<>(Optional.of(ask.apply(key)), timer.nanos() + KEPT.toNanos(), 0));
            } catch (HypervisorException | CimException e) {
                LOG.debug("{}: {}", key, e.getMessage());
                Answer<V> last = answers.getOrDefault(key, new Answer<>(Optional.empty(), 0, 0));
                int failures = last.failures() + 1;
                answers.put(
                        key,
                        new Answer<>(
                                last.value(),
                                timer.nanos() + RETRY.after(failures).toNanos(),
                                failures));
            }
        }
    }
}
