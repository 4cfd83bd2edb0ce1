# shellcheck shell=bash
# Starts Wine with the unpacked package, and defines what all parts of deploy/check-wine use.
set -u
: "${root:?run deploy/check-wine}" "${wine_root:?}" "${jdk:?}" "${java_release:?}" "${shared:?}"
trap 'exit 2' INT TERM

work=$shared/work
export TMPDIR=$work LC_ALL=C.UTF-8
export WINEPREFIX=$work/prefix WINEARCH=win64 WINEDEBUG=-all WINEDLLOVERRIDES='mscoree,mshtml,winemenubuilder.exe='
programs="$WINEPREFIX/drive_c/Program Files"
data=$WINEPREFIX/drive_c/ProgramData/Drover

die() {
    echo "deploy/check-wine: $1" >&2
    exit 2
}
fail() { # WHAT
    echo "FAILED  $1 ($SECONDS s)"
    tail -n 25 "$work/output" "$work"/*.log "$data"/logs/* "$data"/node*/*/server.log 2>/dev/null
    exit 1
}
check() { # WHAT COMMAND...
    "${@:2}" >"$work/output" 2>&1 || fail "$1"
    echo "ok      $1 ($SECONDS s)"
}
prepare() { "$@" >"$work/output" 2>&1 || fail "$*"; }
eventually() { # COMMAND...
    local end=$((SECONDS + 180))
    until "$@" >"$work/last" 2>&1; do
        ((SECONDS < end)) || { cat "$work/last" && return 1; }
        sleep 0.5
    done
}
is() { [[ $1 == "$2" ]] || { printf 'actual:   %s\nexpected: %s\n' "$1" "$2" && return 1; }; }
json() { node -p "const it = JSON.parse(require('fs').readFileSync(0, 'utf8')); $1"; }
http() { # METHOD URL [TYPE BODY [USER:PASSWORD]]
    node -e 'const [method, url, type, body, auth] = process.argv.slice(1);
        const options = {method, auth, family: 4, headers: type && {"Content-Type": type}, signal: AbortSignal.timeout(60000)};
        require("http").request(url, options, (answer) => answer.pipe(process.stdout)).end(body)' "$@"
}
is_gone() { ! pgrep -f "$1" >/dev/null; } # PATTERN
# An agent may start a process just before it dies, so this looks again. It sees only this part's processes.
# shellcheck disable=SC2046 # one argument for each process
end() { until is_gone "$1"; do kill -9 $(pgrep -f "$1") 2>/dev/null; done; } # PATTERN

in_root() { unshare --root="$wine_root" --wd="$PWD" "$@"; }
wine() { in_root /usr/lib/wine/wine64 "$@"; }
wineserver() { in_root /usr/lib/wine/wineserver64 "$@"; }
# The Windows command, and the one of this machine, which starts sooner.
drover() { JAVA_HOME=$separate_java WINEPATH="$home\\bin" wine cmd /c drover "$@"; }
native() { "$root/deploy/bin/drover" "$@" --timeout 2m; }

# Chooses the folder in Program Files from which Drover runs.
use_folder() { # NAME
    home="C:\\Program Files\\$1"
    java_home=${separate_java:-$home\\runtime\\}
}
windows_java() { wine "${java_home}bin\\java.exe" -XX:TieredStopAtLevel=1 "$@"; }
# Prints the option that hides all modules which the zip's runtime lacks. It makes Java start more slowly.
as_in_zip() { (cd "$root" && modules=$(java deploy/java/Packager.java windows-modules) && echo "--limit-modules=$modules"); }
compile() { javac --release "$java_release" -proc:none -d . "$@"; }

# Starts two emulated hosts, with one VM each. The optimizing compiler would cost more than it saves.
start_hosts() { # OPTION...
    DROVER_JAVA_OPTS=-XX:TieredStopAtLevel=1 "$root/deploy/bin/drover-sim" hyperv-hosts --hosts 2 --vms 2 "$@" \
        --storage "$work/hosts" -o json >"$work/hosts.json" &
    disown
    eventually grep -q '^}' "$work/hosts.json" || die "the emulated hosts did not come up"
    # shellcheck disable=SC2034 # for the caller
    hosts=([1]="$(json it.hosts.hv1 <"$work/hosts.json")" [2]="$(json it.hosts.hv2 <"$work/hosts.json")")
}

# Gives Wine's root this part's folder and host names, and the JDK as /opt.
mount_root() {
    echo "127.0.0.1 localhost $HOSTNAME" >"$work/names" && touch "$wine_root/etc/hosts" &&
        mount --bind "$work/names" /etc/hosts && mount --bind "$work/names" "$wine_root/etc/hosts" &&
        mount --rbind /dev "$wine_root/dev" && mount --bind /proc "$wine_root/proc" && mount -t sysfs sys "$wine_root/sys" &&
        mount --bind /tmp "$wine_root/tmp" && mount --bind -o ro "$jdk" "$wine_root/opt" &&
        mount -t tmpfs run "$wine_root/run" && mkdir -p "$wine_root/run/user/0"
}
# The first boot leaves two service managers behind. The new server outlives its last program, so services keep running.
# Wine's own services inherit the output of its first program, and would hold a pipe open.
boot() { wine wineboot -i && { wineserver -k; wineserver -w; wineserver -p; } && wine cmd /c exit; }

cd "$work" && touch output && ip link set lo up && mount_root || die "Wine's root could not be mounted"
boot >"$work/boot" 2>&1 || die "Wine does not start: $(<"$work/boot")"
mkdir -p "$data" && cp -al "$shared/drover-next" "$programs" || exit 2
separate_java=
if [[ ! -d $programs/drover-next/runtime ]]; then
    # Paths with spaces and a trailing backslash are the ones that break.
    ln -s /opt "$programs/Separate Java"
    separate_java='C:\Program Files\Separate Java\'
fi
use_folder drover-next
# On any other drive, Drover would find Linux's /proc.
cd "$WINEPREFIX/drive_c" || exit 2
