package io.drover.hyperv.calls;

import io.drover.hyperv.calls.ErrorCodes.HostError;
import io.drover.hyperv.wsman.CimClass;
import io.drover.hyperv.wsman.CimException;
import io.drover.hyperv.wsman.CimInstance;
import io.drover.hyperv.wsman.CimInvocation;
import io.drover.hyperv.wsman.CimNamespace;
import io.drover.hyperv.wsman.CimQuery;
import io.drover.hyperv.wsman.CimReference;
import io.drover.hyperv.wsman.CimResult;
import io.drover.hyperv.wsman.CimSession;
import io.drover.hyperv.wsman.InstanceText;
import io.drover.hypervisor.HypervisorException;
import io.drover.hypervisor.HypervisorException.Kind;
import io.drover.platform.polling.Deadline;
import io.drover.platform.polling.MonotonicClock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Makes calls to one host. Enumerations are retried once after a broken response; methods never are. */
public final class HostCalls {
    /** Asks {@link #endJob} for a clean stop. */
    public static final int TERMINATE = 4;

    /** Asks {@link #endJob} for a stop at once. */
    public static final int KILL = 5;

    /** How long to wait for a job to stop cleanly. */
    public static final Duration STOP_TIMEOUT = Duration.ofSeconds(10);

    private static final Logger LOG = LoggerFactory.getLogger(HostCalls.class);
    public static final Duration CALL = Duration.ofSeconds(20);

    /** After a reboot, storage queries have been seen to take almost four minutes. */
    private static final Duration SLOW_CALL = Duration.ofMinutes(5);

    /** How long a host may fail to report on a job before the wait is abandoned. */
    public static final Duration SILENCE = Duration.ofSeconds(30);

    /** How the VirtualSystemType of every kind of checkpoint begins. */
    public static final String CHECKPOINT = "Microsoft:Hyper-V:Snapshot:";

    public static final long DONE = 0;
    public static final long JOB_STARTED = 4096;

    /** Keys that identify an instance within its class. */
    private static final List<String> IDENTIFIERS = List.of("Name", "InstanceID");

    private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(200);
    private static final long POLL_NANOS_MIN = TimeUnit.MILLISECONDS.toNanos(10);

    private final CimSession session;
    private final MonotonicClock timer;
    private final OptionalFeatures features = new OptionalFeatures();
    private final HostQueries queries;

    /** Creates calls that wait in real time. */
    public HostCalls(CimSession session) {
        this(session, MonotonicClock.SYSTEM);
    }

    public HostCalls(CimSession session, MonotonicClock timer) {
        this.session = session;
        this.timer = timer;
        this.queries = new HostQueries(session, features, timer::nanos);
    }

    /** Returns the clock for all waits for this host, and for the age of its answers. */
    public MonotonicClock timer() {
        return timer;
    }

    public OptionalFeatures features() {
        return features;
    }

    public static CimClass type(String name) {
        return CimNamespace.VIRTUALIZATION.cimClass(name);
    }

    public static CimReference management() {
        return type("Msvm_VirtualSystemManagementService").singleton();
    }

    public static CimReference migrations() {
        return type("Msvm_VirtualSystemMigrationService").singleton();
    }

    public static CimReference images() {
        return type("Msvm_ImageManagementService").singleton();
    }

    public static CimReference vm(String guid) {
        return system(guid);
    }

    /** Returns a reference to a VM by identifier, or to the host by name. */
    public static CimReference system(String name) {
        return system("Msvm_ComputerSystem", name);
    }

    /** Returns a reference to the settings of a real or planned VM. */
    public static CimReference settingsOf(String guid) {
        return CimReference.of(type("Msvm_VirtualSystemSettingData"), "InstanceID", "Microsoft:" + guid);
    }

    public static CimReference planned(String guid) {
        return system("Msvm_PlannedComputerSystem", guid);
    }

