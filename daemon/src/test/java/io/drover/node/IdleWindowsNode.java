package io.drover.node;

import io.drover.hypervisor.HostManagement;
import io.drover.model.NodeId;
import io.drover.model.settings.Signal;
import io.drover.model.windows.WindowsMembership;
import io.drover.node.port.Management;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/** The part of an agent that follows its Windows cluster, without any order, in virtual time and on a real adapter. */
public final class IdleWindowsNode {
    private final TestLoop loop = new TestLoop();
    private final WindowsNode node;

    public IdleWindowsNode(HostManagement host) {
        Management port = (Management) Proxy.newProxyInstance(
                Management.class.getClassLoader(),
                new Class<?>[] {Management.class},
                (_, method, arguments) -> CompletableFuture.completedFuture(
                        switch (method.getName()) {
                            case "windowsCluster" -> host.windowsCluster();
                            case "readSignal" -> host.readSignal((Signal) arguments[0]);
                            default -> throw new AssertionError("an idle node calls " + method);
                        }));
        node = new WindowsNode(new NodeId("hv1"), loop, port, new TestDisk(), new TestLog(), () -> {}, () -> {});
        loop.execute(node::start);
    }

    public void pass(Duration time) {
        loop.pass(time);
    }

    /** Returns what the agent would report. */
    public WindowsMembership membership() {
        return node.membership().orElseThrow();
    }
}
