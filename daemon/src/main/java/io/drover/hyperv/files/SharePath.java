package io.drover.hyperv.files;

import io.drover.hyperv.files.ShareException.Kind;
import io.drover.hypervisor.Mounts;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;

/**
 * A host's path, resolved for this process.
 *
 * @param name the path that error messages show
 * @param root the local folder of the share, mount or drive. If that is missing, the share is unreachable
 */
record SharePath(String name, Path local, Path root) {
    static SharePath of(Mounts mounts, String name) throws ShareException {
        Path local = mounts.localPath(name)
                .orElseThrow(() -> new ShareException(
                        Kind.DENIED,
                        name,
                        "the agent does not run on Windows, and hypervisor.mounts does not name this share"));
        Path root = name.contains("\\") ? local : Objects.requireNonNullElse(local.getRoot(), local);
        int serverEnd = name.startsWith("\\\\") ? Math.max(1, name.indexOf('\\', 2)) : 0;
        for (int end = name.indexOf('\\', serverEnd + 1); end > 0; end = name.indexOf('\\', end + 1)) {
            Optional<Path> ancestor =
                    mounts.localPath(name.substring(0, end + 1)).filter(local::startsWith);
            if (ancestor.isPresent()) {
                return new SharePath(name, local, ancestor.get());
            }
        }
        return new SharePath(name, local, root);
    }

    boolean isRoot() {
        return local.equals(root);
    }

    String fileName() {
        return String.valueOf(local.getFileName());
    }

    SharePath share() {
        return new SharePath(name, root, root);
    }

    SharePath parent() {
        return new SharePath(name, Objects.requireNonNullElse(local.getParent(), root), root);
    }

    SharePath sibling(String fileName) {
        return new SharePath(name, local.resolveSibling(fileName), root);
    }

    ShareException failure(Kind kind, String reason) {
        return kind == Kind.LOCKED ? new ShareFiles.InUse(name) : new ShareException(kind, name, reason);
    }
}
