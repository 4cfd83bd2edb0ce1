package io.drover.zookeeper.ensemble;

import io.drover.platform.files.PrivateFiles;
import io.drover.platform.files.SmallFiles;
import io.drover.zookeeper.ServerList;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The ensemble's members as this host last saw them. The file lies beside the server's folder, so that it outlasts the
 * loss of that folder. It is replaced atomically, so any thread or process may use it.
 *
 * @param configured the configuration's connect string. What was noted under another one is ignored, because an
 *     administrator has chosen other servers since
 */
record KnownServers(Path serverFolder, String configured) {
    private static final String CONFIGURED = "configured=";

    Optional<ServerList> read() throws IOException {
        if (Files.notExists(file())) {
            return Optional.empty();
        }
        String text = new String(SmallFiles.bytes(file()), StandardCharsets.UTF_8);
        boolean applies =
                text.lines().filter(line -> line.startsWith(CONFIGURED)).allMatch((CONFIGURED + configured)::equals);
        return Optional.of(ServerList.parse(text))
                .filter(found -> applies && !found.servers().isEmpty());
    }

    void write(ServerList members) throws IOException {
        PrivateFiles.write(file(), members.format() + CONFIGURED + configured + "\n");
    }

    private Path file() {
        return serverFolder.resolveSibling(serverFolder.getFileName() + ".members");
    }
}
