# shellcheck shell=bash
# The programs that tests need beside the JDK, and how they are installed.

packages=(
    qemu-system-x86 qemu-utils ovmf iproute2 procps python3 binutils curl openssl zip unzip shellcheck chromium prometheus
    samba acl libfuse2 bindfs krb5-kdc krb5-admin-server krb5-user
    # On Debian 12, the file server's package has the domain controller's program, but not its modules.
    samba-ad-dc samba-ad-provision samba-dsdb-modules samba-vfs-modules
    # Other people's programs, which the tests tagged "extended" hold Drover against.
    fence-agents ipmitool openipmi faketime python3-winrm python3-aiosmtpd python3-gssapi gss-ntlmssp
    # The checks of Python.
    pyflakes3 mypy
    # The Linux guest, and the packages in clean roots.
    e2fsprogs rpm go-md2man mmdebstrap systemd-container
)

apt_install() { DEBIAN_FRONTEND=noninteractive apt-get install -y -q --no-install-recommends "$@"; } # PACKAGE...

install_packages() { # PACKAGE...
    local package missing=()
    if ! command -v dpkg-query >/dev/null; then
        echo "deploy/test: this is not Debian, so install the equivalents of these yourself: $*"
        return
    fi
    for package in "$@"; do
        [[ $(dpkg-query -W -f '${db:Status-Status}' "$package" 2>/dev/null) == installed ]] || missing+=("$package")
    done
    [[ ${#missing[@]} -gt 0 ]] || return 0
    [[ $(id -u) -eq 0 ]] || die "missing: ${missing[*]}" "run as root once to have these packages installed"
    echo "deploy/test: installing ${missing[*]}"
    { apt-get update -q && apt_install "${missing[@]}"; } || die "could not install ${missing[*]} (see above)"
}

# Debian has no PowerShell.
install_powershell() {
    local folder=${XDG_CACHE_HOME:-$HOME/.cache}/drover/powershell
    PATH=$PATH:$folder/bin
    ! command -v pwsh >/dev/null || return 0
    command -v micromamba >/dev/null || die "PowerShell (pwsh) is missing, and so is micromamba, which would fetch it"
    echo "deploy/test: installing PowerShell in $folder"
    micromamba create --yes --quiet --prefix "$folder" --override-channels --channel conda-forge powershell ||
        die "could not install PowerShell (see above)"
}

install_programs() {
    node -e 'process.exit(parseInt(process.versions.node) < 26 ? 1 : 0)' 2>/dev/null ||
        die "Node.js 26 or newer was not found"
    install_packages "${packages[@]}"
    install_powershell
}
