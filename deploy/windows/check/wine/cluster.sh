# shellcheck shell=bash
# Prepares a cluster on emulated Hyper-V hosts, whose node1 is a Windows service.
#
# Only node1 runs under Wine. The Windows JVM takes a lock about twenty times for each class that it loads, and Wine
# serves all locks and sockets from one thread, so more nodes starve each other. Node2 and a witness run natively.
# Once node2 is dead, nothing happens without node1's coordinator, vote and ZooKeeper server.
# shellcheck source=deploy/windows/check/wine/common.sh
source "${BASH_SOURCE[0]%/*}/common.sh"

start_hosts --off --http --basic --speed 4
control=$(json it.control <"$work/hosts.json")

# Asks a host itself, not an agent.
virtualization=http://schemas.microsoft.com/wbem/wsman/1/wmi/root/virtualization/v2
wsman() { # HOST CLASS ACTION GUID [BODY]
    local addressing=http://schemas.xmlsoap.org/ws/2004/08/addressing
    http POST "${hosts[$1]}" 'application/soap+xml;charset=UTF-8' "<s:Envelope xmlns:s='http://www.w3.org/2003/05/soap-envelope'
        xmlns:a='$addressing' xmlns:w='http://schemas.dmtf.org/wbem/wsman/1/wsman.xsd' xmlns:p='$virtualization/$2'><s:Header>
        <a:To>${hosts[$1]}</a:To><a:ReplyTo><a:Address>$addressing/role/anonymous</a:Address></a:ReplyTo>
        <a:MessageID>uuid:$(</proc/sys/kernel/random/uuid)</a:MessageID><a:Action>$3</a:Action>
        <w:ResourceURI>$virtualization/$2</w:ResourceURI><w:SelectorSet><w:Selector Name='CreationClassName'>$2</w:Selector>
        ${4:+<w:Selector Name=\"Name\">$4</w:Selector>}</w:SelectorSet></s:Header><s:Body>${5:-}</s:Body></s:Envelope>" drover:drover
}
guid() { basename "$(find "$work/hosts" -path "*/$1/*.vmcx")" .vmcx; }
guids=([1]="$(guid vm01)" [2]="$(guid vm02)")
rename_vm() { # HOST GUID NAME
    local service=Msvm_VirtualSystemManagementService
    wsman "$1" $service "$virtualization/$service/ModifySystemSettings" '' "<p:ModifySystemSettings_INPUT>
        <p:SystemSettings><![CDATA[<INSTANCE CLASSNAME='Msvm_VirtualSystemSettingData'>
        <PROPERTY NAME='InstanceID' TYPE='string'><VALUE>Microsoft:$2</VALUE></PROPERTY>
        <PROPERTY NAME='ElementName' TYPE='string'><VALUE>$3</VALUE></PROPERTY>
        </INSTANCE>]]></p:SystemSettings></p:ModifySystemSettings_INPUT>" | tee "$work/last-answer.log" | grep 'ReturnValue>0<'
}
both_on_hv1_are() { # running|paused
    local id
    local -A states=([running]=2 [paused]=9)
    for id in "${guids[@]}"; do
        is "$(wsman 1 Msvm_ComputerSystem http://schemas.xmlsoap.org/ws/2004/09/transfer/Get "$id" |
            sed -n 's/.*:EnabledState>\([0-9]\+\)<.*/\1/p')" "${states[$1]}" || return
    done
}
both_have_restarted() { is "$(http GET "${control}truth" | tee "$work/last-answer.log" | grep -c -e "restarts $1 ")" 2; }
name='Büro Сервер 会計'
prepare rename_vm 2 "${guids[2]}" "$name"

# ---- The cluster

base=20000
export DROVER_AGENTS=127.0.0.1:$((base + 3))
# Wine has no UNC paths, so node1 finds the share on its drive Z.
share_of() { # NUMBER
    local folder
    folder=$(json "Object.entries(it.mounts.hv$1).find(([share]) => share.endsWith('fs'))[1]" <"$work/hosts.json")
    if [[ $1 -eq 1 ]]; then echo "Z:${folder//\//\\}"; else echo "$folder"; fi
}
configuration() { # NUMBER DATA_DIRECTORY
    cat <<END
cluster: wine
node: node$1
dataDirectory: $2
grpc: 127.0.0.1:$((base + $1))
http: 127.0.0.1:$((base + 3 + $1))
zookeeper:
  sessionTimeout: 15s
  embedded:
    id: $1
    servers:
END
    for s in 1 2 3; do
        echo "      $s: {host: 127.0.0.1, clientPort: $((base + 6 + s)), quorumPort: $((base + 9 + s)), electionPort: $((base + 12 + s))}"
    done
    [[ $1 -eq 3 ]] && echo "role: witness" && return
    cat <<END
hypervisor:
  type: hyperv
  address: ${hosts[$1]}
  authentication: basic
  user: drover
  passwordFile: password
  migrationHost: hv$1.drover.test
  mounts: {'\\\\fs': '$(share_of "$1")'}
END
}
echo drover >"$work/password"
configuration 2 "$work/node2" >"$work/node2.yaml"
configuration 3 "$work/node3" >"$work/node3.yaml"
start_native() { ("$native_release/deploy/bin/drover" "$1" --config "$work/$2.yaml" >>"$work/$2.log" 2>&1 &); } # ROLE NODE

# Polling with the command would start a JVM each time.
asked_node=3
status_is() { is "$(http POST "http://127.0.0.1:$((base + 3 + asked_node))/api/v1/GetStatus" application/json {} | tee "$work/last-answer.log" | json "$1")" "$2"; }
all_vote() { status_is 'it.nodes.filter((node) => node.state === "Up" && node.voter && !node.closedFor.length).length + " " + it.quorum.change' '3 '; }
run_on() { status_is 'it.vms.map((vm) => vm.state === "Running" && vm.node).sort().join(" ")' "$*"; }

# ---- The service

cp "$work/password" "$data"
config='C:\ProgramData\Drover\agent 1.yaml'
{ configuration 1 'C:\ProgramData\Drover\node 1' && echo 'notifications: {windowsEventLog: true}'; } |
    sed 's/$/\r/' >"$data/agent 1.yaml"

# The installer's command. Procrun takes its log level from the environment, and then logs what it tells Windows.
# Wine's trace has the command lines of the programs that Drover starts.
install() {
    PR_LogLevel=Debug WINEDEBUG=-all,trace+process drover service install --config "$config" --java-home "$java_home" \
        >"$work/trace" 2>&1 || { grep -av :trace: "$work/trace"; return 1; }
}
stored() { # KEY VALUE
    wine reg query "$1" /v "$2" | sed -n 's/\r$//; s/.* REG_[A-Z_]* *//p'
}
is_defined() {
    local key='HKLM\Software\Wow6432Node\Apache Software Foundation\Procrun 2.0\drover-agent\Parameters'
    is "$(stored 'HKLM\System\CurrentControlSet\Services\drover-agent' ImagePath)" "\"$home\\bin\\prunsrv.exe\" //RS//drover-agent" &&
        is "$(stored "$key\\Java" JavaHome)" "${java_home%\\}" &&
        is "$(stored "$key\\Java" Jvm)" "${java_home}bin\\server\\jvm.dll" &&
        is "$(stored "$key\\Java" Classpath)" "$home\\lib\\drover-daemon.jar" &&
        is "$(stored "$key\\Start" Params)" "agent\\0--config\\0$config"
}

# A thread may die of a call that the JDK for Windows lacks, without failing any other check.
misses_no_call() {
    grep -q . "$data/logs/agent.log" &&
        ! grep -raE --include='*.log' 'NoSuch(Method|Field)Error|NoClassDefFoundError|UnsatisfiedLinkError' "$data"
}

# Starts the other two nodes from that checkout or release, and then the installed service.
start_cluster() { # FOLDER
    native_release=$1
    start_native agent node2
    start_native witness node3
    # A JVM that starts under Wine misses the default lease, so node1 joins only after this.
    prepare eventually status_is 'it.nodes.find((node) => node.name === "node2").state' Up
    prepare eventually native config set lease.duration=16s lease.pauseBefore=10s lease.keepPaused=10m \
        failover.suspectAfter=8s failover.quarantineAfter=0 --yes
    check "the service starts" wine sc start drover-agent
    check "its node joins and votes" eventually all_vote
}
