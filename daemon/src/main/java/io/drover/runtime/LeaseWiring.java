package io.drover.runtime;

import io.drover.config.AgentConfig;
import io.drover.disk.BootMark;
import io.drover.disk.DeadlineFile;
import io.drover.disk.NodeDisk;
import io.drover.metrics.LeaseMetrics;
import io.drover.model.Problem;
import io.drover.model.ProblemException;
import io.drover.model.ProblemKind;
import io.drover.node.LeaseParts;
import io.drover.node.guard.GuardPage;
import io.drover.node.lease.LeaseKeeper;
import io.drover.node.lease.LocalVoter;
import io.drover.node.lease.VoterAccess;
import io.drover.node.port.Disk;
import io.drover.node.port.Failures;
import io.drover.node.port.Log;
import io.drover.node.port.NodeObserver;
import io.drover.runtime.guard.CodeInMemory;
import io.drover.runtime.guard.GuardProcess;
import io.drover.runtime.host.HostTime;
import io.drover.runtime.process.Closing;
import io.drover.runtime.process.EventLoop;
import io.drover.transport.Channels;
import io.drover.transport.lease.LeaseClient;
import java.io.IOException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Supplier;

/** Wires up a node's lease components on a host. */
final class LeaseWiring {
    private LeaseWiring() {}

    /**
     * Opens the components and starts renewing.
     *
     * @throws ProblemException if the data directory cannot be used
     */
    static LeaseParts open(
            AgentConfig config,
            InstantSource clock,
            Supplier<Channels> channels,
            Log log,
            NodeObserver observer,
            LeaseMetrics metrics,
            Closing closing) {
        Path data = config.dataDirectory();
        try {
            Path deadlines = GuardProcess.deadlines(data);
            BootMark boot =
                    DeadlineFile.presentRun(deadlines, BootMark.ofKernel(), InstantSource.system(), System.nanoTime());
            GuardPage page = DeadlineFile.open(deadlines, boot);
            NodeDisk disk = closing.add("disk", new NodeDisk(data, GuardProcess.folder(data), boot));
            Disk.LeaseRecord kept = disk.lease();
            HostTime time = new HostTime();
            LocalVoter localVoter = new LocalVoter(config.node(), kept.terms(), disk.voter(), disk, time);
            localVoter.open().toCompletableFuture().join();
            LeaseClient client = closing.add("lease channels", new LeaseClient(channels));
            VoterAccess access = new VoterAccess(config.node(), localVoter, client, kept.addresses());
            EventLoop loop = closing.add("lease loop", new EventLoop("drover-lease", clock, time, Thread.MAX_PRIORITY));
            LeaseKeeper keeper = new LeaseKeeper(
                    loop,
                    localVoter,
                    access,
                    page,
                    disk,
                    kept,
                    log,
                    observer,
                    () -> ThreadLocalRandom.current().nextDouble());
            metrics.leftFrom(keeper::left);
            metrics.voterFrom(localVoter::granted, localVoter::refused);
            closing.add("lease", () -> page.setStopped(true));
            keeper.start();
            CodeInMemory.ofLease();
            return new LeaseParts(localVoter, access, keeper, disk);
        } catch (IOException | CompletionException e) {
            Throwable cause = Failures.cause(e);
            throw new ProblemException(Problem.of(
                    ProblemKind.FAILED,
                    "the agent does not start",
                    "its voter state cannot be read or written in " + data + ": " + cause.getMessage(),
                    "repair the disk; a voter that has lost its state has to be removed and added again"));
        }
    }
}
