package io.drover.engine.coordinator.status;

import io.drover.engine.coordinator.ClusterModel;
import io.drover.engine.coordinator.Specs;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.placement.SoundHosts;
import io.drover.model.NodeId;
import io.drover.model.report.FailoverFacts;
import io.drover.model.report.HandleAccess;
import io.drover.model.report.ShareReach;
import io.drover.model.report.StorageFacts;
import io.drover.model.report.StorageFacts.ShareFacts;
import io.drover.model.settings.ClusterSettings;
import io.drover.model.vm.DefinitionPath;
import io.drover.model.vm.DiskSpec;
import io.drover.model.vm.VmSpec;
import io.drover.model.vm.VmTraits;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;

/** Three Hyper-V hosts with the settings of a new cluster, and one share on Samba. VMs fail over from hv2 to hv3. */
public final class EstimatedCluster {
    static final String SHARE = "\\\\fs\\vms";
    static final long GIB = 1L << 30;

    final ClusterModel model = ClusterModel.of(3).settings(ClusterSettings.DEFAULTS.upToDate());

    private final List<String> running = new ArrayList<>();

    public EstimatedCluster() {
        report(HandleAccess.Status.ALLOWED, OptionalLong.empty());
    }

    /** Returns a VM of 2 GiB on the share. */
    public static VmSpec vm(String name) {
        return Specs.onlyOn(Specs.of(name, 2), "hv2", "hv3")
                .withDisks(List.of(new DiskSpec(SHARE + "\\" + name + ".vhdx", "vhdx")))
                .knownAs(name, new DefinitionPath(SHARE, name, "").file())
                .withTraits(VmTraits.UNKNOWN.withHost("hv2"));
    }

    public void run(VmSpec... vms) {
        for (VmSpec vm : vms) {
            model.running(vm, "hv2").host("hv2").identifies(vm.id().value(), vm.hypervisorId());
            running.add(vm.hypervisorId());
        }
        model.host("hv2").describes(SoundHosts.facts("hv2", running));
    }

    /** Has all hosts report this about the share. The VMs a and b have 1 GiB of state files each. */
    public void report(HandleAccess.Status access, OptionalLong freeBytes) {
        ShareFacts share = new ShareFacts(access, HandleAccess.ServerKind.SAMBA, freeBytes);
        report(new FailoverFacts(
                Duration.ZERO, false, new StorageFacts(Map.of(SHARE, share), Map.of("A", GIB, "B", GIB))));
    }

    void report(FailoverFacts facts) {
        model.hosts()
                .forEach((node, host) -> host.offers(
                        SoundHosts.abilities(node.value(), node.value().equals("hv2") ? running : List.of())
                                .withShares(Map.of(SHARE, ShareReach.reachedIn(Duration.ofMillis(2))))
                                .withFailover(facts)));
    }

    /** Has a voter report that hv2 does not answer its probes. */
    public void blockProbesFrom(String voter) {
        model.host(new NodeId("hv2")).observer().publishEndpoint();
        model.host(new NodeId(voter)).observer().getsNoAnswerFrom(new NodeId("hv2"));
    }

    void set(String name, String value) {
        model.settings(
                ClusterSettings.SETTINGS.with(model.settings(), ClusterSettings.SETTINGS.parse(Map.of(name, value))));
    }

    /** Returns the view once all hosts have reported. */
    public ClusterView view() {
        return model.ticks(2).view();
    }
}
