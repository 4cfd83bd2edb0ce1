package io.drover.sim.samba;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import org.bouncycastle.jcajce.provider.digest.MD4;

/** Writes the configuration and the accounts that {@code server.sh} installs. */
final class SambaConfig {
    private static final int FIRST_UID = 61_000;

    private SambaConfig() {}

    static void write(Path folder, List<String> hosts, SambaSettings settings) throws IOException {
        Files.writeString(folder.resolve("smb.conf"), """
            [global]
            workgroup = %s
            netbios name = FS
            server role = standalone server
            server min protocol = SMB3_00
            smb ports = 445
            interfaces = lo
            passdb backend = smbpasswd:/etc/samba/smbpasswd
            load printers = no
            disable spoolss = yes
            %s
            [%s]
            path = /run/share
            read only = no
            create mask = 0666
            directory mask = 0777
            # The emulator also works directly in the folder, where names are case-sensitive and it has locks of its own.
            case sensitive = yes
            posix locking = no
            """.formatted(
                        SambaServer.DOMAIN, String.join("\n", settings.options()), SambaServer.SHARE));

        List<String> accounts = new ArrayList<>(List.of(SambaServer.ADMIN, SambaServer.USER));
        hosts.forEach(host -> accounts.add(host + "$"));
        String hash = HexFormat.of()
                .withUpperCase()
                .formatHex(new MD4.Digest().digest(SambaServer.PASSWORD.getBytes(StandardCharsets.UTF_16LE)));
        // Samba names a handle's owner by its Unix user, so each account needs its own.
        List<String> unix = new ArrayList<>(List.of("root:x:0:0::/:/bin/false", "nobody:x:65534:65534::/:/bin/false"));
        List<String> samba = new ArrayList<>();
        int uid = FIRST_UID;
        for (String account : accounts) {
            unix.add(account + ":x:" + uid + ":65534::/:/bin/false");
            samba.add(String.join(
                    ":", account, Integer.toString(uid), "X".repeat(32), hash, "[UX         ]", "LCT-00000001:"));
            uid++;
        }
        Files.write(folder.resolve("passwd"), unix);
        Files.write(folder.resolve("smbpasswd"), samba);
    }
}