    private static CimReference system(String type, String guid) {
        return CimReference.of(type(type), Map.of("CreationClassName", type, "Name", guid));
    }

    public List<CimInstance> list(String what, CimQuery query) {
        return list(what, query, limitOf(query));
    }

    /** Like {@link #list(String, CimQuery)}, with a time limit of its own. */
    public List<CimInstance> list(String what, CimQuery query, Duration within) {
        try {
            return queries.list(query, within);
        } catch (CimException e) {
            throw ErrorCodes.exception("cannot read " + what, e);
        }
    }

    /** Like {@link #list}, but returns the host's own references to the objects. */
    public List<CimReference> references(String what, CimQuery query) {
        try {
            return session.references(query, limitOf(query));
        } catch (CimException e) {
            throw ErrorCodes.exception("cannot read " + what, e);
        }
    }

    /** Returns why Kerberos gives no ticket, while calls use a local login instead. */
    public Optional<String> kerberosOutage() {
        return session.kerberosOutage();
    }

    /** Returns when the Kerberos tickets expire, if their renewal is overdue. */
    public Optional<Instant> unrenewedTicketEnd() {
        return session.unrenewedTicketEnd();
    }

    /** Returns when the certificate of the host's WinRM expires; empty before its first answer, and without TLS. */
    public Optional<Instant> certificateEnd() {
        return session.certificate().map(found -> found.getNotAfter().toInstant());
    }

    /** Like {@link #list}, for a class or namespace that some hosts lack. Those have no such objects. */
    public List<CimInstance> listIfKnown(String what, CimQuery query) {
        try {
            return listOrThrow(query);
        } catch (CimException e) {
            if (queries.isClassMissing(query, e)) {
                return List.of();
            }
            throw ErrorCodes.exception("cannot read " + what, e);
        }
    }

    /**
     * Like {@link #list}, for a class in {@link OptionalFeatures}. Returns no objects if the class is missing, denied or
     * broken, so an empty result proves nothing. Still fails if the host is unreachable.
     */
    public List<CimInstance> listOptional(String what, CimQuery query) {
        try {
            return listOrThrow(query);
        } catch (CimException e) {
            if (HostQueries.isUnavailable(e)) {
                return List.of();
            }
            throw ErrorCodes.exception("cannot read " + what, e);
        }
    }

    /** Like {@link #list}, for callers that interpret failures themselves. */
    public List<CimInstance> listOrThrow(CimQuery query) {
        return queries.list(query, limitOf(query));
    }

    static Duration limitOf(CimQuery query) {
        return query.namespace().isSlow() ? SLOW_CALL : CALL;
    }

    /**
     * Returns whether a query has any row, and reads no further.
     *
     * @throws CimException if the host does not tell
     */
    public boolean hasAny(CimQuery query) {
        return !session.enumerate(query.first(1).withBatch(2), limitOf(query)).isEmpty();
    }

    /** Returns the settings of the given type for a real or planned VM. */
    public List<CimInstance> settings(String type, String guid) {
        return list("the settings of a VM", settingsQuery(type, guid));
    }

    /** Returns the settings of each checkpoint of a real or planned VM. */
    public List<CimInstance> checkpoints(String guid) {
        return list("the checkpoints of a VM", ownedBy("Msvm_VirtualSystemSettingData", guid)).stream()
                .filter(each -> each.text("VirtualSystemType").orElse("").startsWith(CHECKPOINT))
                .toList();
    }

    /** Returns the query for the objects of a class that name a VM as their owner. */
    public static CimQuery ownedBy(String type, String guid) {
        return CimQuery.where(type(type), "VirtualSystemIdentifier", guid);
    }

    /** Returns the query of {@link #settings}. */
    public static CimQuery settingsQuery(String type, String guid) {
        return CimQuery.of(
                CimNamespace.VIRTUALIZATION,
                "SELECT * FROM " + type + " WHERE InstanceID LIKE 'Microsoft:" + guid + "%'");
    }

