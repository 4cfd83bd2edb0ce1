package io.drover.sim.scenario;

import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.settings.Signal;
import io.drover.model.windows.VolumeState;
import io.drover.sim.world.RoleTies;
import io.drover.sim.world.SimWindowsCluster;
import io.drover.sim.world.WindowsAnswers;
import io.drover.sim.world.WindowsParts;
import io.drover.sim.world.WindowsRoles;
import io.drover.sim.world.WindowsSignals;
import io.drover.sim.world.WindowsStorage;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** What can happen in a Windows cluster. {@link WindowsFields} has their names in a scenario file. */
public final class WindowsActs {
    private WindowsActs() {}

    /** A node's cluster service stops, and stays stopped after a reboot, or it starts again. */
    public record ClusterService(NodeId node, boolean isUp) implements Act.InWindows {
        @Override
        public void happenIn(SimWindowsCluster windows) {
            windows.service(node, isUp);
        }
    }

    /** A node loses contact with the others, which leave it its roles for four minutes, or it regains contact. */
    public record Isolation(NodeId node, boolean isOn) implements Act.InWindows {
        @Override
        public void happenIn(SimWindowsCluster windows) {
            windows.isolate(node, isOn);
        }
    }

    /** Windows quarantines a node and live migrates its roles away, or a person clears the quarantine. */
    public record Quarantine(NodeId node, boolean isOn) implements Act.InWindows {
        @Override
        public void happenIn(SimWindowsCluster windows) {
            windows.quarantine(node, isOn);
        }
    }

    /** A person pauses and drains a node in Windows, or resumes it with failback. */
    public record WindowsPause(NodeId node, boolean isPaused) implements Act.InWindows {
        @Override
        public void happenIn(SimWindowsCluster windows) {
            if (isPaused) {
                windows.pauseByHand(node);
            } else {
                windows.resumeByHand(node);
            }
        }
    }

    /** The Windows cluster loses its witness, or gets it back. */
    public record WindowsWitness(boolean isUp) implements Act.InWindows {
        @Override
        public void happenIn(SimWindowsCluster windows) {
            windows.witness(isUp);
        }
    }

    /** A person configures a witness for the Windows cluster. */
    public record AddWitness() implements Act.InWindows {
        @Override
        public void happenIn(SimWindowsCluster windows) {
            windows.addWitness();
        }
    }

    /** A person starts a node with a forced quorum, or that state ends. */
    public record ForcedQuorum(NodeId node, boolean isOn) implements Act.InWindows {
        @Override
        public void happenIn(SimWindowsCluster windows) {
            windows.forceQuorum(node, isOn);
        }
    }

    /** A storage job begins. */
    public record StorageRepair(Duration length, WindowsStorage.Work work) implements Act.InWindows {
        @Override
        public void happenIn(SimWindowsCluster windows) {
            windows.storage().begin(work, length.toNanos());
        }
    }

    /** A person puts a node's disks into storage maintenance mode, or takes them out. */
    public record StorageMaintenance(NodeId node, boolean isOn) implements Act.InWindows {
        @Override
        public void happenIn(SimWindowsCluster windows) {
            windows.storage().maintain(node, isOn);
        }
    }

    /** A virtual disk that holds no role's files changes its state. */
    public record VirtualDiskFault(WindowsStorage.VirtualDisk state) implements Act.InWindows {
        @Override
        public void happenIn(SimWindowsCluster windows) {
            windows.storage().set(state);
        }
    }

    /** The storage pool changes its state. */
    public record PoolFault(WindowsStorage.Pool state) implements Act.InWindows {
        @Override
        public void happenIn(SimWindowsCluster windows) {
            windows.storage().set(state);
        }
    }

    /** One of a node's disks in the pool changes its state. */
    public record PoolDiskFault(NodeId node, WindowsStorage.Disk state) implements Act.InWindows {
        @Override
        public void happenIn(SimWindowsCluster windows) {
            windows.storage().set(node, state);
        }
    }

    /** A Cluster Shared Volume fills up, or gets space again. */
    public record VolumeSpace(int percentFull) implements Act.InWindows {
        @Override
        public void happenIn(SimWindowsCluster windows) {
            windows.parts().fill(percentFull);
        }
    }

    /** The backup of a Cluster Shared Volume begins or ends. */
    public record VolumeBackup(boolean isOn) implements Act.InWindows {
        @Override
        public void happenIn(SimWindowsCluster windows) {
            windows.parts().backUp(isOn);
        }
    }

    /** The cluster's second network changes its state, or one that it does not use. */
    public record NetworkFault(WindowsParts.Net state, boolean isUnused) implements Act.InWindows {
        @Override
        public void happenIn(SimWindowsCluster windows) {
            windows.parts().network(state, isUnused);
        }
    }

    /** A node's interface in the second network fails, or works again. */
    public record InterfaceFault(NodeId node, boolean isUp) implements Act.InWindows {
        @Override
        public void happenIn(SimWindowsCluster windows) {
            windows.parts().connect(node, isUp);
        }
    }

    /** A group that is no VM changes its state. */
    public record GroupFault(WindowsParts.Group state) implements Act.InWindows {
        @Override
        public void happenIn(SimWindowsCluster windows) {
            windows.parts().group(state);
        }
    }

    /** From now on, the queries of a signal end in this way, on one node or on all. */
    public record QueryFault(Signal signal, WindowsSignals.Answer answer, Duration delay, Optional<NodeId> node)
            implements Act.InWindows {
        @Override
        public void happenIn(SimWindowsCluster windows) {
            node.map(List::of)
                    .orElseGet(windows::nodes)
                    .forEach(each -> windows.signals().respond(each, signal, answer, delay.toNanos()));
        }
    }

    /** A node's next call of one kind ends in this way, and takes effect after a delay. */
    public record CallFault(NodeId node, WindowsAnswers.Call call, WindowsAnswers.Answer answer, Duration delay)
            implements Act.InWindows {
        @Override
        public void happenIn(SimWindowsCluster windows) {
            windows.answers().next(node, call, answer, delay.toNanos());
        }
    }

    /** A person limits a role to these nodes and its owner. An empty list allows all. */
    public record PossibleOwners(VmId vm, List<NodeId> nodes) implements Act.InWindows {
        @Override
        public void happenIn(SimWindowsCluster windows) {
            windows.roles().possibleOwners(vm, nodes);
        }
    }

    /** A role comes to need something that only its owner and these nodes have, or no longer does. */
    public record RoleTie(VmId vm, RoleTies.Kind kind, List<NodeId> nodes) implements Act.InWindows {
        @Override
        public void happenIn(SimWindowsCluster windows) {
            windows.ties().set(vm, kind, nodes);
        }
    }

    /** A role crashes and starts on no node, or is repaired. */
    public record RoleFault(VmId vm, boolean isFailed) implements Act.InWindows {
        @Override
        public void happenIn(SimWindowsCluster windows) {
            windows.roles().fail(vm, isFailed);
        }
    }

    /** From now on, the live migrations of a role end in this way. */
    public record RoleMigration(VmId vm, WindowsRoles.Outcome outcome) implements Act.InWindows {
        @Override
        public void happenIn(SimWindowsCluster windows) {
            windows.roles().migrations(vm, outcome);
        }
    }

    /** A Cluster Shared Volume that holds no role's files changes its state. */
    public record SharedVolume(VolumeState state) implements Act.InWindows {
        @Override
        public void happenIn(SimWindowsCluster windows) {
            windows.parts().volume(state);
        }
    }
}
