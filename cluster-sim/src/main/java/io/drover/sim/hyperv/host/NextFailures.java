package io.drover.sim.hyperv.host;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Failures queued for a host. Each occurs once, in the order queued. Thread-safe.
 *
 * <p>A real host's error codes cannot be provoked at will; here any code can.
 */
public final class NextFailures {
    /** Work that can be made to fail. */
    public enum Work {
        /** The check whether a VM could move. */
        CHECK,
        /** A move, when it begins. */
        MOVE,
        /** The start of a VM. */
        START,
        /** The import of a definition. */
        IMPORT,
        /** The validation of a planned VM. */
        VALIDATE,
        /** The realisation of a planned VM. */
        REALIZE,
        /** A move that succeeds and reports the error as a warning. */
        WARN_OF_MOVE
    }

    private record Failure(String messageId, long hresult, String text) {}

    private final Map<Work, Deque<Failure>> failures = new EnumMap<>(Work.class);
    private final Map<String, Deque<Long>> answers = new TreeMap<>();

    NextFailures() {}

    /**
     * Makes the next work of this kind fail.
     *
     * @param messageId the message or event number; empty for none
     * @param hresult the Windows error code in the message text; 0 for none
     */
    public void fail(Work work, String messageId, long hresult) {
        fail(work, messageId, hresult, "");
    }

    /** The same, with a message. Each of its lines becomes an error of the job. */
    public synchronized void fail(Work work, String messageId, long hresult, String text) {
        failures.computeIfAbsent(work, _ -> new ArrayDeque<>()).add(new Failure(messageId, hresult, text));
    }

    /** Makes the next call of a method, on any object, do nothing and return this value. */
    public synchronized void answer(String method, long returnValue) {
        answers.computeIfAbsent(method, _ -> new ArrayDeque<>()).add(returnValue);
    }

    synchronized Optional<MsvmError> take(Work work, Texts texts, String vm) {
        return Optional.ofNullable(failures.get(work))
                .flatMap(all -> Optional.ofNullable(all.poll()))
                .map(each -> MsvmError.of(
                        each.messageId(),
                        each.hresult(),
                        each.text().isEmpty() ? texts.text("failed") + " '" + vm + "'" : each.text()));
    }

    synchronized Optional<Long> takeAnswer(String method) {
        return Optional.ofNullable(answers.get(method)).flatMap(all -> Optional.ofNullable(all.poll()));
    }
}
