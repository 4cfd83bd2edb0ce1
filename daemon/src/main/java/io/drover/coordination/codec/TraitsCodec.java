package io.drover.coordination.codec;

import io.drover.model.HostAbilities;
import io.drover.model.LocalFolder;
import io.drover.model.Need;
import io.drover.model.VmId;
import io.drover.model.VmTraits;
import java.util.Collection;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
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
                .setLocalBytes(traits.localBytes());
        traits.ties().forEach(tie -> message.addTies(Enums.TIE.toProto(tie)));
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
                message.getLocalBytes());
    }

    public static io.drover.proto.v1.HostAbilities toProto(HostAbilities host) {
        io.drover.proto.v1.HostAbilities.Builder message = io.drover.proto.v1.HostAbilities.newBuilder()
                .setComputer(host.computer())
                .addAllUnreachable(host.unreachable());
        host.offers().forEach((kind, values) -> message.addOffers(toProto(kind, values)));
        host.copies().forEach(vm -> message.addCopies(vm.value()));
        host.localFolder()
                .ifPresent(folder -> message.setLocalFolder(folder.path()).setLocalFree(folder.free()));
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
                Set.copyOf(message.getUnreachableList()),
                message.getCopiesList().stream().map(VmId::new).collect(Collectors.toSet()),
                message.getLocalFolder().isEmpty()
                        ? Optional.empty()
                        : Optional.of(new LocalFolder(message.getLocalFolder(), message.getLocalFree())));
    }

    private static io.drover.proto.v1.Need toProto(Need.Kind kind, Collection<String> values) {
        return io.drover.proto.v1.Need.newBuilder()
                .setKind(Enums.NEED_KIND.toProto(kind))
                .addAllValues(values)
                .build();
    }
}
