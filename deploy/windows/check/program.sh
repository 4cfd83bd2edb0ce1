#!/bin/bash
# Stands in for the Windows programs that the scripts call, under each of their names. $STAND_IN and $MACHINE hold
# the state.
# A call fails if it matches the pattern in $FAILING.
name=${0##*/}
line=
# Build the command line as Windows PowerShell does: it adds quotes only around spaces, and escapes nothing.
for argument; do
    [[ $argument == *' '* && $argument != \"*\" ]] && argument=\"$argument\"
    line+=" $argument"
done
if [[ -n ${FAILING:-} && $name$line =~ $FAILING ]]; then
    exit 5
fi
case $name$line in
    'drover.cmd service install '*)
        echo "${line# } with JAVA_HOME=${JAVA_HOME:-}" >>"$STAND_IN/drover"
        [[ $line == *' --dry-run' ]] && exit 0
        # As in releases up to 0.7.0, to which the installer may go back, only a new service gets this folder's wrapper.
        [[ -e $MACHINE/service ]] || echo "\"${0%/bin/*}/bin/prunsrv.exe\" //RS//drover-agent" >"$MACHINE/service-command"
        java=$([[ ${5:-} == --java-home ]] && echo "${6//\"/}" || echo "${0%/bin/*}/runtime")
        printf '%s\n' "${0%/bin/*}" "${4//\"/}" "$java" "$(grep -qs '^role: *"\?witness' "${4//\"/}" && echo witness || echo agent)" >"$MACHINE/service"
        echo 'install service' >>"$STAND_IN/changes"
        ;;
    'drover.cmd service status '*)
        [[ -n ${EMULATED_HOSTS:-} ]] && exec "$DROVER_BIN/../windows/check/emulated-host" "${@//\"/}"
        cat "$MACHINE/status.json"
        ;;
    'klist.exe purge -li 0x3e7') echo 'purge tickets' >>"$STAND_IN/changes" ;;
    'drover.cmd --make-archive') ;;
    'drover.cmd '* | 'prunsrv.exe //'[ES]'S//drover-agent') exec "$DROVER_BIN/../windows/check/${HOST_RUNNER:-emulated-host}" "${@//\"/}" ;;
    'powercfg.exe /change standby-timeout-ac 0' | 'powercfg.exe /hibernate off') touch "$MACHINE/awake" && echo "power $1" >>"$STAND_IN/changes" ;;
    'powercfg.exe /query SCHEME_CURRENT SUB_SLEEP STANDBYIDLE')
        printf 'Index: 0x%08x\n' 1 "$([[ -e $MACHINE/awake ]] && echo 0 || echo 1800)" 900
        ;;
    'shutdown.exe /r /t 10 /d p:2:17') echo 'reboot' >>"$STAND_IN/changes" ;;
    # An update that needs a reboot, and that reboot. Linux reduces the exit code 3010 to 194.
    'powershell.exe '*'/Update-DroverHost.ps1 -Here -SearchOnly') printf 'Pending: KB1\nPending updates: 1\n' ;;
    'powershell.exe '*'/Update-DroverHost.ps1 -Here') exit 194 ;;
    'powershell.exe '*'/Update-DroverHost.ps1 -Here -Reboot') touch "${6%/Drover/*}/reboot-requested" ;;
    'gpupdate.exe /target:computer') echo 'update policy' >>"$STAND_IN/changes" ;;
    'icacls.exe D:\vms /grant '*) printf '%s\n' "${@:3}" >>"$STAND_IN/folder-rights" ;;
    'prunsrv.exe //DS//drover-agent') rm "$MACHINE/service" "$MACHINE/service-command" && echo 'delete service' >>"$STAND_IN/changes" ;;
    'secedit.exe /export /cfg '*' /areas USER_RIGHTS') cp "$MACHINE/rights.inf" "$3" ;;
    'secedit.exe /configure /db '*' /cfg '*' /areas USER_RIGHTS')
        cp "$5" "$MACHINE/rights.inf" && echo 'set rights' >>"$STAND_IN/changes"
        ;;
    'setspn.exe -L HV1') printf '%s\n' 'Names of CN=HV1,DC=corp,DC=example:' '  HOST/hv1.corp.example' ;;
    'winrm.cmd enumerate winrm/config/listener' | 'winrm.cmd get winrm/config') echo 'ListeningOn = 10.20.0.1' ;;
    *) exit 87 ;;
esac
