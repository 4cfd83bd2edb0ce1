package io.drover.codec;

import io.drover.model.Labelled;
import io.drover.model.VmId;
import io.drover.model.report.CopyReport;
import io.drover.model.report.DiskAccess;
import io.drover.model.report.FailoverFacts;
import io.drover.model.report.HostAbilities;
import io.drover.model.report.LocalFolder;
import io.drover.model.report.MoveFacts;
import io.drover.model.report.ShareReach;
import io.drover.model.vm.Need;
import io.drover.model.vm.ReplicationRole;
import io.drover.model.vm.VmTraits;
import io.drover.platform.messages.Times;
import java.util.Collection;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Converts a VM's traits and a host's abilities to and from messages. Every {@code fromProto} throws
 * {@link IllegalArgumentException} for a word that this version does not know.
 */
public final class TraitsCodec {
    private TraitsCodec() {}

    public static io.drover.proto.v1.VmTraits toProto(VmTraits traits) {
        io.drover.proto.v1.VmTraits.Builder message = io.drover.proto.v1.VmTraits.newBuilder()
                .setHost(traits.host())
                .setStartupMemory(traits.startupMemory())
                .setLocalBytes(traits.localBytes())
                .addAllLocalParents(traits.localParents());
        traits.mobilityLimits().forEach(mobilityLimit -> message.addTies(Enums.TIE.toProto(mobilityLimit)));
        traits.needs().forEach(need -> message.addNeeds(toProto(need.kind(), need.anyOf())));
        return message.build();
    }

    public static VmTraits fromProto(io.drover.proto.v1.VmTraits message) {
        return new VmTraits(
                message.getHost(),
                message.getStartupMemory(),
                message.getTiesList().stream().map(Enums.TIE::fromProto).toList(),
                message.getNeedsList().stream()
                        .map(need -> new Need(Enums.NEED_KIND.fromProto(need.getKind()), need.getValuesList()))
                        .toList(),
                message.getLocalBytes(),
                message.getLocalParentsList());
    }

    public static io.drover.proto.v1.HostAbilities toProto(HostAbilities host) {
        io.drover.proto.v1.HostAbilities.Builder message = io.drover.proto.v1.HostAbilities.newBuilder()
                .setComputer(host.computer())
                .addAllShares(toProto(host.shares()));
        host.offers().forEach((kind, values) -> message.addOffers(toProto(kind, values)));
        host.disks().forEach((disk, access) -> message.putDisks(disk, Enums.DISK_ACCESS.toProto(access)));
        message.addAllUnread(host.unread()).setRehearsedPlannedFailover(host.hasTestedPlannedFailover());
        if (!host.failover().equals(FailoverFacts.UNKNOWN)) {
            message.setFailover(FailoverFactsCodec.toProto(host.failover()));
        }
        if (!host.moveFacts().equals(MoveFacts.UNREAD)) {
            message.setMoveFacts(MoveFactsCodec.toProto(host.moveFacts()));
        }
        host.replications().forEach((guid, copy) -> message.putReplications(guid, ReplicationCodec.toProto(copy)));
        host.replicaResults().forEach(result -> message.addReplicaResults(ReplicationCodec.toProto(result)));
        host.lostConfigurations().forEach(vm -> message.addLostConfigurations(vm.value()));
        host.copies().forEach(vm -> message.addCopies(vm.value()));
        host.copyReports().forEach((vm, copy) -> message.putCopyReports(vm.value(), toProto(copy)));
        host.retired().forEach((vm, why) -> message.putRetired(vm.value(), why));
        host.localFolder()
                .ifPresent(folder -> message.setLocalFolder(folder.path())
                        .setLocalFree(folder.free())
                        .setLocalVolumeMissing(folder.volume() == LocalFolder.Volume.MISSING)
                        .setLocalVolumeUnknown(folder.volume() == LocalFolder.Volume.UNKNOWN));
        return message.build();
    }

