package io.drover.model.problem;

import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.remedy.Action;
import io.drover.model.remedy.ActionKind;
import io.drover.model.remedy.ActionOption;
import io.drover.model.remedy.Remedy;
import io.drover.model.settings.Rack;
import io.drover.model.settings.RuleScope;
import io.drover.model.text.ByteCount;
import io.drover.model.text.Summaries;
import io.drover.model.text.Words;
import io.drover.model.vm.MobilityLimit;
import io.drover.model.vm.Need;
import io.drover.model.vm.VmRecord;
import io.drover.model.vm.VmSpec;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Makes each {@link Obstacle} from its facts, and words it. Pure. */
public final class Obstacles {
    /** In characters. All steps of the largest drain, each with such a text, must fit in one transaction. */
    private static final int LONGEST = 500;

    private static final Remedy MAKE_ROOM = Remedy.of("free memory on another node, or add a node");
    private static final String WAIT = "wait for other moves to end, or cancel one";
    private static final Remedy MOVE_BY_HAND = Remedy.of("move or stop it in its hypervisor")
            .and(Remedy.of("or let it stay, with", Action.repeat(ActionOption.LEAVE_OTHERS)));
    private static final Remedy RESTART_ELSEWHERE =
            Remedy.of("to restart it elsewhere, drain with", Action.repeat(ActionOption.FORCE));
    private static final Remedy KEEP_HERE =
            Remedy.of("to keep it here, drain with", Action.repeat(ActionOption.IMMOVABLE));

    private Obstacles() {}

    // Why one host does not take a VM. Whoever asks the host adds its name and the VM.

    /** Takes the host's state, worded to follow its name. */
    public static Obstacle closed(String state) {
        return of(ObstacleKind.HOST_CLOSED, "", state, "");
    }

    public static Obstacle passedOver() {
        return of(ObstacleKind.PASSED_OVER, "", "refused it, or has it already", "");
    }

    public static Obstacle notAnOwner(VmSpec vm, NodeId host) {
        // A long list would not fit into the records of a large drain.
        String owners = vm.possibleOwners().size() > Summaries.NAMES_LISTED
                ? ""
                : Stream.concat(vm.possibleOwners().stream(), Stream.of(host))
                        .distinct()
                        .map(NodeId::value)
                        .collect(Collectors.joining(","));
        return of(
                ObstacleKind.NOT_AN_OWNER,
                "",
                "is not among its possible owners",
                Remedy.of("let it run on " + host, Action.setVm(vm.id(), "possibleOwners", owners)));
    }

    public static Obstacle noSwitch(String name, NodeId host) {
        return of(
                ObstacleKind.NO_SWITCH,
                name,
                "has no virtual switch '" + name + "'",
                "create it on " + host + ": in Hyper-V a virtual switch, for QEMU a Linux bridge");
    }

    public static Obstacle otherCopy() {
        return of(
                ObstacleKind.OTHER_COPY,
                "",
                "has a replica or another copy of it",
                "choose another host, or remove that copy; a test restore with a new GUID is no obstacle");
    }

    public static Obstacle staleRegistration() {
        return of(
                ObstacleKind.STALE_REGISTRATION,
                "",
                "has a stale registration of it",
                "see \"Stale registrations\" in docs/storage.md");
    }

    public static Obstacle noLocalFolder() {
        return of(
                ObstacleKind.NO_LOCAL_FOLDER,
                "",
                "has no folder configured for local disks",
                "set hypervisor.localFolder on that host; on Windows: Install-Drover.ps1 -LocalFolder FOLDER");
    }

    /** Takes the host's local folder. */
    public static Obstacle noVolume(String folder) {
        return of(
                ObstacleKind.NO_LOCAL_FOLDER,
                folder,
                "has no volume for its folder " + folder,
                "bring that volume online, or change hypervisor.localFolder on that host");
    }

    /** Takes the host's local folder. */
    public static Obstacle unknownDiskSpace(String folder) {
        return of(
                ObstacleKind.NO_DISK_SPACE,
                folder,
                "has not measured the free space in " + folder,
                "check that folder's volume on that host");
    }

    public static Obstacle noParentDisk(String path) {
        return of(
                ObstacleKind.NO_PARENT_DISK,
                path,
                "lacks the parent disk " + path,
                "copy that file to the same path on that host");
    }

