package io.drover.model.problem;

import io.drover.model.NodeId;
import io.drover.model.remedy.ActionKind;
import io.drover.model.remedy.Remedy;
import io.drover.model.text.Printable;
import io.drover.model.text.Summaries;
import io.drover.model.text.Words;
import io.drover.model.vm.MobilityLimit;
import io.drover.model.vm.Need;
import io.drover.model.vm.ProtectionLevel;
import java.util.List;
import java.util.stream.Collectors;

/** Words the causes of a failed move that only a Hyper-V host's own readings show. Pure. */
public final class MoveObstacles {

    private MoveObstacles() {}

    // What a target lacks, worded to follow its name.

    public static Obstacle otherProcessorMaker() {
        return of(
                ObstacleKind.UNMET_NEED,
                Words.of(Need.Kind.PROCESSOR),
                "has processors of another maker",
                "shut the VM down to move it, or use hosts with processors of one maker");
    }

    public static Obstacle noProcessorFeatures() {
        return of(
                ObstacleKind.UNMET_NEED,
                Words.of(Need.Kind.PROCESSOR),
                "lacks processor features with which the VM has started",
                "give the hosts the same firmware and mitigations, or shut the VM down and run:"
                        + " Set-VMProcessor -CompatibilityForMigrationEnabled $true");
    }

    public static Obstacle noLink(String name) {
        return of(
                ObstacleKind.NO_SWITCH,
                name,
                "has no link on its virtual switch '" + name + "'",
                "check the cables and ports of that switch's adapters: Get-NetAdapter");
    }

    public static Obstacle noGpuMigration() {
        return of(
                ObstacleKind.NOT_LIVE,
                Words.of(MobilityLimit.GPU_PARTITION),
                "runs a Windows before Server 2025, which cannot live migrate a GPU partition",
                "shut the VM down to move it, or upgrade Windows");
    }

    public static Obstacle noListener() {
        return of(
                ObstacleKind.NO_MIGRATION,
                "",
                "has no address on any of its migration networks",
                "add a network that it has: Add-VMMigrationNetwork");
    }

    public static Obstacle otherLogin(NodeId source) {
        return of(
                ObstacleKind.NO_MIGRATION,
                "",
                "authenticates live migrations in another way than " + source,
                "on both hosts, in one domain: Set-VMHost -VirtualMachineMigrationAuthenticationType Kerberos");
    }

    public static Obstacle noCommonNetwork(NodeId source) {
        return of(
                ObstacleKind.NO_MIGRATION,
                "",
                "shares no migration network with " + source,
                "unless those networks are routed, give both hosts the same: Add-VMMigrationNetwork");
    }

    // Whole sentences about the VM.

    public static Obstacle migrationOff(NodeId host) {
        return of(ObstacleKind.NO_MIGRATION, "", "live migration is off on " + host, "run there: Enable-VMMigration");
    }

    public static Obstacle credSsp(NodeId source) {
        return of(
                ObstacleKind.NO_MIGRATION,
                "",
                source + " authenticates with CredSSP, so only a person who is signed in there can migrate a VM",
                "on both hosts: Set-VMHost -VirtualMachineMigrationAuthenticationType Kerberos");
    }

    public static Obstacle localFile(String path) {
        return of(
                ObstacleKind.PINNED,
                Words.of(MobilityLimit.LOCAL_FILES),
                "its file " + path + " is on a local disk",
                "move its files to shared storage: Move-VMStorage");
    }

    public static Obstacle localImage(String path) {
        return of(
                ObstacleKind.PINNED,
                "local-image",
                "its DVD image " + path + " is on a local disk",
                "eject the image, or mount it from shared storage: Set-VMDvdDrive");
    }

    /** Takes a limit other than local files. */
    public static Obstacle tied(MobilityLimit limit) {
        return of(
                limit.bestProtectionLevel() == ProtectionLevel.PROTECTED ? ObstacleKind.NOT_LIVE : ObstacleKind.PINNED,
                Words.of(limit),
                limit.text(),
                limit == MobilityLimit.PASS_THROUGH_DISK
                        ? "replace the disk by a virtual disk, or make it a resource of the VM's role"
                        : "stop the VM while its host is down, or remove that device");
    }

    /** Takes what the host is doing with the VM, worded to follow "waiting for". */
    public static Obstacle busy(String job) {
        return of(ObstacleKind.BUSY, "", "it has to wait for " + job, "wait until that has ended");
    }

    public static Obstacle pausedForStorage() {
        return of(
                ObstacleKind.NO_STORAGE,
                "",
                "it is paused for its storage",
                "check that its storage is available and not full");
    }

    /** Takes what a host has not read, worded to follow "reading of". */
    public static Obstacle unread(NodeId host, String what) {
        return Obstacles.of(
                ObstacleKind.NOT_KNOWN,
                "",
                "there is no reading of " + what + " from " + host,
                Remedy.of("if that lasts, see what fails, on " + host, ActionKind.SMOKE_TEST));
    }

    /** The same, if the VM's host is not known. */
    public static Obstacle unread(String what) {
        return of(ObstacleKind.NOT_KNOWN, "", "there is no reading of " + what, "");
    }

    /** Sums up why VMs are not certain to leave a host now. Each obstacle names its VM. */
    public static Obstacle mayStay(NodeId host, List<Obstacle> ofVms) {
        String why = Obstacles.vmsByReason(ofVms).entrySet().stream()
                .limit(Summaries.NAMES_LISTED)
                .map(reason -> Summaries.names(reason.getValue()) + " may stay: " + reason.getKey())
                .collect(Collectors.joining("; "));
        return worded(ofVms.getFirst(), why).at(host);
    }

    /** Returns an obstacle with a whole sentence in place of its words. */
    public static Obstacle worded(Obstacle cause, String why) {
        return Obstacles.of(cause.kind(), cause.cause(), why, cause.remedy());
    }

    private static Obstacle of(ObstacleKind kind, String cause, String why, String remedy) {
        return Obstacles.of(kind, cause, Printable.line(why), Remedy.of(remedy));
    }
}
