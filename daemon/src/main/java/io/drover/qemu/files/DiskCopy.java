package io.drover.qemu.files;

import io.drover.model.Certainty;
import io.drover.model.VmId;
import io.drover.model.vm.DiskSpec;
import io.drover.model.vm.VmSpec;
import io.drover.qemu.qmp.Json;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.UUID;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * A disk that exists twice because it is being moved. The VM's record says which of the two files counts.
 *
 * @param id unique; also names QEMU's job and block node
 * @param side which of the two files this is about
 * @param stage how far the copy has come; only the note beside the original is kept up to date
 * @param lastWrite once the stage is {@link Stage#FINISHED}: when the original was last written then, in milliseconds
 *     since 1970
 */
public record DiskCopy(String id, VmId vm, DiskSpec original, DiskSpec copy, Side side, Stage stage, long lastWrite) {
    /** The files that one host looks after. */
    public enum Side {
        ORIGINAL,
        COPY,
        BOTH
    }

    /** How far a copy has come. */
    public enum Stage {
        /** An earlier version wrote the note, and did not say. */
        UNTOLD,
        COPYING,
        /** QEMU has flushed a whole copy to another host. The guest may yet go on with the original. */
        FINISHED,
        /** The guest has gone over to the copy on its own host, which it does before the record knows. */
        SWITCHED
    }

    /** Which file the record has made needless. */
    enum Surplus {
        ORIGINAL,
        COPY,
        /** The record has yet to learn of the switch. */
        NONE_YET,
        /** The record names neither file, or both, so nothing is known. */
        UNKNOWN
    }

    /** Starts a new copy. */
    public static DiskCopy of(VmId vm, DiskSpec original, DiskSpec copy, Side side) {
        String id = "copy" + UUID.randomUUID().toString().replace("-", "").substring(0, 20);
        return new DiskCopy(id, vm, original, copy, side, Stage.COPYING, 0);
    }

    /**
     * Decides which file may go, if its {@link Disposal} agrees. One goes only if the record names the other.
     *
     * @param recorded from a record that was read after the move had ended
     */
    Surplus surplus(VmSpec recorded) {
        boolean namesOriginal = recorded.disks().stream().anyMatch(original::isSameCopy);
        boolean namesCopy = recorded.disks().stream().anyMatch(copy::isSameCopy);
        if (namesOriginal == namesCopy || !recorded.id().equals(vm)) {
            return Surplus.UNKNOWN;
        }
        if (namesCopy) {
            return Surplus.ORIGINAL;
        }
        return isSwitched() ? Surplus.NONE_YET : Surplus.COPY;
    }

    /** Returns the file of one side. */
    DiskSpec disk(Side which) {
        return which == Side.ORIGINAL ? original : copy;
    }

    DiskCopy about(Side which) {
        return new DiskCopy(id, vm, original, copy, which, stage, lastWrite);
    }

    boolean isSwitched() {
        return stage == Stage.SWITCHED;
    }

    DiskCopy at(Stage next, long written) {
        return new DiskCopy(id, vm, original, copy, side, next, written);
    }

    /**
     * Whether the copy has all that the guest wrote to the original.
     *
     * @param written when the original was last written, as {@link #lastWrite}
     */
    Certainty isWhole(long written) {
        return switch (stage) {
            case UNTOLD -> Certainty.UNKNOWN;
            case COPYING -> Certainty.NO;
            case FINISHED -> Certainty.of(written <= lastWrite + DiskNotes.CORRECTION_MILLIS);
            case SWITCHED -> Certainty.YES;
        };
    }

    byte[] toJson() {
        ObjectNode note = Json.object().put("id", id).put("vm", vm.value());
        // Earlier versions read only "switched".
        note.put("side", side.name()).put("switched", isSwitched());
        note.put("stage", stage.name()).put("lastWrite", lastWrite);
        note.set("original", SpecFile.toJson(original));
        note.set("copy", SpecFile.toJson(copy));
        return Json.text(note).getBytes(StandardCharsets.UTF_8);
    }

    static DiskCopy fromJson(byte[] content) throws IOException {
        JsonNode note = Json.read(content);
        try {
            return new DiskCopy(
                    note.path("id").asString(""),
                    new VmId(note.path("vm").asString("")),
                    SpecFile.disk(note.path("original")),
                    SpecFile.disk(note.path("copy")),
                    Side.valueOf(note.path("side").asString("")),
                    note.path("switched").asBoolean(false)
                            ? Stage.SWITCHED
                            : Stage.valueOf(note.path("stage").asString(Stage.UNTOLD.name())),
                    note.path("lastWrite").asLong(0));
        } catch (IllegalArgumentException e) {
            throw new IOException(e.getMessage(), e);
        }
    }
}