    /** Leaves out the offers that only a newer version knows. */
    public static HostAbilities fromProto(io.drover.proto.v1.HostAbilities message) {
        Map<Need.Kind, Set<String>> offers = new EnumMap<>(Need.Kind.class);
        message.getOffersList()
                .forEach(offer -> Enums.NEED_KIND
                        .find(offer.getKind())
                        .ifPresent(kind -> offers.put(kind, Set.copyOf(offer.getValuesList()))));
        return new HostAbilities(
                message.getComputer(),
                offers,
                message.getSharesList().stream()
                        .collect(Collectors.toMap(
                                share -> share.getShare(), TraitsCodec::fromProto, (first, again) -> first)),
                message.getDisksMap().entrySet().stream()
                        .collect(Collectors.toMap(
                                Map.Entry::getKey,
                                disk -> Enums.DISK_ACCESS.find(disk.getValue()).orElse(DiskAccess.UNKNOWN))),
                Set.copyOf(message.getUnreadList()),
                message.getCopiesList().stream().map(VmId::new).collect(Collectors.toSet()),
                message.getCopyReportsMap().entrySet().stream()
                        .collect(Collectors.toMap(each -> new VmId(each.getKey()), each -> fromProto(each.getValue()))),
                message.getRetiredMap().entrySet().stream()
                        .collect(Collectors.toMap(each -> new VmId(each.getKey()), Map.Entry::getValue)),
                message.getLocalFolder().isEmpty()
                        ? Optional.empty()
                        : Optional.of(
                                new LocalFolder(message.getLocalFolder(), message.getLocalFree(), volume(message))),
                FailoverFactsCodec.fromProto(message.getFailover()),
                message.getReplicationsMap().entrySet().stream()
                        .collect(Collectors.toMap(
                                Map.Entry::getKey, each -> ReplicationCodec.fromProto(each.getValue()))),
                message.getLostConfigurationsList().stream().map(VmId::new).collect(Collectors.toSet()),
                message.getReplicaResultsList().stream()
                        .flatMap(result -> ReplicationCodec.fromProto(result).stream())
                        .toList(),
                message.getRehearsedPlannedFailover(),
                MoveFactsCodec.fromProto(message.getMoveFacts()));
    }

    private static LocalFolder.Volume volume(io.drover.proto.v1.HostAbilities message) {
        if (message.getLocalVolumeMissing()) {
            return LocalFolder.Volume.MISSING;
        }
        return message.getLocalVolumeUnknown() ? LocalFolder.Volume.UNKNOWN : LocalFolder.Volume.MEASURED;
    }

    /** Returns the shares sorted by name. */
    public static List<io.drover.proto.v1.ShareReach> toProto(Map<String, ShareReach> shares) {
        return new TreeMap<>(shares)
                .entrySet().stream()
                        .map(share -> io.drover.proto.v1.ShareReach.newBuilder()
                                .setShare(share.getKey())
                                .setState(Enums.SHARE_STATE.toProto(
                                        share.getValue().state()))
                                .setTime(Times.toProto(share.getValue().time()))
                                .build())
                        .toList();
    }

    private static io.drover.proto.v1.CopyReport toProto(CopyReport copy) {
        return io.drover.proto.v1.CopyReport.newBuilder()
                .setState(Enums.GUEST_STATE.toProto(copy.state()))
                .setDefinition(copy.definition())
                .setReplicationRole(copy.role().label())
                .build();
    }

    private static CopyReport fromProto(io.drover.proto.v1.CopyReport message) {
        return new CopyReport(
                Enums.GUEST_STATE.fromProto(message.getState()),
                message.getDefinition(),
                Labelled.find(ReplicationRole.class, message.getReplicationRole())
                        .orElse(ReplicationRole.UNKNOWN));
    }

    private static ShareReach fromProto(io.drover.proto.v1.ShareReach message) {
        return new ShareReach(
                Enums.SHARE_STATE.find(message.getState()).orElse(ShareReach.State.UNKNOWN),
                Times.fromProto(message.getTime()));
    }

    private static io.drover.proto.v1.Need toProto(Need.Kind kind, Collection<String> values) {
        return io.drover.proto.v1.Need.newBuilder()
                .setKind(Enums.NEED_KIND.toProto(kind))
                .addAllValues(values)
                .build();
    }
}
