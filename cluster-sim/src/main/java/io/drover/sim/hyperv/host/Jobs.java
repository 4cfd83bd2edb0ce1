package io.drover.sim.hyperv.host;

import io.drover.sim.hyperv.misbehaviour.Misbehaviour;
import io.drover.sim.hyperv.misbehaviour.Misbehaviours;
import io.drover.sim.hyperv.repository.CimObject;
import io.drover.sim.hyperv.repository.Ref;
import io.drover.sim.hyperv.schema.Schema;
import io.drover.sim.hyperv.schema.SchemaClass;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** The jobs of one host. Not thread-safe. */
final class Jobs {
    /** How long a finished job can still be queried. */
    static final Duration KEPT = Duration.ofMinutes(5);

    private final Schema schema;
    private final Timeline timeline;
    private final Misbehaviours misbehaviours;
    private final String host;
    private final Texts texts;
    private final Map<String, Job> jobs = new LinkedHashMap<>();
    private Duration totalLength = Duration.ZERO;

    Jobs(Schema schema, Timeline timeline, Misbehaviours misbehaviours, String host, Texts texts) {
        this.schema = schema;
        this.timeline = timeline;
        this.misbehaviours = misbehaviours;
        this.host = host;
        this.texts = texts;
    }

    /** Starts a job that runs until it is explicitly ended. */
    Job begin(String className, int jobType, Duration expected, Map<String, Object> details) {
        SchemaClass type = schema.get(Schema.VIRTUALIZATION, className);
        String id = UUID.randomUUID().toString().toUpperCase(Locale.ROOT);
        Job job = new Job(id, type, jobType, timeline.instant(), expected, details);
        jobs.put(id, job);
        totalLength = totalLength.plus(expected);
        return job;
    }

    /** Starts a job that does its work after the given time, then succeeds unless the work ended it. */
    Job run(String className, int jobType, Duration length, List<Ref> affected, Consumer<Job> work) {
        Job job = begin(className, jobType, length, Map.of());
        job.affected.addAll(affected);
        timeline.after(length, () -> {
            if (!job.isOver()) {
                work.accept(job);
                if (!job.isOver()) {
                    succeed(job);
                }
            }
        });
        return job;
    }

    /** Returns how long all jobs so far were to take, added up. */
    Duration totalLength() {
        return totalLength;
    }

    void succeed(Job job) {
        boolean hasWarnings = misbehaviours.has(Misbehaviour.JOB_WITH_WARNINGS) || !job.problems.isEmpty();
        job.errorCode = misbehaviours.has(Misbehaviour.JOB_ERROR_CODE_WITH_SUCCESS) ? ReturnCode.FAILED : 0;
        end(job, hasWarnings ? Job.COMPLETED_WITH_WARNINGS : Job.COMPLETED);
    }

    void fail(Job job, List<MsvmError> problems) {
        // A real host first says only that the operation has failed.
        List<MsvmError> entries = new ArrayList<>(List.of(MsvmError.of("", 0, texts.text("job-failed"))));
        problems.forEach(problem ->
                problem.message().lines().forEach(line -> entries.add(MsvmError.of(problem.messageId(), 0, line))));
        if (misbehaviours.has(Misbehaviour.ERRORS_JOINED)) {
            job.problems.add(MsvmError.of(
                    entries.getLast().messageId(),
                    0,
                    entries.stream().map(MsvmError::message).collect(Collectors.joining("\r\n\r\n"))));
        } else {
            job.problems.addAll(entries);
        }
        job.errorCode = ReturnCode.FAILED;
        end(job, Job.EXCEPTION);
    }

    void end(Job job, int state) {
        if (job.isOver()) {
            return;
        }
        job.state = state;
        job.isCancellable = false;
        job.endedAt = Optional.of(timeline.instant());
        if (misbehaviours.has(Misbehaviour.JOB_FORGOTTEN)) {
            jobs.remove(job.id);
        }
    }

    /** Discards all jobs and their pending work. */
    void forgetAll() {
        List.copyOf(jobs.values()).forEach(job -> end(job, Job.KILLED));
        jobs.clear();
    }

