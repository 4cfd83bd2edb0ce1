# shellcheck shell=bash
# What the parts of deploy/test need, and how it is installed.

missing=()
wants_powershell=

needs() { # PROGRAM-OR-FILE PACKAGE
    [[ $1 == /* && -e $1 ]] || command -v "$1" >/dev/null || lacks "$2"
}

lacks() { # PACKAGE
    [[ " ${missing[*]} " == *" $1 "* ]] || missing+=("$1")
}

# The system's Python may not be the first on the PATH.
needs_python_module() { # MODULE PACKAGE
    /usr/bin/python3 -c "import $1" 2>/dev/null || lacks "$2"
}

needs_root() { # WHAT
    [[ $(id -u) -eq 0 ]] || die "$1 needs root, for network namespaces, containers or low ports"
}

needs_micromamba() { # WHAT
    command -v micromamba >/dev/null || die "$1 needs micromamba, which fetches it from conda-forge"
}

# Debian's own are too old. The build itself checks the versions.
needs_to_build() {
    command -v mvn >/dev/null || die "Maven was not found" "install JDK 25 and Maven 3.10, or newer"
}

needs_to_build_release() { ! is_for_jdk_17 "$1" || needs "$(jdk_17)/bin/javac" openjdk-17-jdk-headless; } # COMMIT

needs_qemu() {
    needs qemu-system-x86_64 qemu-system-x86
    needs qemu-img qemu-utils
    needs /usr/share/OVMF ovmf
    needs ip iproute2
    needs python3 python3
}

# Other people's programs that the tests tagged "extended" hold Drover against.
needs_peers() {
    needs as binutils
    needs fence_ipmilan fence-agents
    needs ipmitool ipmitool
    needs ipmi_sim openipmi
    needs_kdc
    needs faketime faketime
    needs promtool prometheus
    needs_python_module winrm python3-winrm
    needs_python_module aiosmtpd python3-aiosmtpd
}

needs_kdc() {
    needs krb5kdc krb5-kdc
    needs kadmin.local krb5-admin-server
    needs kinit krb5-user
}

needs_samba() {
    needs /usr/sbin/smbd samba
    needs setfacl acl
    needs ip iproute2
    [[ $(/sbin/ldconfig -p) == *libfuse.so.2* ]] || lacks libfuse2
}

# On Debian 12, the file server's package has the program but not its modules.
needs_domain_controller() {
    needs /usr/sbin/samba samba-ad-dc
    needs /usr/share/samba/setup samba-ad-provision
    needs_samba_module ldb/samba_dsdb.so samba-dsdb-modules
    needs_samba_module vfs/acl_xattr.so samba-vfs-modules
}

needs_samba_module() { # FILE PACKAGE
    [[ -n $(find /usr/lib*/ -maxdepth 4 -path "*/samba/$1" -print -quit) ]] || lacks "$2"
}

needs_node() {
    node -e 'process.exit(parseInt(process.versions.node) < 26 ? 1 : 0)' 2>/dev/null || die "Node.js 26 or newer was not found"
}

needs_zip() {
    needs zip zip
    needs unzip unzip
}

# deploy/guest/build downloads packages, so it needs apt's lists of them.
needs_linux_guest() {
    needs mke2fs e2fsprogs
    is_known linux-image-cloud-amd64 || [[ $(id -u) -ne 0 ]] || apt-get update -q
}

needs_of_classes() { # CLASS,...
    local files
    mapfile -t files < <(files_of "$1")
    ! grep -qE '@Tag\("extended"\)|@WithClusters' "${files[@]}" || needs_qemu
    ! grep -q '@Tag("extended")' "${files[@]}" || needs_peers
    ! grep -q '@Tag("samba")' "${files[@]}" || needs_samba
    ! grep -qw Kdc "${files[@]}" || needs_kdc
    ! grep -q DatabaseLab "${files[@]}" || needs_linux_guest
    ! grep -qE 'SharePath|bindfs' "${files[@]}" || needs bindfs bindfs
    if grep -q check-page "${files[@]}"; then
        needs_node
        needs chromium chromium
    fi
    if [[ ${files[*]} == */MonitoringLabTest.java* ]]; then
        needs prometheus prometheus
        wants_powershell=1
    fi
}

