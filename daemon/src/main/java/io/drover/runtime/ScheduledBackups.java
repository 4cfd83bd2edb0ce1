package io.drover.runtime;

import io.drover.api.ClusterServiceServer;
import io.drover.model.event.EventKind;
import io.drover.model.event.Reason;
import io.drover.model.event.Severity;
import io.drover.model.problem.RequestException;
import io.drover.platform.backup.BackupFile;
import io.drover.platform.backup.BackupFolder;
import io.drover.proto.v1.Backup;
import io.drover.proto.v1.ClusterServiceGrpc;
import io.drover.proto.v1.GetConfigRequest;
import io.drover.proto.v1.GetStatusRequest;
import io.drover.proto.v1.GetStatusResponse;
import io.drover.runtime.process.EventLoop;
import io.drover.runtime.process.Reasons;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.concurrent.CompletionException;
import java.util.function.BooleanSupplier;

/** Backs the cluster up into a voter's data folder. Blocks, so it has a thread of its own. */
record ScheduledBackups(
        Path dataDirectory, BooleanSupplier isVoter, ClusterServiceServer service, InstantSource clock, Reasons reasons)
        implements Runnable {
    private static final Duration FIRST = Duration.ofMinutes(2);
    private static final Duration EVERY = Duration.ofHours(1);

    /** Takes backups until the result is closed. */
    AutoCloseable start() {
        EventLoop loop = new EventLoop("drover-backups", clock, Thread.NORM_PRIORITY);
        loop.after(FIRST, this);
        loop.every(EVERY, this);
        return loop;
    }

    @Override
    public void run() {
        if (!isVoter.getAsBoolean()) {
            return;
        }
        try {
            GetStatusResponse status = StatusPages.call(
                    service, ClusterServiceGrpc.getGetStatusMethod(), GetStatusRequest.getDefaultInstance());
            // A disarmed cluster may have lost its records, and the newest backup should be the one to restore.
            if (!status.getCoordinator().isEmpty()
                    && !status.getSettings().getFailover().getDisarmed()) {
                Backup backup = BackupFile.of(
                        status,
                        StatusPages.call(
                                service,
                                ClusterServiceGrpc.getGetConfigMethod(),
                                GetConfigRequest.newBuilder().setForBackup(true).build()));
                new BackupFolder(dataDirectory.resolve("backups")).add(backup, clock.instant());
            }
        } catch (IOException | RequestException | CompletionException e) {
            reasons.tell(
                    Reason.of(Severity.WARNING, EventKind.BACKUP_FAILED, Reason.CLUSTER, "is not backed up: " + e));
        }
    }
}
