package io.drover.sim.lab;

import static io.drover.sim.lab.QemuCluster.VMS;
import static io.drover.sim.lab.QemuCluster.vmOf;

import io.drover.proto.v1.GetStatusResponse;
import io.drover.proto.v1.NodeState;
import io.drover.proto.v1.VmState;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;

/**
 * What was seen before and while a host lost its power. It ran its own VM and the one on the share.
 *
 * @param target where the status expected its own VM to restart
 * @param validation of the sound cluster
 * @param outage how long its own guest did not count
 * @param release from the host's fencing until the VM on the share had another owner
 * @param doubles guests that executed twice at once
 */
record QemuHostLoss(
        LabNode host,
        String target,
        Command.Result validation,
        Duration outage,
        Duration release,
        List<String> doubles) {

    /** Crashes the coordinator's host, and waits until all guests run elsewhere. */
    static QemuHostLoss of(QemuCluster cluster) {
        Lab lab = cluster.lab();
        LabNode host = cluster.coordinator();
        String vm = vmOf(host);
        lab.addGuest(QemuCluster.ON_SHARE, host.name(), 32, 1);
        lab.awaitReady(List.of(QemuCluster.ON_SHARE));
        GetStatusResponse safe = lab.awaitStatus(
                "every VM could fail over",
                status -> status.getVmsList().stream()
                        .allMatch(each -> each.getFailover().getPossible()));
        Command.Result validation = lab.drover("validate");

        try (CopyWatch watch = new CopyWatch(lab, VMS)) {
            Guests.assertCounting(lab, VMS);
            cluster.shareOf(host).powerOff();
            host.crash();
            lab.awaitStatus(
                    host + " is down",
                    status -> Statuses.node(status, host.name()).getState() == NodeState.NODE_STATE_DOWN);
            Instant fenced = Instant.now();
            lab.awaitStatus(
                    "its VMs have other owners",
                    status -> status.getVmsCount() > 0
                            && status.getVmsList().stream()
                                    .noneMatch(each -> Set.of("", host.name()).contains(each.getNode())));
            Duration release = Duration.between(fenced, Instant.now());
            // Samba keeps the locks of a dead host until its session ends.
            cluster.shareOf(host).powerOn();
            lab.awaitStatus(
                    "all VMs run",
                    status ->
                            status.getVmsList().stream().allMatch(each -> each.getState() == VmState.VM_STATE_RUNNING));
            Guests.assertCounting(lab, List.of(vm, QemuCluster.ON_SHARE));
            return new QemuHostLoss(
                    host,
                    Statuses.vm(safe, vm).getFailover().getTarget(),
                    validation,
                    watch.longestSilence(vm),
                    release,
                    watch.faults());
        }
    }

    String vm() {
        return vmOf(host);
    }
}
