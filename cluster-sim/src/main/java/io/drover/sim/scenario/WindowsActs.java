package io.drover.sim.scenario;

import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.windows.VolumeState;
import io.drover.sim.world.SimWindowsCluster;
import io.drover.sim.world.WindowsRoles;
import java.time.Duration;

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

    /** A storage repair begins, during which Windows pauses no node. */
    public record StorageRepair(Duration length) implements Act.InWindows {
        @Override
        public void happenIn(SimWindowsCluster windows) {
            windows.repair(length.toNanos());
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
            windows.volume(state);
        }
    }
}
