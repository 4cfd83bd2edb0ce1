package io.drover.sim.scenario;

import io.drover.config.Section;
import io.drover.config.ValueKind;
import io.drover.model.Limits;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.node.HealthLevel;
import io.drover.model.settings.FailbackMode;
import io.drover.model.text.Words;
import io.drover.model.update.Immovable;
import io.drover.model.update.RollingUpdateTerms.Reboots;
import io.drover.model.vm.MoveKind;
import io.drover.model.vm.StoragePlan;
import io.drover.sim.shell.UpdateChecks;
import io.drover.sim.world.BadPatches;
import io.drover.sim.world.Baseboard;
import io.drover.sim.world.FileAdministration;
import io.drover.sim.world.FileFaults;
import io.drover.sim.world.GuestList;
import io.drover.sim.world.Machine;
import io.drover.sim.world.Outsider;
import io.drover.sim.world.ReplicationFault;
import io.drover.sim.world.SimDisk;
import io.drover.sim.world.SimShares;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

/** The steps of a timeline: for each {@link Act}, its name and its keys in a scenario file. */
final class Steps {
    private static final Duration FREEZE = Duration.ofSeconds(20);
    private static final Field<Boolean> UP = Field.required("up", ValueKind.TRUTH);
    private static final Field<Boolean> FORCE = Field.flag("force");

    private static final Field<Immovable> IMMOVABLE =
            Field.optional("immovable", ScenarioValues.constant(Immovable.values()), Immovable.FAIL);

    private final Map<String, Step> steps = new LinkedHashMap<>();
    private final ClusterFields cluster;
    private final Field<NodeId> node;
    private final Field<VmId> vm;

    private record Step(Field<? extends Act> field, Predicate<Act> writes) {}

    Steps(ClusterFields cluster, WindowsFields windows) {
        this.cluster = cluster;
        this.node = Field.required("node", cluster.node);
        this.vm = Field.required("vm", cluster.vm);
        faultsOfNetworks();
        faultsOfHosts();
        otherFaults();
        actsOfOthers();
        windows.steps((name, type, field) -> steps.put(name, new Step(field, type::isInstance)));
        commandsAboutNodes();
        commandsAboutVms();
        commandsAboutTheCluster();
    }

    private void faultsOfNetworks() {
        add("network", Act.Network.class, node, UP);
        add("partition", Act.Partition.class, new Field<>(this::groups, (groups, out) -> out.put("groups", groups)));
        add("link", Act.Link.class, Field.required("from", cluster.node), Field.required("to", cluster.node), UP);
        add("oneWay", Act.OneWay.class, node, Field.required("outgoing", ValueKind.TRUTH), UP);
        add("coordinationLink", Act.StoreLink.class, node, UP);
        add("secondNetwork", Act.SecondNetwork.class, node, UP);
        add("renewals", Act.Renewals.class, node, UP);
        add("certificate", Act.Certificate.class, node, Field.required("valid", ValueKind.TRUTH));
        add("heal", Act.Heal.class);
    }

