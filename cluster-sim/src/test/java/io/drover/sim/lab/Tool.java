package io.drover.sim.lab;

import io.drover.sim.os.Shell;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** What a test {@link Needs} beside the JDK. {@code deploy/testing/needs.sh} installs it. */
public enum Tool {
    /** For network namespaces, mounts and low ports. */
    ROOT("ip") {
        @Override
        boolean isPresent() {
            return super.isPresent() && Shell.output("id", "-u").strip().equals("0");
        }
    },
    QEMU("qemu-system-x86_64", "qemu-img"),
    SAMBA("smbd", "setfacl"),
    DOMAIN_CONTROLLER("samba", "samba-tool", "openssl"),
    KDC("krb5kdc", "kadmin.local", "kinit"),
    CHROMIUM("chromium", "node", "npm"),
    POWERSHELL("pwsh"),
    PROMETHEUS("prometheus"),
    PACKAGING("mvn", "objcopy", "dpkg-deb", "rpmbuild", "go-md2man"),
    CLEAN_ROOTS("mmdebstrap");

    @SuppressWarnings("ImmutableEnumChecker") // List.of
    private final List<String> programs;

    Tool(String... programs) {
        this.programs = List.of(programs);
    }

    boolean isPresent() {
        return programs.stream().allMatch(Tool::isOnPath);
    }

    private static boolean isOnPath(String program) {
        return Stream.of(System.getenv("PATH").split(File.pathSeparator, -1))
                .anyMatch(folder -> Files.isExecutable(Path.of(folder, program)));
    }
}
