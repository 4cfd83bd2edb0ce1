package io.drover.engine.coordinator.view;

import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.settings.ClusterSettings;
import io.drover.model.settings.Rack;
import io.drover.model.settings.Racks;
import io.drover.model.text.Summaries;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.Phase;
import io.drover.model.vm.StopRequest;
import io.drover.model.vm.VmRecord;
import io.drover.model.vm.VmSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Compares the cluster before and after a request, and tells what it loses, one sentence each. Pure. */
public final class Losses {
    private final ClusterView before;
    private final ClusterView after;
    private final List<String> found = new ArrayList<>();

    private Losses(ClusterView before, ClusterView after) {
        this.before = before;
        this.after = after;
    }

    public static List<String> between(ClusterView before, ClusterView after) {
        Losses losses = new Losses(before, after);
        losses.ofRules();
        losses.ofSettings();
        losses.ofRacks();
        for (VmId name : new TreeSet<>(after.vms().changedSince(before.vms()))) {
            before.vm(name)
                    .ifPresent(vm -> after.vm(name)
                            .ifPresentOrElse(next -> losses.ofChanged(vm, next), () -> losses.ofRemoved(vm.spec())));
        }
        return losses.found;
    }

    private void ofRules() {
        before.settings().rules().stream()
                .filter(Set.copyOf(after.settings().rules())::contains)
                .filter(rule -> RuleBreaches.of(before, rule).isEmpty())
                .forEach(rule -> RuleBreaches.of(after, rule)
                        .ifPresent(where -> found.add("rule '" + rule.name() + "' no longer holds: " + where)));
    }

    /** A default is nobody's work, and a reset brings it back. */
    private void ofSettings() {
        Map<String, String> chosen = ClusterSettings.SETTINGS.chosen(before.settings());
        chosen.keySet()
                .retainAll(ClusterSettings.SETTINGS
                        .differences(before.settings(), after.settings())
                        .keySet());
        if (!chosen.isEmpty()) {
            found.add("the cluster loses " + text(chosen));
        }
    }

    private void ofRacks() {
        Racks next = after.settings().placement().racks();
        for (Rack rack : before.settings().placement().racks().list()) {
            List<NodeId> gone = rack.nodes().stream()
                    .filter(node -> next.rackOf(node)
                            .filter(now -> now.name().equals(rack.name()))
                            .isEmpty())
                    .toList();
            if (!gone.isEmpty()) {
                found.add("rack " + rack.name() + " loses " + Summaries.names(gone));
            }
        }
    }

    private void ofOwners(VmRecord vm, VmRecord next) {
        if (vm.spec().possibleOwners().equals(next.spec().possibleOwners())
                || next.spec().isWatched()) {
            return;
        }
        next.phase()
                .node()
                .filter(host ->
                        next.phase() instanceof Phase.Placed && !next.spec().mayRunOn(host))
                .ifPresent(host ->
                        found.add(vm.id() + " has to leave " + host + ", and is migrated as soon as it can be"));
        if (next.spec().isProtected() && next.spec().possibleOwners().size() == 1) {
            found.add(vm.id() + " can no longer fail over, because it has only one possible owner");
        }
    }

    private void ofChanged(VmRecord vm, VmRecord next) {
        if (vm.spec().isProtected() && !next.spec().isProtected()) {
            found.add(vm.id() + " is no longer highly available"
                    + next.spec()
                            .traits()
                            .pin()
                            .map(pin -> ", because " + pin.text())
                            .orElse(""));
        } else if (vm.spec().failsOver() && !next.spec().failsOver()) {
            found.add(vm.id() + " is no longer restarted after its host fails");
        }
        ofOwners(vm, next);
        if (isTurnedOff(next) && !isTurnedOff(vm)) {
            next.phase()
                    .node()
                    .flatMap(host -> Reports.guest(before, vm.id(), host))
                    .filter(guest -> guest.isInMemory() || guest.state() == GuestState.SAVED)
                    .ifPresent(guest -> found.add(vm.id() + " loses its "
                            + (guest.isInMemory() ? "memory" : "saved memory") + ", as in a power failure"));
        }
    }

    private static boolean isTurnedOff(VmRecord vm) {
        return vm.stopRequest()
                .filter(stop -> stop.way() == StopRequest.Way.TURN_OFF)
                .isPresent();
    }

    private void ofRemoved(VmSpec vm) {
        if (vm.isProtected()) {
            found.add(vm.id() + " is no longer highly available");
        }
        Map<String, String> chosen = VmSpec.SETTINGS.chosen(vm);
        // The guest keeps its size, and the protection level has its own sentence.
        chosen.keySet().removeAll(Set.of("memory", "cpus", "care"));
        if (!chosen.isEmpty()) {
            found.add(vm.id() + " loses " + text(chosen));
        }
        after.vms().values().stream()
                .filter(other -> other.spec().startAfter().contains(vm.id()))
                .forEach(other -> found.add(other.id() + " no longer waits for " + vm.id() + " when it starts"));
    }

    private static String text(Map<String, String> settings) {
        return settings.entrySet().stream()
                .map(setting -> setting.getKey() + "=" + setting.getValue())
                .collect(Collectors.joining(", ", settings.size() == 1 ? "the setting " : "the settings ", ""));
    }
}
