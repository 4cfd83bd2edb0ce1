package io.drover.qemu.files;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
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
            VmId id = new VmId(fields.path("id").asText());
            VmSpec usual = VmSpec.of(id, fields.path("memory").asLong());
            VmSpec spec = VmSpecBuilder.builder(usual)
                    .cpus(fields.path("cpus").asInt(usual.cpus()))
                    .disks(list(fields.path("disks"), SpecFile::disk))
                    .networks(list(fields.path("networks"), JsonNode::asText))
                    .priority(Priority.valueOf(
                            fields.path("priority").asText(usual.priority().name())))
                    .preferredOwners(list(fields.path("preferredOwners"), owner -> new NodeId(owner.asText())))
                    .possibleOwners(list(fields.path("possibleOwners"), owner -> new NodeId(owner.asText())))
                    .liveMigratable(fields.path("liveMigratable").asBoolean(usual.liveMigratable()))
                    .failback(FailbackMode.valueOf(
                            fields.path("failback").asText(usual.failback().name())))
                    .maxRestarts(fields.path("maxRestarts").asInt(usual.maxRestarts()))
                    .maxRelocates(fields.path("maxRelocates").asInt(usual.maxRelocates()))
                    .bootImage(fields.path("bootImage").asText(usual.bootImage()))
                    .hypervisorId(fields.path("hypervisorId").asText(usual.hypervisorId()))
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
                disk.path("path").asText(),
                disk.path("format").asText(),
                disk.path("size").asLong(),
                disk.path("stamp").asText());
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
                fields.path("type").asText(),
                fields.path("processor").asText(),
                fields.path("firmware").asText(),
                fields.path("diskBus").asText(),
                list(fields.path("macAddresses"), JsonNode::asText));
    }

    private static <T> List<T> list(JsonNode array, Function<JsonNode, T> element) {
        List<T> list = new ArrayList<>();
        array.forEach(each -> list.add(element.apply(each)));
        return list;
    }
}
