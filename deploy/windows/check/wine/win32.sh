# shellcheck shell=bash
# Runs this folder's *Check.java on the Windows JVM.
# shellcheck source=deploy/windows/check/wine/common.sh
source "${BASH_SOURCE[0]%/*}/common.sh"

# Wine looks UNC paths up in this folder. The share is a small file system, so that it can be filled.
share=$wine_root$WINEPREFIX/dosdevices/unc/fs/vms
mkdir -p "$share" && mount -t tmpfs -o size=12m share "$share" &&
    mkdir "$share/volume" && mount -t tmpfs -o size=1m volume "$share/volume" || die "the share could not be mounted"

cp "$programs"/drover-next/lib/{drover-daemon.jar,lib/{jna,slf4j-api}-*.jar} .
prepare compile -cp './*' "${BASH_SOURCE[0]%/*}"/*Check.java
modules=$(as_in_zip) || die "the modules of the zip are unknown"
passes() { # WHAT CLASS
    check "$1" windows_java "$modules" -cp '.;./*' "$2"
    sed -n 's/\r$//; /^wine/p' "$work/output"
}
passes "the calls for files on shares work" io.drover.hyperv.files.ShareCheck
passes "the calls for worker processes work" io.drover.hyperv.guests.WorkerCheck
passes "the self-test's calls for processes and services work" io.drover.runtime.hostsetup.MachineCheck