    List<Job> all() {
        Instant now = timeline.instant();
        jobs.values()
                .removeIf(job ->
                        job.endedAt.map(end -> !now.isBefore(end.plus(KEPT))).orElse(false));
        return List.copyOf(jobs.values());
    }

    Optional<Job> find(String id) {
        return all().stream().filter(job -> job.id.equalsIgnoreCase(id)).findFirst();
    }

    List<CimObject> objects(SchemaClass type) {
        return all().stream()
                .filter(job -> job.type.equals(type))
                .map(this::object)
                .toList();
    }

    private CimObject object(Job job) {
        Instant now = timeline.instant();
        CimObject object = new CimObject(job.type)
                .with("Cancellable", job.isCancellable)
                .with("Caption", texts.text("job"))
                .with("DeleteOnCompletion", false)
                .with("Description", texts.text("job"))
                .with("ElapsedTime", Duration.between(job.submittedAt, job.endedAt.orElse(now)))
                .with("ElementName", texts.text("job"))
                .with("ErrorCode", job.errorCode)
                .with("HealthState", 5L)
                .with("InstallDate", Instant.parse("1601-01-01T00:00:00Z"))
                .with("InstanceID", job.id)
                .with("JobState", (long) job.state)
                .with("JobStatus", texts.text(job.state == Job.RUNNING ? "job-running" : "job-over"))
                .with("JobType", (long) job.jobType)
                .with("LocalOrUtcTime", 2L)
                .with("Name", texts.text("job"))
                .with("Notify", "")
                .with("OperationalStatus", List.of(2L))
                .with("Owner", "NT AUTHORITY\\SYSTEM")
                .with("PercentComplete", job.percent(now))
                .with("Priority", 0L)
                .with("RecoveryAction", 0L)
                .with("StartTime", job.submittedAt)
                .with("Status", "OK")
                .with("StatusDescriptions", List.of(texts.text("ok")))
                .with("TimeBeforeRemoval", KEPT)
                .with("TimeOfLastStateChange", job.endedAt.orElse(job.submittedAt))
                .with("TimeSubmitted", job.submittedAt);
        if (!job.problems.isEmpty()) {
            String all = String.join(
                    "\n", job.problems.stream().map(MsvmError::message).toList());
            object.with("ErrorDescription", all)
                    .with("ErrorSummaryDescription", job.problems.get(0).message());
        }
        job.details.forEach(object::with);
        return object;
    }

    /** Implements a job's RequestStateChange: 4 ends it cleanly, 5 immediately. */
    Map<String, Object> change(String id, Map<String, Object> inputs) {
        if (inputs.containsKey("TimeoutPeriod")) {
            return MethodResult.of(ReturnCode.TIMEOUT_NOT_SUPPORTED);
        }
        Job job = find(id).orElseThrow();
        long requested = inputs.get("RequestedState") instanceof Long number ? number : 0;
        if (requested != 4 && requested != 5) {
            return MethodResult.of(ReturnCode.INVALID_PARAMETER);
        }
        if (!job.isCancellable) {
            return MethodResult.of(ReturnCode.INVALID_STATE);
        }
        if (requested == 4 && misbehaviours.has(Misbehaviour.TERMINATE_IGNORED)) {
            return MethodResult.of(ReturnCode.DONE);
        }
        job.undo.run();
        job.errorCode = ReturnCode.FAILED;
        end(job, requested == 4 ? Job.TERMINATED : Job.KILLED);
        return MethodResult.of(ReturnCode.DONE);
    }

    /** Implements GetErrorEx. */
    Map<String, Object> errors(String id) {
        Job job = find(id).orElseThrow();
        List<String> texts =
                job.problems.stream().map(each -> each.instance(schema, host)).toList();
        return MethodResult.done("Errors", texts);
    }

    /** Implements GetError, which returns only the first error. */
    Map<String, Object> error(String id) {
        return find(id).orElseThrow().problems.stream()
                .findFirst()
                .map(each -> MethodResult.done("Error", each.instance(schema, host)))
                .orElse(MethodResult.of(ReturnCode.DONE));
    }
}