    public Optional<CimInstance> get(String what, CimReference target) {
        try {
            return Optional.of(read(target));
        } catch (CimException e) {
            if (e.kind() == CimException.Kind.NOT_FOUND) {
                return Optional.empty();
            }
            throw ErrorCodes.exception("cannot read " + what, e);
        }
    }

    /** Reads an object, rejecting a response about a different one, such as a VM of the same name. */
    private CimInstance read(CimReference target) {
        CimInstance found = session.get(target, CALL);
        for (String key : IDENTIFIERS) {
            Optional<String> wanted = target.key(key);
            Optional<String> told = found.text(key);
            if (wanted.isPresent()
                    && told.filter(wanted.get()::equalsIgnoreCase).isEmpty()) {
                throw CimException.of(
                                CimException.Kind.INTERNAL_ERROR,
                                "the host was asked for " + target + " and answers about "
                                        + told.map(each -> "'" + each + "'").orElse("an object without " + key))
                        .remedy("expected: an answer about the same object; restart the service vmms if it stays so")
                        .build();
            }
        }
        return found;
    }

    /** Invokes a method that responds immediately, accepting any return value. */
    public CimResult call(String what, CimInvocation invocation) {
        try {
            CimResult result = session.invoke(invocation, CALL);
            var _ = result.returnValue(); // A response must have a return value.
            return result;
        } catch (CimException e) {
            throw ErrorCodes.exception(what, e);
        }
    }

    /** Like {@link #call}, for callers that handle a lost response themselves. */
    public CimResult callOrThrow(CimInvocation invocation) {
        return session.invoke(invocation, CALL);
    }

    /**
     * Invokes a method and waits for its job to succeed.
     *
     * @throws HypervisorException if the method or the job fails; with {@link Kind#TIMEOUT} if the job makes no
     *     progress within the given time
     */
    public JobEnd run(String what, CimInvocation invocation, Duration within) {
        return end(what, call(what, invocation), within);
    }

    /** Like {@link #run}, for a kind of job that comes many times in a row. */
    public void run(String what, CimInvocation invocation, Duration within, JobPace pace) {
        var _ = end(what, call(what, invocation), within, pace);
    }

    /** Changes the settings of a VM's devices, and fails as {@link #run} does. */
    public void modifyResources(String what, List<InstanceText> changes, Duration within) {
        run(
                what,
                CimInvocation.of(management(), "ModifyResourceSettings")
                        .instances("ResourceSettings", changes)
                        .build(),
                within);
    }

    /** Like {@link #run}, for a method that has already returned. */
    public JobEnd end(String what, CimResult result, Duration within) {
        return end(what, result, within, new JobPace());
    }

    private JobEnd end(String what, CimResult result, Duration within, JobPace pace) {
        if (result.returnValue() == DONE) {
            return new JobEnd(true, List::of);
        }
        if (result.returnValue() != JOB_STARTED) {
            throw ErrorCodes.exception(what, result);
        }
        return await(what, result.reference("Job").orElseThrow(() -> noJob(what)), within, pace);
    }

    private static HypervisorException noJob(String what) {
        return ErrorCodes.exception(
                what, HypervProblem.INVALID_CALL, "the host started a job but did not return its ID");
    }

    /**
     * The result of a job that did not fail.
     *
     * @param isKnown false if the host has forgotten the job; check the VM instead
     */
    public record JobEnd(boolean isKnown, Supplier<List<HostError>> messages) {
        /** Asks the host for the messages that the job has reported despite its success. */
        public List<HostError> warnings() {
            return messages.get();
        }
    }

