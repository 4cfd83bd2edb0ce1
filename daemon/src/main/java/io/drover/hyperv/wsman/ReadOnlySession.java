package io.drover.hyperv.wsman;

import io.drover.platform.polling.Deadline;
import io.drover.platform.polling.MonotonicClock;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;

/** A session that sends nothing but reads, and nothing at all once its time is over. Thread-safe. */
public final class ReadOnlySession implements CimSession {
    /** Some things can be read only through a method. None of these opens a VM's disk. docs/inspect.md lists them. */
    private static final Set<String> READING = Set.of(
            "MSCluster_Resource.GetPossibleOwners",
            "MSFT_HgsKeyProtector.ConvertToByRawBytes",
            "Msvm_SecurityService.GetKeyProtector",
            "Msvm_VirtualSystemManagementService.GetSummaryInformation",
            "Msvm_VirtualSystemMigrationService.GetSystemCompatibilityVectors",
            "StdRegProv.EnumKey",
            "StdRegProv.GetBinaryValue",
            "StdRegProv.GetDWORDValue");

    private final CimSession session;
    private final Deadline end;

    /** A third of the limit. A provider that hangs then leaves the time to read the VMs without it. */
    private final Duration forCluster;

    /** Takes over a session, whose calls all end within the limit. */
    public ReadOnlySession(CimSession session, Duration limit) {
        this.session = session;
        this.end = MonotonicClock.SYSTEM.in(limit);
        this.forCluster = limit.dividedBy(3);
    }

    @Override
    public CimInstance get(CimReference target, Duration within) {
        return inTime(within, left -> session.get(target, left));
    }

    @Override
    public void enumerate(CimQuery query, Duration within, Consumer<? super CimInstance> each) {
        inTime(patience(query.namespace(), within), left -> session.enumerate(query, left))
                .forEach(each);
    }

    /** The person who has set the limit has chosen how long to wait for storage, and for a cluster with many roles. */
    private Duration patience(CimNamespace namespace, Duration within) {
        if (namespace.isSlow()) {
            return ChronoUnit.FOREVER.getDuration();
        }
        return namespace.equals(CimNamespace.CLUSTER) && forCluster.compareTo(within) > 0 ? forCluster : within;
    }

    @Override
    public List<CimReference> references(CimQuery query, Duration within) {
        return inTime(within, left -> session.references(query, left));
    }

    /** Throws {@link IllegalStateException} for a method that may change something, because only a bug asks for one. */
    @Override
    public CimResult invoke(CimInvocation invocation, Duration within) {
        String method = invocation.target().cimClass().name() + "." + invocation.method();
        if (!READING.contains(method)) {
            throw new IllegalStateException(method + " was not sent (expected: a method that only reads)");
        }
        return inTime(within, left -> session.invoke(invocation, left));
    }

    @Override
    public CimIdentity identify(Duration within) {
        return inTime(within, session::identify);
    }

    private <T> T inTime(Duration within, Function<Duration, T> call) {
        Duration left = Duration.ofNanos(end.remainingNs());
        boolean isCut = left.compareTo(within) < 0;
        if (left.toMillis() <= 0) {
            throw overdue().build();
        }
        try {
            return call.apply(isCut ? left : within);
        } catch (CimException e) {
            if (e.kind() != CimException.Kind.TIMED_OUT) {
                throw e;
            }
            String slow = "no answer within " + within.toSeconds() + " s";
            throw (isCut ? overdue() : CimException.of(e.kind(), slow)).cause(e).build();
        }
    }

    private static CimException.Builder overdue() {
        return CimException.of(CimException.Kind.TIMED_OUT, "no answer within the time limit");
    }

    @Override
    public void close() {
        session.close();
    }
}