    /** Leaves out how much is free, because the text goes into records, which must not change every round. */
    public static Obstacle noDiskSpace(String folder, long bytes) {
        return of(
                ObstacleKind.NO_DISK_SPACE,
                folder,
                "has less than " + ByteCount.text(bytes) + " free in " + folder,
                "free some space in that folder");
    }

    public static Obstacle pinned(VmId vm, MobilityLimit pin, String computer) {
        return of(
                ObstacleKind.PINNED,
                Words.of(pin),
                "is not its host, and " + pin.text(),
                pin == MobilityLimit.LOCAL_FILES ? withFiles(vm) : Remedy.of("run it on " + computer));
    }

    /** What to do about a VM whose files are on its host's own disks. */
    public static Remedy withFiles(VmId vm) {
        return Remedy.of("set hypervisor.localFolder on the hosts (Install-Drover.ps1 -LocalFolder)")
                .and(Remedy.of(
                        "or move it with its files",
                        Action.of(ActionKind.MIGRATE_VM, vm).with(ActionOption.WITH_STORAGE)));
    }

    public static Obstacle unmet(VmId vm, Need need) {
        Remedy remedy = need.kind() == Need.Kind.PROCESSOR
                ? Remedy.of(need.remedy(), Action.of(ActionKind.MIGRATE_VM, vm).with(ActionOption.TYPE, "restart"))
                : Remedy.of(need.remedy());
        return of(ObstacleKind.UNMET_NEED, Words.of(need.kind()), need.lack(), remedy);
    }

    public static Obstacle noStorage(String share) {
        return of(ObstacleKind.NO_STORAGE, share, "cannot reach " + share, "restore the host's access to that storage");
    }

    public static Obstacle filesHeld(String file, NodeId owner) {
        return of(
                ObstacleKind.FILES_HELD,
                file,
                "cannot open " + file + " while the file server keeps it open for " + owner,
                "restore the access of " + owner + " to that storage, or close its files on the file server");
    }

    /** The obstacle lies at the host that has the doubt, and its sentence names that host. */
    public static Obstacle notKnown(NodeId host, Doubt doubt) {
        String why = switch (doubt.kind()) {
            case SHARE -> "it is not known whether " + host + " reaches " + doubt.subject();
            case ACCESS -> "the agent of " + host + " is denied access to " + doubt.subject();
            case KEYS -> "it is not known whether " + host + " has the key of its TPM";
            case NEEDS ->
                "its requirements are not known: " + host
                        + " cannot read its TPM's guardians, its devices or its disks' parents";
        };
        Remedy remedy = switch (doubt.kind()) {
            case SHARE -> Remedy.of(FaultRemedies.CHECK_STORAGE);
            case ACCESS -> Remedy.of(FaultRemedies.GRANT_ACCESS);
            case KEYS, NEEDS -> Remedy.of("see what fails, on " + host, ActionKind.SMOKE_TEST);
        };
        return of(ObstacleKind.NOT_KNOWN, doubt.subject(), why, remedy).at(host);
    }

    public static Obstacle tooNear(String rule, RuleScope scope, VmId other) {
        String near = scope == RuleScope.HOST ? "has " : "is in the " + Words.of(scope) + " of ";
        return rule(rule, near + other + ", from which rule '" + rule + "' keeps it apart");
    }

    public static Obstacle tooFar(String rule, RuleScope scope, VmId other) {
        return rule(
                rule,
                "is not in the " + Words.of(scope) + " of " + other + ", with which rule '" + rule + "' keeps it");
    }

    public static Obstacle contradiction(String rule, VmId other) {
        return rule(
                rule,
                "would have " + other + " too, from which rule '" + rule
                        + "' keeps it apart, while another keeps them together");
    }

    private static Obstacle rule(String rule, String why) {
        return of(ObstacleKind.RULE, rule, why, Remedy.of("remove the rule", ActionKind.REMOVE_RULE, rule));
    }

    /** Has no remedy, because the obstacle at the group's own host is the one to remove. */
    public static Obstacle awayFromGroup(String rule, VmId other, NodeId there) {
        return of(
                ObstacleKind.RULE,
                rule,
                "is not " + there + ", where " + other + " is, with which rule '" + rule + "' keeps it together",
                "");
    }

