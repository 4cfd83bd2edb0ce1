package io.drover.sim.hyperv;

import io.drover.sim.hyperv.host.ClusterNetworks;
import io.drover.sim.hyperv.host.ClusterStorage;
import io.drover.sim.hyperv.host.ClusterVotes;
import io.drover.sim.hyperv.host.EmulatedCluster;
import io.drover.sim.hyperv.host.EmulatedHost;
import io.drover.sim.hyperv.host.OtherGroups;
import io.drover.sim.hyperv.host.StoragePool;
import java.time.Duration;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * The requests of the {@link ControlEndpoint} that form a Windows cluster, and change its nodes, networks and storage.
 * docs/design/hyperv.md lists their parameters.
 */
final class ClusterControls {
    private final EmulatedHosts hosts;
    private final EmulatedCluster cluster;
    private final StoragePool pool;

    ClusterControls(EmulatedHosts hosts) {
        this.hosts = hosts;
        this.cluster = hosts.site().cluster();
        this.pool = cluster.pool();
    }

    /** Returns the requests by their paths. */
    Map<String, Consumer<ControlQuery>> requests() {
        Map<String, Consumer<ControlQuery>> all = new TreeMap<>();
        all.put("/cluster", this::form);
        all.put("/cluster/drain", query -> cluster.pause(host(query), true));
        all.put("/cluster/pause", query -> cluster.pause(host(query), false));
        all.put("/cluster/resume", this::resume);
        all.put("/cluster/service", query -> cluster.setServiceStopped(host(query), !isOn(query)));
        all.put(
                "/cluster/slow-provider",
                query -> hosts.hostNames().forEach(host -> hosts.provider(host).setDelaysAnswers(isOn(query))));
        all.put("/cluster/witness", this::changeWitness);
        all.put("/cluster/volume", this::changeVolume);
        all.put("/cluster/drive", query -> cluster.storage().addDrive(host(query), query.text("drive")));
        all.put("/cluster/role/disk", this::addDisk);
        all.put("/cluster/role/move", this::setMoveType);
        all.put("/cluster/network", this::changeNetwork);
        all.put("/cluster/interface", this::changeInterface);
        all.put("/cluster/group", this::changeGroup);
        all.put("/cluster/pool", this::changePool);
        all.put("/cluster/pool-disk", this::changePoolDisk);
        all.put("/cluster/virtual-disk", this::changeVirtualDisk);
        all.put("/cluster/repair", query -> pool.beginRepair(host(query)));
        all.put("/cluster/storage-maintenance", query -> pool.setMaintenance(host(query), isOn(query)));
        return all;
    }

    private EmulatedHost host(ControlQuery query) {
        return hosts.host(query.text("host"));
    }

    private static boolean isOn(ControlQuery query) {
        return query.flag("on").orElse(true);
    }

    private static <E extends Enum<E>> E state(ControlQuery query, E[] all) {
        return ControlQuery.choice("state", query.text("state"), all);
    }

    private void form(ControlQuery query) {
        query.list("nodes").stream().map(hosts::host).toList().forEach(cluster::join);
        query.number("pace").ifPresent(cluster::setPace);
        query.number("move-threshold").ifPresent(cluster::setMoveThreshold);
        query.flag("enforced").ifPresent(cluster::setAntiAffinityEnforced);
        query.flag("witness")
                .map(isThere -> isThere ? ClusterVotes.Witness.ONLINE : ClusterVotes.Witness.NONE)
                .ifPresent(cluster::setWitness);
        query.flag("forced").ifPresent(cluster::forceQuorum);
        query.number("resiliency").map(Duration::ofSeconds).ifPresent(cluster::setResiliency);
        query.find("version")
                .map(word -> ControlQuery.choice("version", word, EmulatedCluster.Version.values()))
                .ifPresent(cluster::install);
        query.number("repair").map(Duration::ofSeconds).ifPresent(pool::setRepairTime);
        query.find("repairs")
                .map(word -> ControlQuery.choice("repairs", word, StoragePool.Repairs.values()))
                .ifPresent(pool::setRepairs);
    }

    private void resume(ControlQuery query) {
        cluster.resume(host(query), query.flag("failback").orElse(false) ? 1 : 0);
    }

    private void addDisk(ControlQuery query) {
        String role = role(query);
        String name = query.text("name");
        query.find("drive")
                .ifPresentOrElse(drive -> cluster.addDisk(role, name, drive), () -> cluster.addDisk(role, name));
    }

    private void setMoveType(ControlQuery query) {
        cluster.setMoveType(
                role(query), ControlQuery.choice("type", query.text("type"), EmulatedCluster.MoveType.values()));
    }

    private String role(ControlQuery query) {
        String role = query.text("role");
        if (!cluster.owners().containsKey(role)) {
            throw new IllegalArgumentException("no role '" + role + "'");
        }
        return role;
    }

    private void changeVolume(ControlQuery query) {
        ClusterStorage storage = cluster.storage();
        query.find("state")
                .map(_ -> state(query, ClusterStorage.Access.values()))
                .ifPresent(access -> query.find("host")
                        .ifPresentOrElse(_ -> storage.setAccess(host(query), access), () -> storage.setAccess(access)));
        query.number("used").ifPresent(storage::setUsedPercent);
        query.flag("backup").ifPresent(storage::setInBackup);
    }

    private void changeWitness(ControlQuery query) {
        query.find("share").ifPresent(cluster::setWitnessShare);
        if (query.find("share").isEmpty() || query.find("state").isPresent()) {
            cluster.setWitness(state(query, ClusterVotes.Witness.values()));
        }
    }

    private void changeNetwork(ControlQuery query) {
        cluster.networks()
                .set(
                        query.find("name").orElse(ClusterNetworks.FIRST),
                        query.number("role").orElse(ClusterNetworks.FOR_ALL),
                        state(query, ClusterNetworks.Network.values()),
                        query.find("adapter").orElse(ClusterNetworks.ADAPTER));
    }

    private void changeInterface(ControlQuery query) {
        cluster.networks()
                .setInterface(
                        query.find("network").orElse(ClusterNetworks.FIRST),
                        host(query),
                        state(query, ClusterNetworks.Interface.values()));
    }

    private void changeGroup(ControlQuery query) {
        cluster.otherGroups()
                .set(
                        query.find("name").orElse(OtherGroups.CORE),
                        query.number("type").orElse(OtherGroups.FILE_SERVER),
                        state(query, OtherGroups.State.values()));
    }

    private void changePool(ControlQuery query) {
        pool.setHealth(query.number("health").map(OptionalLong::of).orElse(OptionalLong.empty()));
        query.number("used").ifPresent(pool::setUsedPercent);
        query.flag("thin").ifPresent(pool::setThin);
    }

    private void changePoolDisk(ControlQuery query) {
        pool.setDisk(
                host(query),
                query.number("health").orElse(0L),
                query.flag("retired").orElse(false));
    }

    private void changeVirtualDisk(ControlQuery query) {
        pool.setVirtualDisk(
                query.find("name").orElse(StoragePool.VOLUME_DISK), state(query, StoragePool.VirtualDisk.values()));
    }
}
