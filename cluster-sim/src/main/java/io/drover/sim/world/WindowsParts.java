package io.drover.sim.world;

import io.drover.model.NodeId;
import io.drover.model.windows.ObservedPart;
import io.drover.model.windows.PartState;
import io.drover.model.windows.VolumeState;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * The parts of a simulated Windows cluster whose faults stop nothing by themselves: a volume without the files of roles,
 * the networks beside the one that carries all traffic, and a file server role.
 */
public final class WindowsParts {
    private static final long TIB = 1L << 40;
    private static final int USUAL_PERCENT = 50;

    private final SimWindowsCluster cluster;
    private final Set<NodeId> failedInterfaces = new TreeSet<>();
    private VolumeState volume = VolumeState.ONLINE;
    private int percentFull = USUAL_PERCENT;
    private boolean isInBackup;
    private Net network = Net.UP;
    private Net unusedNetwork = Net.UP;
    private Group group = Group.ONLINE;

    /** The state of a network. */
    public enum Net {
        UP,
        DOWN,
        PARTITIONED
    }

    /** The state of a group that is no VM. */
    public enum Group {
        ONLINE,
        OFFLINE,
        FAILED
    }

    WindowsParts(SimWindowsCluster cluster) {
        this.cluster = cluster;
    }

    public VolumeState volume() {
        return volume;
    }

    public void volume(VolumeState state) {
        volume = state;
    }

    public int percentFull() {
        return percentFull;
    }

    public void fill(int percent) {
        percentFull = percent;
    }

    public void backUp(boolean isOn) {
        isInBackup = isOn;
    }

    /** Returns the state of the second network that the cluster uses. */
    public Net network() {
        return network;
    }

    /** Changes that network, or one that the cluster does not use, as for iSCSI. */
    public void network(Net state, boolean isUnused) {
        if (isUnused) {
            unusedNetwork = state;
        } else {
            network = state;
        }
    }

    /** Returns whether a node's interface in the second network has failed. */
    public boolean hasFailedInterface(NodeId node) {
        return failedInterfaces.contains(node);
    }

    public void connect(NodeId node, boolean isUp) {
        if (isUp) {
            failedInterfaces.remove(node);
        } else {
            failedInterfaces.add(node);
        }
    }

    public Group group() {
        return group;
    }

    public void group(Group state) {
        group = state;
    }

    void mend() {
        failedInterfaces.clear();
        volume = VolumeState.ONLINE;
        percentFull = USUAL_PERCENT;
        isInBackup = false;
        network = Net.UP;
        unusedNetwork = Net.UP;
        group = Group.ONLINE;
    }

    List<ObservedPart> volumes() {
        List<ObservedPart> parts = new ArrayList<>();
        parts.add(ObservedPart.of(PartState.VOLUME_SPACE, "Volume1").withBytes(TIB / 2, TIB));
        parts.add(ObservedPart.of(PartState.VOLUME_SPACE, "Volume2").withBytes(TIB * percentFull / 100, TIB));
        if (isInBackup) {
            parts.add(ObservedPart.of(PartState.VOLUME_IN_BACKUP, "Volume2"));
        }
        return parts;
    }

    /** The interfaces of a node that does not answer are not up either. */
    List<ObservedPart> networks() {
        PartState second = switch (network) {
            case UP -> PartState.NETWORK_UP;
            case DOWN -> PartState.NETWORK_DOWN;
            case PARTITIONED -> PartState.NETWORK_PARTITIONED;
        };
        List<ObservedPart> parts = new ArrayList<>();
        parts.add(new ObservedPart(PartState.NETWORK_UP, "Cluster Network 1", connected(_ -> true), 0, 0));
        parts.add(new ObservedPart(
                second, "Cluster Network 2", connected(node -> network == Net.UP && !hasFailedInterface(node)), 0, 0));
        parts.add(ObservedPart.of(
                unusedNetwork == Net.UP ? PartState.NETWORK_UP : PartState.UNUSED_NETWORK_DOWN, "iSCSI"));
        cluster.nodes().stream()
                .filter(node -> failedInterfaces.contains(node) || !cluster.answersOn(node))
                .map(SimWindowsCluster::computer)
                .forEach(node -> parts.add(ObservedPart.of(PartState.INTERFACE_DOWN, node + " - Ethernet 2", node)));
        return parts;
    }

    private List<String> connected(Predicate<NodeId> hasInterface) {
        return cluster.nodes().stream()
                .filter(cluster::answersOn)
                .filter(hasInterface)
                .map(SimWindowsCluster::computer)
                .toList();
    }

    List<ObservedPart> groups(String owner) {
        PartState fileServer = switch (group) {
            case ONLINE -> PartState.GROUP_ONLINE;
            case OFFLINE -> PartState.GROUP_NOT_ONLINE;
            case FAILED -> PartState.GROUP_FAILED;
        };
        return List.of(
                ObservedPart.of(PartState.GROUP_ONLINE, "Cluster Group", owner),
                ObservedPart.of(PartState.GROUP_NOT_ONLINE, "Available Storage", owner),
                ObservedPart.of(fileServer, "Files", owner));
    }
}