    /** Takes the bytes that are free, and those that the VMs need together. */
    public static Obstacle noMemory(long free, long needed, List<VmSpec> vms) {
        String whom = vms.size() == 1
                ? ""
                : " for " + Summaries.all(vms.stream().map(VmSpec::id).toList()) + ", which belong together";
        String need = " memory free, " + ByteCount.text(needed) + " needed" + whom;
        String why = "has " + ByteCount.text(Math.max(0, free)) + " of" + need;
        return of(ObstacleKind.NO_MEMORY, "", List.of(), new Obstacle.Wording(why, "has too little" + need, MAKE_ROOM));
    }

    public static Obstacle overcommitted(long bytes) {
        return of(ObstacleKind.NO_MEMORY, "", "is overcommitted by " + ByteCount.text(bytes) + " of memory", MAKE_ROOM);
    }

    public static Obstacle noProcessors() {
        return of(
                ObstacleKind.NO_PROCESSORS,
                "",
                "would have more virtual processors than placement.cpuRatio allows",
                "raise placement.cpuRatio, or add a node");
    }

    public static Obstacle tooFewProcessors(int logical, int virtual) {
        return of(
                ObstacleKind.TOO_FEW_PROCESSORS,
                "",
                "has only " + logical + " logical processors for its " + virtual + " virtual processors",
                "give the VM fewer processors, or add a larger host");
    }

    public static Obstacle configurationLost(VmSpec vm) {
        return of(
                        ObstacleKind.CONFIGURATION_LOST,
                        "",
                        "its configuration file " + vm.definition() + " is missing, although its disks are there",
                        "restore the VM's configuration from a backup; if the VM is running, do not stop it first")
                .holding(vm.id());
    }

    public static Obstacle tooManyVms(int most) {
        return of(
                ObstacleKind.TOO_MANY_VMS,
                "",
                "would have more than " + most + " VMs, the limit of a node",
                "add a node");
    }

    /** Returns the obstacle of one member as that of its whole group. */
    public static Obstacle ofMember(VmId member, Obstacle own) {
        return of(own.kind(), own.cause(), "for " + member + ": " + own.why(), own.remedy());
    }

    // Why a VM does not move.

    /**
     * Sums up the obstacles of all hosts.
     *
     * @param toOpen how to make a closed host that may own the VM take VMs again
     */
    public static Obstacle noHost(VmId vm, List<Obstacle> ofHosts, Optional<Remedy> toOpen) {
        // Room comes first: the other remedies give up something that was asked for.
        Optional<Remedy> toSuit = ofHosts.stream()
                .filter(each -> !each.remedy().isEmpty())
                .min(Comparator.comparing(each -> each.kind() != ObstacleKind.NO_MEMORY))
                .map(Obstacle::remedy);
        Remedy remedy = Stream.concat(toOpen.stream(), toSuit.stream())
                .reduce(Remedy::or)
                .orElse(
                        ofHosts.isEmpty()
                                ? Remedy.of("add a node")
                                : Remedy.of("see the reason for each node", ActionKind.EXPLAIN_VM, vm));
        return sum(ObstacleKind.NO_HOST, ofHosts, byHost(ofHosts), remedy).holding(vm);
    }

    /** Returns the obstacles of hosts on one line. One that many hosts share appears once. */
    public static String byHost(List<Obstacle> ofHosts) {
        if (ofHosts.isEmpty()) {
            return "there is no other node";
        }
        Map<String, List<NodeId>> sharing = ofHosts.stream()
                .collect(Collectors.groupingBy(
                        each -> each.wording().general(),
                        Collectors.mapping(each -> each.host().orElseThrow(), Collectors.toList())));
        StringJoiner text = new StringJoiner("; ");
        for (Obstacle each : ofHosts) {
            NodeId host = each.host().orElseThrow();
            List<NodeId> alike = sharing.getOrDefault(each.wording().general(), List.of());
            if (alike.size() <= Summaries.NAMES_LISTED) {
                text.add(host + ": " + each.why());
            } else if (alike.get(0).equals(host)) {
                text.add(Summaries.names(alike) + ": each " + each.wording().general());
            }
        }
        return Summaries.cut(text.toString(), LONGEST);
    }