    private void faultsOfHosts() {
        add("power", Act.Power.class, node, Field.required("on", ValueKind.TRUTH));
        add("shutdown", Act.Shutdown.class, node);
        add("reboot", Act.Reboot.class, node);
        add("sleep", Act.Sleep.class, node, Field.required("asleep", ValueKind.TRUTH));
        add(
                "process",
                Act.ProcessFault.class,
                node,
                Field.required("action", ScenarioValues.constant(Act.ProcessAct.values())));
        addFreeze("freezeBeforeCall", Machine.Step.CALL);
        addFreeze("freezeBeforeCheck", Machine.Step.CHECK);
        addFreeze("freezeBeforeWrite", Machine.Step.WRITE);
        add("loseGuard", Act.LoseGuard.class, node, Field.flag("hangs"));
        add("thawGuard", Act.ThawGuard.class, node);
        add("blueScreen", Act.BlueScreen.class, node);
        add("impostor", Act.Impostor.class, node, Field.required("answers", ValueKind.TRUTH));
        add("firewall", Act.Firewall.class, node, Field.required("blocks", ValueKind.TRUTH));
        add("hangNextCall", Act.HangNextCall.class, node, Field.optional("for", ScenarioValues.MOMENT, FREEZE));
        add("slowToStop", Act.SlowToStop.class, node, time("pause"), time("turnOff"), Field.flag("sudden"));
        add("queueCalls", Act.QueueCalls.class, node, Field.required("atOnce", ValueKind.integer(0, 64)), time("each"));
        add(
                "hangGuardBeforeTurnOff",
                Act.HangWatchdogBeforeTurnOff.class,
                node,
                Field.optional("for", ScenarioValues.MOMENT, FREEZE));
        add(
                "listGuests",
                Act.ListGuests.class,
                node,
                Field.required("extent", ScenarioValues.constant(GuestList.Extent.values())));
        add("storage", Act.Storage.class, node, UP);
        add(
                "share",
                Act.Share.class,
                node,
                Field.required("name", ClusterFields.SHARE),
                Field.optional("vm", cluster.vm),
                Field.required("state", ScenarioValues.constant(SimShares.Way.values())));
        add("probe", Act.Probe.class, node, Field.required("level", ScenarioValues.constant(HealthLevel.values())));
        add("slowPolls", Act.SlowPolls.class, node, Field.optional("by", ScenarioValues.MOMENT, Duration.ZERO));
        add("slowDisk", Act.SlowDisk.class, node, Field.optional("by", ScenarioValues.MOMENT, Duration.ZERO));
        add(
                "dataFolder",
                Act.DataFolder.class,
                node,
                Field.required("state", ScenarioValues.constant(SimDisk.State.values())));
        add("wipeDisk", Act.WipeDisk.class, node);
        add("reinstall", Act.Reinstall.class, node);
        add("namesake", Act.Namesake.class, node, Field.required("on", cluster.node));
        add("device", Act.Device.class, node, Field.required("mood", ScenarioValues.constant(Baseboard.Mood.values())));
        add("clock", Act.ClockDrift.class, node, Field.required("driftPpm", ValueKind.integer(-100_000, 100_000)));
    }

    private void otherFaults() {
        add("coordination", Act.Coordination.class, UP);
        add(
                "server",
                Act.Server.class,
                Field.required("number", ValueKind.integer(1, 99)).as(number -> number - 1, index -> index + 1),
                UP);
        add("leaderChange", Act.LeaderChange.class);
        add("expireSession", Act.ExpireSession.class, node);
        add(
                "rewrite",
                Act.Rewritten.class,
                Field.optional("vm", cluster.vm),
                Field.required("readable", ValueKind.TRUTH));
        add("guestShutdown", Act.GuestShutdown.class, vm);
        add("crash", Act.GuestCrash.class, vm);
        add("hang", Act.GuestHang.class, vm);
        add("noHeartbeat", Act.NoHeartbeat.class, vm);
        add("slowShutdown", Act.SlowShutdown.class, vm, time("takes"));
        add("slowMigration", Act.SlowMigration.class, vm, time("takes"));
        add("fileServer", Act.FileServer.class, time("keeps"), Field.flag("closes"), Field.flag("reopens"));
        add(
                "fileFault",
                Act.FileFault.class,
                vm,
                Field.optional("node", cluster.node),
                Field.optional("after", ValueKind.integer(0, 100_000), 0),
                Field.required("kind", ScenarioValues.constant(FileFaults.Kind.values())),
                Field.optional("for", ScenarioValues.MOMENT, Duration.ZERO));
        // The journal prints an ambush whole, and should not depend on the lines of its file.
        Field<List<Scenario.Moment>> then = new Field<>(
                section -> read(section.sections("then")).stream()
                        .map(moment -> new Scenario.Moment(moment.at(), moment.acts(), 0))
                        .toList(),
                (moments, out) -> out.put("then", written(moments)));
        add("ambush", Act.Ambush.class, Field.required("when", ScenarioValues.constant(Act.Point.values())), then);
        add("repairAll", Act.RepairAll.class);
    }

    private void actsOfOthers() {
        add("byHand", Act.Press.class, vm, Field.required("action", ScenarioValues.constant(Outsider.Button.values())));
        add("moveByHand", Act.MoveByHand.class, vm, Field.required("to", cluster.node));
        add("resizeByHand", Act.Resize.class, vm, Field.required("memory", ScenarioValues.MEMORY));
        add("backup", Act.Backup.class, vm, time("for"), Field.flag("saves"));
        add("copy", Act.Copy.class, vm, node, Field.flag("replica"));
        add("runCopy", Act.RunCopy.class, vm, node, Field.required("on", ValueKind.TRUTH));
        add("removeCopy", Act.RemoveCopy.class, vm, node);
        add(
                "files",
                Act.Administer.class,
                vm,
                Field.required("action", ScenarioValues.constant(FileAdministration.Task.values())));
        add("reverseReplication", Act.ReverseReplication.class, vm);
        add("runOldCopy", Act.RunOldCopy.class, vm);
        add(
                "replicationFault",
                Act.DisturbReplication.class,
                vm,
                Field.required("kind", ScenarioValues.constant(ReplicationFault.values())),
                Field.required("on", ValueKind.TRUTH));
        add("rename", Act.Rename.class, vm);
        add("nameAlike", Act.NameAlike.class, vm);
        add("bystander", Act.Bystander.class, node);
        add("otherMoves", Act.OtherMoves.class, node, time("for"));
        add("passThrough", Act.PassThrough.class, vm, Field.required("attached", ValueKind.TRUTH));
        add("assignDevice", Act.AssignDevice.class, vm);
    }

