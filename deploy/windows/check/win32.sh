#!/bin/bash
# Part of deploy/check-wine: runs this folder's *Check.java on a Windows JVM. Needs a build.
#
#   deploy/windows/check/win32.sh JAVA_EXE
set -eu
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd -P)
if [[ $# -eq 1 ]]; then
    work=$(mktemp -d)
    trap 'rm -rf "$work"' EXIT
    # The share is a small file system in a private mount namespace. Wine's processes end with their PID namespace.
    unshare --map-root-user --mount --net --pid --fork --kill-child --mount-proc "$0" "$1" "$work"
    exit
fi
work=$2
built=$here/../../../daemon/target
wine=/usr/lib/wine/wine64
export TMPDIR=$work LC_ALL=C.UTF-8 WINEPREFIX=$work/prefix WINEARCH=win64 WINEDEBUG=-all
export WINEDLLOVERRIDES='mscoree,mshtml,winemenubuilder.exe='

"$wine" wineboot -i >/dev/null 2>&1
# The first boot leaves two service managers behind, which disagree about the state of a service.
/usr/lib/wine/wineserver64 -k
/usr/lib/wine/wineserver64 -w
# Wine looks UNC paths up in this folder.
server=$WINEPREFIX/dosdevices/unc/fs
mkdir -p "$server/vms"
mount -t tmpfs -o size=12m share "$server/vms"
mkdir "$server/vms/volume"
mount -t tmpfs -o size=1m volume "$server/vms/volume"

cd "$WINEPREFIX/drive_c"
cp "$built/drover-daemon.jar" "$built"/lib/{jna,slf4j-api}-*.jar .
javac -proc:none -cp './*' -d . "$here/ShareCheck.java" "$here/WorkerCheck.java" "$here/MachineCheck.java"
"$wine" "$1" -XX:TieredStopAtLevel=1 -cp '.;./*' io.drover.hyperv.files.ShareCheck </dev/null
"$wine" "$1" -XX:TieredStopAtLevel=1 -cp '.;./*' io.drover.hyperv.guests.WorkerCheck </dev/null
"$wine" "$1" -XX:TieredStopAtLevel=1 -cp '.;./*' io.drover.runtime.hostsetup.MachineCheck </dev/null