    private JobEnd await(String what, CimReference job, Duration within, JobPace pace) {
        long begun = timer.nanos();
        Deadline end = timer.in(within);
        int percent = 0;
        timer.sleep(pace.firstWait());
        while (true) {
            long asked = timer.nanos();
            JobView view = poll(job);
            switch (view.stage()) {
                case GONE -> {
                    return new JobEnd(false, List::of);
                }
                case SUCCEEDED -> {
                    pace.succeeded(view.elapsed(), Duration.ofNanos(asked - begun), timer.since(asked));
                    return new JobEnd(true, () -> errors(job));
                }
                case FAILED -> {
                    List<HostError> errors = errors(job);
                    throw ErrorCodes.exception(what, errors.isEmpty() ? view.asErrors() : errors);
                }
                case RUNNING -> {
                    long now = timer.nanos();
                    if (view.percent() > percent) {
                        percent = view.percent();
                        end = timer.in(within);
                    }
                    pause(what, end, untilNextPoll(view.percent(), now - begun, now - asked));
                }
            }
        }
    }

    /** Returns the nanoseconds to wait. They are fewer than usual if the job's pace says that it ends before. */
    static long untilNextPoll(int percent, long ageNanos, long pollNanos) {
        if (percent == 0) {
            return POLL_NANOS;
        }
        long left = ageNanos * (100 - percent) / percent;
        // A job that stalls just before its end is looked at more and more rarely.
        long least = Math.max(POLL_NANOS_MIN, ageNanos / 20);
        return Math.min(POLL_NANOS, Math.max(least, left - pollNanos));
    }

    /** Waits between two polls of the host. Throws a {@link HypervisorException} if the thread is interrupted. */
    public void pause(String what) {
        sleep(what, POLL_NANOS);
    }

    /** The same, but throws one of the kind {@link Kind#TIMEOUT} instead once the deadline is over. */
    public void pause(String what, Deadline end) {
        pause(what, end, POLL_NANOS);
    }

    private void pause(String what, Deadline end, long nanos) {
        if (end.isOver()) {
            String text = what + ": it exceeded its time limit";
            throw new HypervisorException(
                    Kind.TIMEOUT, text, HypervProblem.TIMEOUT.remedy(), new TimeoutException(text));
        }
        sleep(what, nanos);
    }

    private void sleep(String what, long nanos) {
        if (!timer.sleep(Duration.ofNanos(nanos))) {
            throw new HypervisorException(Kind.FAILED, what + ": interrupted", "try again");
        }
    }

    /** Polls a job. Broken responses are retried until the host has been silent for too long. */
    public JobView poll(CimReference job) {
        Deadline end = timer.in(SILENCE);
        while (true) {
            try {
                return JobView.of(read(job));
            } catch (CimException e) {
                if (e.kind() == CimException.Kind.NOT_FOUND) {
                    return JobView.GONE;
                }
                if (e.kind() == CimException.Kind.CANCELLED || end.isOver()) {
                    throw ErrorCodes.exception("cannot read the progress of a Hyper-V job", e);
                }
                pause("waiting for a job of the host", end);
            }
        }
    }

    public List<HostError> errors(CimReference job) {
        try {
            CimResult result =
                    session.invoke(CimInvocation.of(job, "GetErrorEx").build(), CALL);
            return HostError.parse(result.texts("Errors"));
        } catch (CimException e) {
            return List.of();
        }
    }

    /**
     * Asks a job to stop: 4 cleanly, 5 immediately. A job that no longer exists counts as stopped.
     *
     * @return false if the host rejects the request for now; a waiting caller should retry
     */
    public boolean endJob(CimReference job, int requestedState) {
        try {
            long answer = session.invoke(
                            CimInvocation.of(job, "RequestStateChange")
                                    .number("RequestedState", requestedState)
                                    .build(),
                            CALL)
                    .returnValue();
            return answer == DONE || answer == JOB_STARTED;
        } catch (CimException e) {
            LOG.debug("a job of the host cannot be ended now: {}", e.getMessage());
            return e.kind() == CimException.Kind.NOT_FOUND || e.isOutcomeUnknown();
        }
    }

    public void close() {
        session.close();
    }
}