    private void commandsAboutNodes() {
        add(
                "drain",
                Act.Drain.class,
                node,
                Field.optional("to", cluster.node),
                Field.optional("deadline", ScenarioValues.MOMENT),
                FORCE,
                IMMOVABLE,
                Field.flag("preferPlannedFailover"));
        add(
                "maintenance",
                Act.RollingUpdate.class,
                IMMOVABLE,
                Field.optional("reboots", ScenarioValues.constant(Reboots.values()), Reboots.ALWAYS),
                Field.optional("limit", ScenarioValues.MOMENT, Duration.ofHours(1)),
                Field.optional("maxFailures", ValueKind.integer(0, Limits.NODES), Limits.NODES),
                Field.list("failsOn", cluster.node),
                Field.optional("killedAfter", ScenarioValues.MOMENT));
        add(
                "startMaintenance",
                Act.StartMaintenance.class,
                IMMOVABLE,
                Field.optional("limit", ScenarioValues.MOMENT, Duration.ofHours(1)),
                Field.optional("maxFailures", ValueKind.integer(0, Limits.NODES), 0),
                Field.list("failsOn", cluster.node),
                Field.optional("until", ScenarioValues.MOMENT));
        add("updateTimes", Act.UpdateTimes.class, time("update"), time("reboot"));
        add(
                "badPatch",
                Act.BadPatch.class,
                Field.required("effect", ScenarioValues.constant(BadPatches.Effect.values())));
        add(
                "updateCheck",
                Act.UpdateCheck.class,
                node,
                Field.required("finds", ScenarioValues.constant(UpdateChecks.Finding.values())));
        add("breakTestVm", Act.BreakTestVm.class, node);
        add("cancelMaintenance", Act.CancelMaintenance.class);
        add(
                "resume",
                Act.Resume.class,
                node,
                Field.optional("failback", ScenarioValues.constant(FailbackMode.values()), FailbackMode.POLICY));
        add("evacuate", Act.Evacuate.class, node);
        add("fence", Act.Fence.class, node);
        add("confirmDead", Act.ConfirmDead.class, node, FORCE);
        add("clearQuarantine", Act.ClearQuarantine.class, node);
        add("clearFaults", Act.ClearFaults.class, node);
        add("keep", Act.Keep.class, vm, node);
        add("dismissMissedUpdate", Act.DismissMissedUpdate.class, node);
        add("removeNode", Act.RemoveNode.class, node, FORCE);
        add("vote", Act.Vote.class, node, Field.required("voter", ValueKind.TRUTH), FORCE);
    }

    private void commandsAboutVms() {
        add("start", Act.Start.class, vm);
        add("restartVm", Act.RestartVm.class, vm);
        add("stop", Act.Stop.class, vm, Field.flag("off"));
        add(
                "migrate",
                Act.Migrate.class,
                vm,
                Field.optional("to", cluster.node),
                Field.optional("type", ScenarioValues.constant(MoveKind.values())),
                Field.optional("withStorage", ValueKind.TEXT, "")
                        .as(folder -> new StoragePlan(folder, new TreeMap<>()), StoragePlan::folder));
        add(
                "replicaFailover",
                Act.FailOverReplicas.class,
                Field.list("vms", cluster.vm),
                Field.optional("node", cluster.node));
        add("replicaTest", Act.TestReplicas.class, Field.list("vms", cluster.vm), Field.optional("node", cluster.node));
        add("cancel", Act.Cancel.class, vm);
        add(
                "add",
                Act.Add.class,
                cluster.spec("vm"),
                Field.optional("node", cluster.node),
                ClusterFields.IS_RUNNING,
                Field.flag("confirmedOff"));
        add("remove", Act.Remove.class, vm);
        add("set", Act.SetVm.class, vm, cluster.vmChanges());
    }

