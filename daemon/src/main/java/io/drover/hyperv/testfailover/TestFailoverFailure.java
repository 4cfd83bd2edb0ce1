package io.drover.hyperv.testfailover;

import io.drover.hyperv.calls.HostRefusal;
import io.drover.hyperv.calls.HypervProblem;
import io.drover.hyperv.failover.ShareFailures;
import io.drover.hyperv.wsman.CimException;
import io.drover.hypervisor.HypervisorException;
import java.io.IOException;
import java.util.EnumSet;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/** A step of a test failover has failed, or the test failover cannot begin. */
public final class TestFailoverFailure extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** These say how a host is set up or what it is short of, and nothing about how it treats definitions. */
    private static final Set<HypervProblem> OF_SETUP = EnumSet.of(
            HypervProblem.AUTH_DELEGATION,
            HypervProblem.AUTH_SPN,
            HypervProblem.ACCESS_DENIED,
            HypervProblem.HOST_POLICY,
            HypervProblem.KEY_MISSING,
            HypervProblem.SAVED_STATE,
            HypervProblem.INCOMPATIBLE_CPU,
            HypervProblem.INCOMPATIBLE_VERSION);

    /** What a failure is due to. */
    public enum Blame {
        /** The host has got a failover or a retirement wrong. */
        HOST,
        /** Anything that proves nothing about that, such as a missing right. */
        CIRCUMSTANCES,
        /** The test failover cannot go on, because its command or an agent has gone. */
        INTERRUPTION
    }

    private final Blame blame;

    public TestFailoverFailure(Blame blame, String message) {
        super(message);
        this.blame = blame;
    }

    public Blame blame() {
        return blame;
    }

    static TestFailoverFailure wrong(String message) {
        return new TestFailoverFailure(Blame.HOST, message);
    }

    public static TestFailoverFailure hindered(String message) {
        return new TestFailoverFailure(Blame.CIRCUMSTANCES, message);
    }

    static TestFailoverFailure hindered(HypervisorException failure) {
        TestFailoverFailure result =
                hindered(failure.getMessage() + (failure.remedy().isEmpty() ? "" : "; " + failure.remedy()));
        result.initCause(failure);
        return result;
    }

    static TestFailoverFailure hindered(IOException failure) {
        return hindered(ShareFailures.exception(failure));
    }

    /** Judges a failed failover or retirement. Only a host's own clear answer counts against it. */
    static TestFailoverFailure judged(HypervisorException failure) {
        boolean isAnswer = switch (failure.kind()) {
            case REFUSED, SAVED_STATE_UNUSABLE, STORAGE_LOCKED, IMPORT_FAILED, FAILED -> true;
            case UNREACHABLE,
                    NO_SUCH_GUEST,
                    STORAGE_UNREACHABLE,
                    STORAGE_AWAY,
                    CONFIGURATION_LOST,
                    COPYING,
                    STORAGE_FULL,
                    OUT_OF_MEMORY,
                    NO_SLOT,
                    TIMEOUT -> false;
        };
        boolean isOfCall = Stream.<Throwable>iterate(failure, Objects::nonNull, Throwable::getCause)
                .anyMatch(CimException.class::isInstance);
        boolean isOfSetup = OF_SETUP.stream().anyMatch(problem -> HostRefusal.is(failure, problem));
        return isAnswer && !isOfCall && !isOfSetup && !Thread.currentThread().isInterrupted()
                ? wrong(String.valueOf(failure.getMessage()))
                : hindered(failure);
    }
}