    /** Takes a VM that does not {@linkplain VmSpec#movesLive move live}. The remedy is that for a drain. */
    public static Obstacle notLive(VmSpec vm) {
        Optional<MobilityLimit> mobilityLimit = vm.traits().mobilityLimit();
        if (mobilityLimit.isEmpty() && vm.isWatched()) {
            return watched(vm.id());
        }
        String why = "it cannot be live migrated"
                + mobilityLimit.map(found -> ", because " + found.text()).orElse("");
        Remedy remedy = vm.traits()
                .pin()
                .map(pin -> pin == MobilityLimit.LOCAL_FILES
                        ? withFiles(vm.id())
                        : KEEP_HERE.or(Remedy.of("stop it", ActionKind.STOP_VM, vm.id())))
                .orElse(RESTART_ELSEWHERE.and(KEEP_HERE));
        return of(ObstacleKind.NOT_LIVE, mobilityLimit.map(Words::of).orElse(""), why, remedy)
                .holding(vm.id());
    }

    public static Obstacle watched(VmId vm) {
        return of(ObstacleKind.WATCHED, "", "it is only monitored", MOVE_BY_HAND)
                .holding(vm);
    }

    public static Obstacle notSavable(VmId vm) {
        return of(
                        ObstacleKind.NOT_SAVABLE,
                        "",
                        "it cannot be saved, because " + MobilityLimit.ASSIGNED_DEVICE.text(),
                        Remedy.of("to shut it down, drain with", Action.repeat(ActionOption.IMMOVABLE, "shut-down")))
                .holding(vm);
    }

    public static Obstacle notClustered(VmId vm) {
        return of(
                        ObstacleKind.NOT_CLUSTERED,
                        "",
                        "it is not in the cluster",
                        Remedy.of("add it to the cluster", ActionKind.ADD_VM, vm)
                                .or(MOVE_BY_HAND))
                .holding(vm);
    }

    /** Returns the obstacle of a VM on a node of a Windows cluster that neither Windows nor Drover manages. */
    public static Obstacle noRole(VmId vm) {
        return of(
                        ObstacleKind.NOT_CLUSTERED,
                        "",
                        "it is no role of its Windows cluster",
                        Remedy.of("make it a role with Add-ClusterVirtualMachineRole")
                                .or(MOVE_BY_HAND))
                .holding(vm);
    }

    public static Obstacle partnerStays(VmId vm, VmId partner) {
        return of(
                        ObstacleKind.PARTNER_STAYS,
                        partner.value(),
                        "a rule keeps it with " + partner + ", which cannot be live migrated",
                        RESTART_ELSEWHERE.or(Remedy.of("stop that VM", ActionKind.STOP_VM, partner)))
                .holding(vm);
    }

    public static Obstacle roomComing(VmId vm, NodeId host) {
        return of(
                        ObstacleKind.ROOM_COMING,
                        "",
                        "other VMs are moving to free capacity on " + host,
                        Remedy.of(ActionKind.LIST_OPERATIONS))
                .holding(vm)
                .at(host);
    }

    public static Obstacle noSlotInCluster(int slots) {
        return of(ObstacleKind.NO_SLOT, "", slots + " of " + slots + " in the cluster are in use", WAIT);
    }

    public static Obstacle noSlot(int slots, NodeId host) {
        return of(ObstacleKind.NO_SLOT, "", slots + " of " + slots + " on " + host + " are in use", WAIT)
                .at(host);
    }

    public static Obstacle arrivalsFirst(NodeId host) {
        return of(ObstacleKind.NO_SLOT, "", "the free memory of " + host + " is known once its migrations end", WAIT)
                .at(host);
    }

    public static Obstacle slotsKept() {
        return of(
                ObstacleKind.NO_SLOT, "", "the cluster's remaining migration slots are reserved for other nodes", WAIT);
    }

    public static Obstacle uplinkFull(Rack rack) {
        return of(ObstacleKind.LINK_BUSY, rack.name(), "the uplink of rack " + rack.name() + " is full", WAIT);
    }

    public static Obstacle linkNeededAlone() {
        return of(ObstacleKind.LINK_BUSY, "", "a VM that changes its memory quickly needs the link to itself", WAIT);
    }

    public static Obstacle unsoundPlan(VmId vm, NodeId host, String veto) {
        return of(ObstacleKind.UNSOUND_PLAN, "", veto, "this is a bug in Drover: report it with a support bundle")
                .holding(vm)
                .at(host);
    }

    /** Takes what has to end first, such as "a backup". */
    public static Obstacle busy(VmId vm, String with) {
        return of(ObstacleKind.BUSY, "", "waiting for " + with, Remedy.of(ActionKind.SHOW_VM, vm))
                .holding(vm);
    }

