package io.drover.runtime;

import io.drover.config.AgentConfig;
import io.drover.model.problem.RequestError;
import io.drover.model.problem.RequestException;
import io.drover.node.ExitListener;
import io.drover.runtime.process.Closing;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** An agent and all its components. */
final class Agent implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(Agent.class);

    final Closing closing = new Closing();
    private final StopDeadline stopDeadline = new StopDeadline(StopDeadline.LIMIT);
    private final CompletableFuture<Integer> ended = new CompletableFuture<>();

    private Agent() {}

    /**
     * Starts an agent. Setup mistakes (ports, folders, the hypervisor) are detected here, before the cluster sees the
     * node.
     *
     * @throws RequestException if it cannot start; nothing is left running
     */
    static Agent start(AgentConfig config, Path configFile) {
        Agent agent = new Agent();
        try {
            agent.open(config, configFile);
            return agent;
        } catch (RuntimeException e) {
            agent.close();
            throw e;
        }
    }

    /** The parts are closed in the opposite order. */
    private void open(AgentConfig config, Path configFile) {
        AgentBasics agent = AgentBasics.open(config, configFile, closing);
        LeaseWiring lease = LeaseWiring.open(agent);
        NodeWiring host = NodeWiring.open(agent, lease, new End());
        ApiWiring api = ApiWiring.open(agent, lease, host);
        api.ensemble()
                .complete(ChildProcesses.start(agent, lease.memory(), host, () -> ended.complete(AgentProcess.LEFT)));
        BackgroundJobs jobs = new BackgroundJobs(agent, lease, host, api);
        jobs.startRecording();
        host.coordination().start();
        Notifications notifications = new Notifications(
                agent.config(),
                api.service(),
                api.access(),
                host.channels(),
                agent.metrics(),
                agent.reasons(),
                agent.clock(),
                new ConcurrentHashMap<>());
        host.parts().notificationsAre(notifications);
        closing.add("node", host.node());
        followIntegrations(agent, host, api, notifications);
        host.node().start();
        jobs.startUpkeep();
        notifications.start(host.coordination(), closing);
    }

    private static void followIntegrations(
            AgentBasics agent, NodeWiring host, ApiWiring api, Notifications notifications) {
        IntegrationUsers users = new IntegrationUsers(
                agent.config(),
                agent.folder().home(agent.config().advertisedGrpc().toString()),
                host.loop(),
                host.power(),
                host.node().bmcHealth(),
                agent.metrics().fencing(),
                (target, sender) -> notifications.start(host.coordination(), target, sender),
                agent.security().map(AgentTls::logins));
        host.warnings().add(api.integrations().follow(users, api.service(), host.parts())::warning);
    }

    /** Handles the node's request to exit the process. */
    private final class End implements ExitListener {
        @Override
        public void accept(String why) {
            LOG.error("the agent ends: {}", why);
            ended.complete(AgentProcess.FAILED);
        }

        @Override
        public void refused(RequestError problem) {
            ended.completeExceptionally(new RequestException(problem));
        }
    }

    /**
     * Waits for the agent to end. Returns 0 if it was closed, or another exit code if it cannot continue.
     *
     * @throws RequestException if it may not join until an operator intervenes
     */
    int await() throws InterruptedException {
        try {
            return ended.get();
        } catch (ExecutionException e) {
            if (e.getCause() instanceof RequestException refused) {
                throw refused;
            }
            throw new AssertionError("nothing else fails", e);
        }
    }

    /** Stops cleanly, or halts the process after {@link StopDeadline#LIMIT}. Guests keep running. */
    @Override
    public void close() {
        ended.complete(AgentProcess.STOPPED);
        stopDeadline.enforce(closing::close);
    }
}