    private void commandsAboutTheCluster() {
        Field<String> name = Field.required("name", ValueKind.TEXT);
        add("config", Act.Configure.class, ClusterFields.clusterChanges());
        add("stopCluster", Act.StopCluster.class, Field.optional("deadline", ScenarioValues.MOMENT));
        add("balance", Act.Balance.class);
        add("addRule", Act.AddRule.class, cluster.rule("rule"));
        add("removeRule", Act.RemoveRule.class, name);
        add("setRack", Act.SetRack.class, cluster.rack());
        add("removeRack", Act.RemoveRack.class, name);
        add("cancelOperation", Act.CancelOperation.class, Field.required("id", ValueKind.TEXT));
        add(
                "disarm",
                Act.Disarm.class,
                Field.optional("for", ScenarioValues.MOMENT),
                Field.optional("reason", ValueKind.TEXT, "planned work"),
                Field.optional("tolerate", ScenarioValues.MOMENT));
        add("arm", Act.Arm.class);
        add("forceQuorum", Act.ForceQuorum.class, Field.optional("node", cluster.node));
        add("commitUpgrade", Act.CommitUpgrade.class);
    }

    /** Reads the entries of a timeline. The acts of each are in file order. */
    List<Scenario.Moment> read(List<Section> entries) {
        List<Scenario.Moment> moments = new ArrayList<>();
        for (Section entry : entries) {
            moments.add(new Scenario.Moment(entry.required("at", ScenarioValues.MOMENT), acts(entry), entry.line()));
            entry.finish();
        }
        return moments;
    }

    /** Returns the entries of a timeline. A moment takes several if a step would occur twice in one. */
    List<Map<String, Object>> written(List<Scenario.Moment> moments) {
        List<Map<String, Object>> entries = new ArrayList<>();
        for (Scenario.Moment moment : moments) {
            Map<String, Object> entry = new LinkedHashMap<>();
            for (Act act : moment.acts()) {
                Map.Entry<String, Step> step = steps.entrySet().stream()
                        .filter(each -> each.getValue().writes().test(act))
                        .findFirst()
                        .orElseThrow();
                if (entry.isEmpty() || entry.containsKey(step.getKey())) {
                    entry = new LinkedHashMap<>(Map.of("at", moment.at()));
                    entries.add(entry);
                }
                entry.put(step.getKey(), step.getValue().field().written(act));
            }
        }
        return entries;
    }

    private List<Act> acts(Section entry) {
        List<Act> acts = new ArrayList<>();
        boolean isEmpty = true;
        for (String key : entry.keys()) {
            Optional<Step> step = Words.find(key, steps.keySet()).map(steps::get);
            if (step.isPresent()) {
                for (Section section : sections(entry, key)) {
                    step.get().field().readWhole(section).ifPresent(acts::add);
                    isEmpty = false;
                }
            }
        }
        steps.keySet().forEach(entry::has);
        if (isEmpty) {
            entry.reject("nothing happens", "one of " + String.join(", ", steps.keySet()));
        }
        return acts;
    }

    /** Returns a step's mapping, or each of a list. */
    static List<Section> sections(Section entry, String key) {
        return entry.isList(key)
                ? entry.sections(key)
                : entry.section(key).stream().toList();
    }

    private void add(String name, Class<? extends Act> type, Field<?>... fields) {
        steps.put(name, new Step(Field.record(type, fields), type::isInstance));
    }

    private void addFreeze(String name, Machine.Step before) {
        Field<Act.FreezeBefore> field = Field.record(
                Act.FreezeBefore.class,
                node,
                Field.constant(before),
                Field.optional("for", ScenarioValues.MOMENT, FREEZE));
        steps.put(name, new Step(field, act -> act instanceof Act.FreezeBefore freeze && freeze.step() == before));
    }

    private static Field<Duration> time(String key) {
        return Field.required(key, ScenarioValues.MOMENT);
    }

    private List<Set<NodeId>> groups(Section section) {
        List<Set<NodeId>> groups = new ArrayList<>();
        Set<NodeId> seen = new HashSet<>();
        for (List<NodeId> group : section.lists("groups", cluster.node)) {
            Set<NodeId> members = new HashSet<>(group);
            members.stream()
                    .filter(seen::contains)
                    .forEach(twice -> section.reject(
                            "groups", "node '" + twice + "' is in two groups", "each node in one group"));
            seen.addAll(members);
            groups.add(members);
        }
        if (groups.isEmpty()) {
            section.reject("groups", "missing", "lists of nodes");
        }
        return groups;
    }
}
