package io.drover.codec;

import io.drover.model.text.Words;
import io.drover.model.vm.DiskSpec;
import io.drover.model.vm.MachineSpec;
import io.drover.proto.v1.Disk;

/** Converts a VM's disks and machine to and from protobuf. */
public final class DeviceCodec {
    private DeviceCodec() {}

    public static Disk toProto(DiskSpec disk) {
        Disk.Builder message = Disk.newBuilder().setPath(disk.path()).setFormat(disk.format());
        if (disk.size() > 0) {
            message.setSize(disk.size());
        }
        if (!disk.stamp().isEmpty()) {
            message.setStamp(disk.stamp());
        }
        return message.build();
    }

    static DiskSpec fromProto(Disk message) {
        return new DiskSpec(message.getPath(), message.getFormat(), message.getSize(), message.getStamp());
    }

    static io.drover.proto.v1.MachineSpec toProto(MachineSpec machine) {
        return io.drover.proto.v1.MachineSpec.newBuilder()
                .setType(machine.type())
                .setProcessor(machine.processor())
                .setFirmware(Words.of(machine.firmware()))
                .setDiskBus(Words.of(machine.diskBus()))
                .addAllMacAddresses(machine.macAddresses())
                .build();
    }

    static MachineSpec fromProto(io.drover.proto.v1.MachineSpec message) {
        return MachineSpec.of(
                message.getType(),
                message.getProcessor(),
                message.getFirmware(),
                message.getDiskBus(),
                message.getMacAddressesList());
    }
}
