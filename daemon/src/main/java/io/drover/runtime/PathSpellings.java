package io.drover.runtime;

import io.drover.model.vm.HostPath;
import io.drover.model.vm.Shares;
import io.drover.platform.files.RealPaths;
import java.io.IOException;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Finds the paths by which a host reaches a file. Blocks on its storage. */
final class PathSpellings {
    private PathSpellings() {}

    /** Returns the path as it is written, and last the one without links. */
    static List<HostPath> of(String path) throws IOException {
        HostPath written = HostPath.of(path);
        // Windows drops dotted parts before it follows links, and POSIX afterwards.
        Optional<Path> own = ofAgent(path.startsWith("/") ? path : written.text());
        if (own.isPresent()) {
            return List.of(written, HostPath.of(RealPaths.of(own.get()).toString()));
        }
        return List.of(written.onItsDrive(), written);
    }

    /** Like {@link #of}, for a folder that need not be reachable now. */
    static List<HostPath> asFarAsKnown(String path) {
        try {
            return of(path);
        } catch (IOException e) {
            return List.of(HostPath.of(path));
        }
    }

    /**
     * Returns a path that the agent can follow itself. Its account may lack the host's rights on a share, and it may run
     * on another system than its host.
     */
    static Optional<Path> ofAgent(String path) {
        try {
            return Optional.of(path)
                    .filter(text -> !Shares.isShared(text))
                    .map(Path::of)
                    .filter(Path::isAbsolute);
        } catch (InvalidPathException e) {
            return Optional.empty();
        }
    }
}