    public static Obstacle moving(VmId vm) {
        return busy(vm, "the move that is under way");
    }

    public static Obstacle movingFiles(VmId vm) {
        return of(
                        ObstacleKind.BUSY,
                        "",
                        "waiting for its storage migration to end",
                        Remedy.of(ActionKind.CANCEL_MOVE, vm))
                .holding(vm);
    }

    public static Obstacle shuttingDown(VmId vm) {
        return of(
                        ObstacleKind.BUSY,
                        "",
                        "waiting for it to shut down",
                        Remedy.of(Action.of(ActionKind.STOP_VM, vm).with(ActionOption.OFF)))
                .holding(vm);
    }

    public static Obstacle savedByOthers(VmId vm) {
        return of(
                        ObstacleKind.NOT_RUNNING,
                        "",
                        "waiting for it to be started: it was saved outside Drover",
                        Remedy.of(ActionKind.START_VM, vm))
                .holding(vm);
    }

    public static Obstacle paused(VmId vm) {
        return of(
                        ObstacleKind.NOT_RUNNING,
                        "",
                        "waiting for it to be resumed: it is paused",
                        Remedy.of(ActionKind.START_VM, vm))
                .holding(vm);
    }

    public static Obstacle notReported(VmId vm, NodeId host) {
        return of(
                        ObstacleKind.NOT_RUNNING,
                        "",
                        "waiting for " + host + " to report it running",
                        Remedy.of(ActionKind.SHOW_VM, vm))
                .holding(vm)
                .at(host);
    }

    public static Obstacle ownerOutOfContact(VmId vm, NodeId host) {
        return of(
                        ObstacleKind.OUT_OF_CONTACT,
                        "",
                        "waiting for contact with " + host,
                        Remedy.of(ActionKind.SHOW_NODE, host))
                .holding(vm)
                .at(host);
    }

    /** Returns the message of a step that waits for an obstacle to go. */
    public static String waiting(Obstacle obstacle) {
        String opening = switch (obstacle.kind()) {
            case PARTNER_STAYS -> "waiting for its group: ";
            case NO_HOST ->
                obstacle.parts().stream().anyMatch(part -> part.kind() == ObstacleKind.NO_MEMORY)
                        ? "waiting for capacity: "
                        : "no host can take it: ";
            case ROOM_COMING -> "waiting for capacity: ";
            case NO_SLOT, LINK_BUSY -> "waiting for a slot: ";
            case UNSOUND_PLAN -> "waiting: the migration plan is invalid: ";
            default -> "";
        };
        return opening + obstacle.why();
    }

    // Why a host cannot be drained.

    public static Obstacle outOfContact(NodeId host) {
        return of(ObstacleKind.OUT_OF_CONTACT, "", "it is unresponsive", Remedy.of(ActionKind.SHOW_NODE, host))
                .at(host);
    }

    public static Obstacle vmsStay(NodeId host, List<Obstacle> ofVms) {
        String why = vmsByReason(ofVms).entrySet().stream()
                .limit(Summaries.NAMES_LISTED)
                .map(reason -> Summaries.names(reason.getValue()) + " would stay: " + reason.getKey())
                .collect(Collectors.joining("; "));
        return sum(ObstacleKind.VMS_STAY, ofVms, why, Remedy.of(ActionKind.PREVIEW_DRAIN, host))
                .at(host);
    }

    /** Returns the VMs of which the same is said, so that a message says it once. Keeps the order. */
    public static Map<String, List<VmId>> vmsByReason(List<Obstacle> ofVms) {
        return ofVms.stream()
                .collect(Collectors.groupingBy(
                        Obstacle::why,
                        LinkedHashMap::new,
                        Collectors.mapping(each -> each.vm().orElseThrow(), Collectors.toList())));
    }

    // Why a VM would not fail over.

    public static Obstacle notProtected(VmSpec vm) {
        String protectionLevel = Words.of(vm.protectionLevel());
        return vm.traits()
                .pin()
                .map(pin -> of(ObstacleKind.NOT_PROTECTED, Words.of(pin), pin.text(), ""))
                .orElseGet(() -> of(
                        ObstacleKind.NOT_PROTECTED,
                        protectionLevel,
                        "it is not highly available, but "
                                + vm.protectionLevel().term(),
                        Remedy.of(Action.setVm(vm.id(), "protection", "highly-available"))))
                .holding(vm.id());
    }

