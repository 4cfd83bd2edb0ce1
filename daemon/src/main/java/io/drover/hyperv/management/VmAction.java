package io.drover.hyperv.management;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;

/** What a call of a Windows cluster is to do with a role's VM, in place of its OfflineAction: a VM_RESDLL_CONTEXT. */
enum VmAction {
    SAVE(1),
    LIVE_MIGRATION(4);

    // The syntaxes of a cluster property list.
    private static final int NAME = 0x00040003;
    private static final int NUMBER = 0x00010002;
    private static final int END = 0;

    private final int code;

    VmAction(int code) {
        this.code = code;
    }

    /** Returns the cluster property list that asks both resource types of a VM for this action. */
    byte[] parameters() {
        List<String> types = List.of("Virtual Machine", "Virtual Machine Configuration");
        ByteBuffer list = ByteBuffer.allocate(256).order(ByteOrder.LITTLE_ENDIAN);
        list.putInt(types.size());
        for (String type : types) {
            byte[] name = terminated(type);
            list.putInt(NAME).putInt(name.length).put(name).put(new byte[name.length % Integer.BYTES]);
            list.putInt(NUMBER).putInt(Integer.BYTES).putInt(code).putInt(END);
        }
        return Arrays.copyOf(list.array(), list.position());
    }

    /** Returns a text as the cluster's calls take it. */
    static byte[] terminated(String text) {
        return (text + "\0").getBytes(StandardCharsets.UTF_16LE);
    }
}
