package io.drover.engine.agent;

import io.drover.model.TimeOrder;
import io.drover.model.report.AutomaticSettings;
import io.drover.model.report.HostAbilities;
import io.drover.model.report.HostedVm;
import io.drover.model.report.MoveFacts;
import io.drover.model.report.Survey;
import io.drover.model.vm.GuestStatus;
import io.drover.model.vm.Replication;
import io.drover.model.vm.ReplicationRole;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads the definitions of the host's VMs now and then, one survey at a time. */
final class Surveys {
    /** The pause between two surveys while guests change or ail. A survey takes about 20 requests. */
    private static final Duration EVERY = Duration.ofSeconds(10);

    /** The pause once nothing has changed for this long. */
    private static final Duration WHILE_IDLE = Duration.ofMinutes(1);

    /** The same on a host with replicated VMs. Hyper-V Replica sends no more often. */
    private static final Duration WHILE_REPLICATING = Duration.ofSeconds(30);

    /** The pause before the next survey while a guest that has changed waits for one. */
    private static final Duration SOON = Duration.ofSeconds(3);

    /** After this many surveys without an answer, what the last one said of VMs is no longer relied on. */
    private static final int IN_VAIN_MAX = 2;

    private final CoreState core;
    private HostAbilities abilities;
    private Map<String, AutomaticSettings> automatic = Map.of();
    private long asked;
    private long answered;
    private int inVain;
    private Instant lastAt = Instant.MIN;
    private Instant dueAt = Instant.MAX;
    private Instant changedAt = Instant.MIN;

    Surveys(CoreState core) {
        this.core = core;
        // Only a host with definitions is surveyed. The others go by their node's name.
        this.abilities = HostAbilities.UNKNOWN.withComputer(core.hasRegistrations ? "" : core.self.value());
    }

    void start() {
        changedAt = core.now();
        if (core.hasRegistrations) {
            ask();
        }
    }

    private void ask() {
        if (++inVain > IN_VAIN_MAX) {
            // A VM may have been given a TPM or a device since the last answer.
            abilities = abilities.withUnread(core.vms.values().stream()
                    .flatMap(vm -> Stream.ofNullable(vm.guest()))
                    .map(GuestStatus::hypervisorId)
                    .collect(Collectors.toSet()));
            abilities = abilities.withReplications(unknownReplications()).withMoveFacts(MoveFacts.UNREAD);
        }
        asked = core.nextId();
        dueAt = core.in(Timeouts.CALL);
        core.decide(new NodeDecision.TakeSurvey(asked));
    }

    /** Polls still tell which VMs are replicated, even if no survey has ever been answered. */
    private Map<String, Replication> unknownReplications() {
        Map<String, Replication> unknown = new HashMap<>(abilities.replications());
        unknown.replaceAll((guid, last) -> last.outdated());
        core.vms.values().stream()
                .flatMap(vm -> Stream.ofNullable(vm.guest()))
                .filter(guest -> guest.replicationRole() == ReplicationRole.PRIMARY)
                .forEach(guest ->
                        unknown.putIfAbsent(guest.hypervisorId(), Replication.unknown(ReplicationRole.PRIMARY)));
        return unknown;
    }

    void answered(long id, Optional<Survey> survey) {
        if (id != asked) {
            return;
        }
        asked = 0;
        lastAt = core.now();
        dueAt = core.in(EVERY);
        survey.ifPresent(found -> {
            boolean isFirst = answered == 0;
            answered = id;
            inVain = 0;
            abilities = found.abilities();
            automatic = found.automatic();
            Map<String, HostedVm> byIdentifier = new HashMap<>();
            found.vms().forEach(vm -> byIdentifier.put(vm.hypervisorId(), vm));
            for (TrackedVm vm : core.vms.values()) {
                vm.identity.hostIs(abilities.computer());
                if (isFirst && vm.record() != null && vm.identity.compareWithRecord()) {
                    core.touch(vm); // The next poll tells the two apart.
                }
                vm.surveyed(
                        vm.guest() == null ? null : byIdentifier.get(vm.guest().hypervisorId()));
                core.changed(vm);
            }
            if (!found.wantsAnother() && isIdle()) {
                dueAt = core.in(abilities.replications().isEmpty() ? WHILE_IDLE : WHILE_REPLICATING);
            }
        });
    }

    /** What a host could not read, it is asked for again soon. */
    private boolean isIdle() {
        return core.now().isAfter(changedAt.plus(WHILE_IDLE))
                && abilities.unread().isEmpty()
                && core.vms.values().stream()
                        .map(TrackedVm::guest)
                        .noneMatch(guest -> guest != null && guest.vitals().isAiling());
    }

    /** Notes that something else has found a change: a guest has come or gone, changed its state or lost its heartbeat. */
    void hostChanged() {
        changedAt = core.now();
        bringForward(EVERY);
    }

    /** Returns whether a survey has begun and been answered since the guest last changed. */
    boolean isCurrent(TrackedVm vm) {
        return vm.pollFreshness.trustsSurvey(answered);
    }

    /** Returns a guest's definition if it is current. */
    Optional<HostedVm> of(TrackedVm vm) {
        return Optional.ofNullable(vm.definition())
                .filter(found -> isCurrent(vm)
                        && vm.guest() != null
                        && found.definition().equalsIgnoreCase(vm.guest().definition()));
    }

    Optional<AutomaticSettings> automatic(GuestStatus guest) {
        return Optional.ofNullable(automatic.get(guest.hypervisorId()));
    }

    /** Has the next survey come sooner. */
    void hurry() {
        bringForward(SOON);
    }

    private void bringForward(Duration pause) {
        if (asked == 0 && answered != 0) {
            dueAt = TimeOrder.earlier(dueAt, TimeOrder.later(core.now(), lastAt.plus(pause)));
        }
    }

    HostAbilities abilities() {
        return abilities;
    }

    Instant dueAt() {
        return dueAt;
    }

    void tick() {
        if (!core.now().isBefore(dueAt)) {
            ask();
        }
    }
}