    /** For an unprotected VM whose other hosts lack something that it needs. */
    public static Obstacle notProtectable(VmSpec vm, String why) {
        return of(
                        ObstacleKind.NOT_PROTECTED,
                        Words.of(vm.protectionLevel()),
                        why,
                        Remedy.of(ActionKind.EXPLAIN_VM, vm.id()))
                .holding(vm.id());
    }

    public static Obstacle noAutoStart(VmId vm) {
        return of(
                        ObstacleKind.NO_AUTO_START,
                        "",
                        "its priority disables automatic starts",
                        Remedy.of(Action.setVm(vm, "priority", "medium")))
                .holding(vm);
    }

    public static Obstacle notUnderLease(VmId vm) {
        return of(ObstacleKind.NOT_UNDER_LEASE, "", "its host's lease does not cover it yet", "")
                .holding(vm);
    }

    public static Obstacle conflictingCopy(VmRecord vm) {
        return of(
                        ObstacleKind.CONFLICTING_COPY,
                        "",
                        "it has a conflicting copy on " + Summaries.names(vm.conflictingHosts()),
                        FaultRemedies.chooseCopy(
                                vm.id(),
                                Stream.concat(vm.phase().node().stream(), vm.conflictingHosts().stream())
                                        .distinct()
                                        .toList()))
                .holding(vm.id());
    }

    public static Obstacle restartsUsedUp(VmId vm) {
        return of(
                        ObstacleKind.RESTARTS_USED_UP,
                        "",
                        "it has reached its restart limit",
                        Remedy.of(ActionKind.SHOW_VM, vm))
                .holding(vm);
    }

    public static Obstacle suspended() {
        return of(ObstacleKind.DISARMED, "", "automatic failover is suspended", Remedy.of(ActionKind.RESUME_FAILOVER));
    }

    public static Obstacle noQuorum(NodeId host) {
        return of(
                        ObstacleKind.NO_QUORUM,
                        "",
                        "no quorum would be left without " + host,
                        Remedy.of(ActionKind.SHOW_QUORUM))
                .at(host);
    }

    public static Obstacle partnerWaits(VmId vm, VmId partner) {
        return of(
                        ObstacleKind.PARTNER_WAITS,
                        partner.value(),
                        "a rule keeps it with " + partner + ", which has no host",
                        Remedy.of(ActionKind.EXPLAIN_VM, partner))
                .holding(vm);
    }

    public static Obstacle roomContested(VmSpec vm, VmSpec rival) {
        String why = "the capacity that it needs may go to " + rival.id()
                + (rival.priority() == vm.priority() ? ", so that more VMs fit" : ", whose priority is higher");
        return of(ObstacleKind.ROOM_CONTESTED, rival.id().value(), why, MAKE_ROOM)
                .holding(vm.id());
    }

    public static Obstacle dependency(VmId vm, VmId first) {
        return of(
                        ObstacleKind.DEPENDENCY,
                        first.value(),
                        "it starts after " + first + ", which would not run",
                        Remedy.of(ActionKind.EXPLAIN_VM, first))
                .holding(vm);
    }

    private static Obstacle sum(ObstacleKind kind, List<Obstacle> all, String why, Remedy remedy) {
        Map<ObstacleKind, Integer> counts = new EnumMap<>(ObstacleKind.class);
        List<Obstacle> parts = new ArrayList<>();
        for (Obstacle each : all) {
            if (counts.merge(each.kind(), 1, Integer::sum) <= Summaries.NAMES_LISTED) {
                parts.add(each);
            }
        }
        return of(kind, "", parts, new Obstacle.Wording(why, why, remedy));
    }

    static Obstacle of(ObstacleKind kind, String cause, String why, String remedy) {
        return of(kind, cause, why, Remedy.of(remedy));
    }

    static Obstacle of(ObstacleKind kind, String cause, String why, Remedy remedy) {
        return of(kind, cause, List.of(), new Obstacle.Wording(why, why, remedy));
    }

    private static Obstacle of(ObstacleKind kind, String cause, List<Obstacle> parts, Obstacle.Wording wording) {
        return new Obstacle(kind, Optional.empty(), Optional.empty(), cause, parts, wording);
    }
}
