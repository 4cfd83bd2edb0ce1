package io.drover.hyperv.moves;

import io.drover.hypervisor.HostFiles;
import io.drover.model.vm.HostPath;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The folders that are the same on every Windows host, on whichever drive. Pure. */
final class WindowsFiles implements HostFiles {
    /** The folders of the installer, a device, and a stream of another file. */
    private static final Pattern RESERVED =
            Pattern.compile("[a-z]:\\\\(?:programdata|program files)\\\\drover(?:\\\\|$)|\\\\\\\\\\.\\\\|.{2,}:");

    private static final Pattern TEMPORARY = Pattern.compile(
            "[a-z]:\\\\(?:windows\\\\(?:system)?temp|(?:users|windows)\\\\.+\\\\appdata\\\\local\\\\temp)(?=\\\\|$)");

    @Override
    public Optional<HostPath> temporaryFolderOf(HostPath path) {
        Matcher folder = TEMPORARY.matcher(path.text());
        return folder.lookingAt() ? Optional.of(new HostPath(folder.group())) : Optional.empty();
    }

    @Override
    public boolean isReserved(HostPath path) {
        return RESERVED.matcher(path.text()).lookingAt();
    }

    @Override
    public boolean deletesOriginals() {
        return true;
    }
}
