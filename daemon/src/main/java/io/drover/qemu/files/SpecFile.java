package io.drover.qemu.files;

import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.settings.FailbackMode;
import io.drover.model.vm.DiskSpec;
import io.drover.model.vm.MachineSpec;
import io.drover.model.vm.Priority;
import io.drover.model.vm.VmSpec;
import io.drover.model.vm.VmSpecBuilder;
import io.drover.qemu.qmp.Json;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Reads and writes a guest's {@code spec.json}: its specification and, for information, when its newest process started
 * here. Unknown fields are ignored and missing ones get defaults.
 */
final class SpecFile {
    private SpecFile() {}

    static byte[] write(VmSpec spec, Instant since) {
        ObjectNode root = Json.object();
        ObjectNode fields = root.putObject("spec");
        fields.put("id", spec.id().value()).put("memory", spec.memory()).put("cpus", spec.cpus());
        spec.disks().stream().map(SpecFile::toJson).forEach(fields.putArray("disks")::add);
        spec.machine().ifPresent(machine -> fields.set("machine", toJson(machine)));
        spec.networks().forEach(fields.putArray("networks")::add);
        fields.put("priority", spec.priority().name());
        spec.preferredOwners()
                .forEach(owner -> fields.withArray("preferredOwners").add(owner.value()));
        spec.possibleOwners()
                .forEach(owner -> fields.withArray("possibleOwners").add(owner.value()));
        fields.put("liveMigratable", spec.liveMigratable())
                .put("failback", spec.failback().name())
                .put("maxRestarts", spec.maxRestarts())
                .put("maxRelocates", spec.maxRelocates())
                .put("bootImage", spec.bootImage())
                .put("hypervisorId", spec.hypervisorId());
        root.put("since", since.toString());
        return Json.text(root).getBytes(StandardCharsets.UTF_8);
    }

    /**
     * Parses a specification.
     *
     * @throws IOException if it is missing or a value is out of range
     */
    static VmSpec read(byte[] content) throws IOException {
        JsonNode fields = Json.read(content).path("spec");
        try {
            VmId id = new VmId(fields.path("id").asString(""));
            VmSpec usual = VmSpec.of(id, fields.path("memory").asLong(0));
            VmSpec spec = VmSpecBuilder.builder(usual)
                    .cpus(fields.path("cpus").asInt(usual.cpus()))
                    .disks(list(fields.path("disks"), SpecFile::disk))
                    .networks(list(fields.path("networks"), JsonNode::asString))
                    .priority(Priority.valueOf(
                            fields.path("priority").asString(usual.priority().name())))
                    .preferredOwners(list(fields.path("preferredOwners"), owner -> new NodeId(owner.asString(""))))
                    .possibleOwners(list(fields.path("possibleOwners"), owner -> new NodeId(owner.asString(""))))
                    .liveMigratable(fields.path("liveMigratable").asBoolean(usual.liveMigratable()))
                    .failback(FailbackMode.valueOf(
                            fields.path("failback").asString(usual.failback().name())))
                    .maxRestarts(fields.path("maxRestarts").asInt(usual.maxRestarts()))
                    .maxRelocates(fields.path("maxRelocates").asInt(usual.maxRelocates()))
                    .bootImage(fields.path("bootImage").asString(usual.bootImage()))
                    .hypervisorId(fields.path("hypervisorId").asString(usual.hypervisorId()))
                    .build();
            VmSpec.SETTINGS.check(spec);
            return fields.has("machine")
                    ? VmSpecBuilder.builder(spec)
                            .machine(machine(fields.path("machine")))
                            .build()
                    : spec;
        } catch (IllegalArgumentException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    /** Returns the content with one disk in place of another. */
    static byte[] withDisk(byte[] content, DiskSpec before, DiskSpec after) throws IOException {
        JsonNode root = Json.read(content);
        ArrayNode disks = root.path("spec").withArrayProperty("disks");
        for (int i = 0; i < disks.size(); i++) {
            if (disk(disks.get(i)).isSameCopy(before)) {
                disks.set(i, toJson(after));
            }
        }
        return Json.text(root).getBytes(StandardCharsets.UTF_8);
    }

    static ObjectNode toJson(DiskSpec disk) {
        return Json.object()
                .put("path", disk.path())
                .put("format", disk.format())
                .put("size", disk.size())
                .put("stamp", disk.stamp());
    }

    static DiskSpec disk(JsonNode disk) {
        return new DiskSpec(
                disk.path("path").asString(""),
                disk.path("format").asString(""),
                disk.path("size").asLong(0),
                disk.path("stamp").asString(""));
    }

    private static ObjectNode toJson(MachineSpec machine) {
        ObjectNode fields = Json.object().put("type", machine.type()).put("processor", machine.processor());
        fields.put("firmware", machine.firmware().name())
                .put("diskBus", machine.diskBus().name());
        machine.macAddresses().forEach(fields.putArray("macAddresses")::add);
        return fields;
    }

    private static MachineSpec machine(JsonNode fields) {
        return MachineSpec.of(
                fields.path("type").asString(""),
                fields.path("processor").asString(""),
                fields.path("firmware").asString(""),
                fields.path("diskBus").asString(""),
                list(fields.path("macAddresses"), JsonNode::asString));
    }

    private static <T> List<T> list(JsonNode array, Function<JsonNode, T> element) {
        List<T> list = new ArrayList<>();
        array.forEach(each -> list.add(element.apply(each)));
        return list;
    }
}