needs_of() { # PART
    has_history_for "$1" || die "$1 needs the history of the repository"
    needs_to_build
    case $1 in
        fast | usual | search* | regressions | defects | mistakes | seeds | crashes | rehearsals | damage | reproducible) ;;
        linters)
            needs shellcheck shellcheck
            needs_node
            ;;
        upgrade-*)
            needs_to_build_release "${1#upgrade-}"
            needs_qemu
            # Releases up to 0.4.0 assemble their demonstration guest.
            needs as binutils
            ;;
        clusters | long-clusters) needs_of_classes "$(cluster_tests | class_names | paste -sd , -)" ;;
        extended*)
            needs bindfs bindfs
            needs_qemu
            needs_peers
            ;;
        samba*)
            needs_root "$1"
            needs_samba
            needs_kdc
            needs_qemu
            needs_linux_guest
            ;;
        soak)
            needs_root soak
            needs_samba
            needs_kdc
            ;;
        page)
            needs_qemu
            needs_node
            needs chromium chromium
            ;;
        situations | replicas)
            needs_node
            needs chromium chromium
            ;;
        login)
            needs_root login
            needs_node
            needs chromium chromium
            needs openssl openssl
            needs_domain_controller
            ;;
        scripts)
            needs_node
            needs_zip
            needs ip iproute2
            needs python3 python3
            wants_powershell=1
            ;;
        procedures-*)
            needs_node
            needs ip iproute2
            needs curl curl
            needs openssl openssl
            wants_powershell=1
            ;;
        wine)
            needs_peers
            [[ $(uname -m) == x86_64 ]] || die "wine needs an x86-64 processor"
            # shellcheck disable=SC2154 # parts.sh sets it
            [[ -d $wine_jdk ]] || needs_micromamba "the JDK for Wine"
            needs_node
            needs_zip
            needs /usr/lib/wine/wine64 wine64
            needs pgrep procps
            ;;
        quickstart-hyperv | quickstart-windows-cluster) ;;
        quickstart | quickstart-busy | endurance)
            needs_qemu
            needs_linux_guest
            ;;
        packages)
            needs_root packages
            needs_linux_guest
            needs ip iproute2
            needs pgrep procps
            needs as binutils
            needs rpmbuild rpm
            needs go-md2man go-md2man
            needs mmdebstrap mmdebstrap
            needs systemd-nspawn systemd-container
            ;;
        windows-zip)
            needs_micromamba "the JDK of the Windows package"
            needs_zip
            needs as binutils
            needs rpmbuild rpm
            needs go-md2man go-md2man
            ;;
        *) needs_of_classes "$1" ;;
    esac
}

is_known() { # PACKAGE...
    local package
    for package in "$@"; do
        apt-cache show "$package" >/dev/null 2>&1 || return 1
    done
}

install_packages() {
    DEBIAN_FRONTEND=noninteractive apt-get install -y -q --no-install-recommends "${missing[@]}"
}

# Debian has no PowerShell.
install_powershell() {
    local folder=${XDG_CACHE_HOME:-$HOME/.cache}/drover/powershell
    if [[ ! -x $folder/bin/pwsh ]]; then
        needs_micromamba "PowerShell (pwsh)"
        echo "deploy/test: installing PowerShell in $folder"
        micromamba create --yes --quiet --prefix "$folder" --override-channels --channel conda-forge powershell ||
            die "could not install PowerShell (see above)"
    fi
    PATH=$PATH:$folder/bin
}

install_missing() {
    if [[ ${#missing[@]} -gt 0 ]]; then
        if [[ $(id -u) -ne 0 ]] || ! command -v apt-get >/dev/null; then
            die "missing: ${missing[*]} (packages of Debian and Ubuntu)" \
                "run as root once to have them installed there, or install them: apt-get install ${missing[*]}"
        fi
        echo "deploy/test: installing ${missing[*]}"
        # Fetch the package lists only if they are missing or too old to find the packages.
        if ! is_known "${missing[@]}" || ! install_packages; then
            { apt-get update -q && install_packages; } || die "could not install ${missing[*]} (see above)"
        fi
    fi
    [[ -z $wants_powershell ]] || command -v pwsh >/dev/null || install_powershell
}
