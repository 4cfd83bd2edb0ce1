# Runs the installer, the uninstaller and the host test against StandIn.ps1. deploy/check-powershell starts this, with
# an empty folder in $env:STAND_IN. It shows what the scripts do, not that Windows answers as the stand-in does.
# -Only selects cases by a regular expression.
param([string] $Only)
$ErrorActionPreference = 'Stop'
. "$PSScriptRoot/StandIn.ps1"
. "$PSScriptRoot/Machine.ps1"
New-Package
$failures = 0
$password = ConvertTo-SecureString 'se cret' -AsPlainText
$workgroup = @{ ServiceAccount = 'HV1\drover'; ServicePassword = $password; ClientCertificateIssuer = $issuer; ClientCertificateSubject = 'drover@localhost' }
$certificatePath = "Cert:\LocalMachine\My\$thumbprint"
$listenerPath = 'WSMan:\localhost\Listener\HTTPS*'

function Test-Case([string] $What, [scriptblock] $Body, [string] $NeedsCommit) {
    if ($What -notmatch $Only) { return }
    if ($NeedsCommit -and -not (git -C $PSScriptRoot rev-parse --quiet --verify "$NeedsCommit^{commit}")) {
        return "skipped $What, because this clone lacks the commit $NeedsCommit"
    }
    Reset-Machine
    Reset-Directory
    try {
        $null = & $Body
        "ok      $What"
    } catch {
        "FAILED  $What`n  $_`n  $($_.ScriptStackTrace -replace '\n', "`n  ")"
        $script:failures++
    }
}

function Assert-Equal($Actual, [string] $Expected) {
    if (($Actual -join '; ') -cne $Expected) { throw "'$($Actual -join '; ')' (expected: '$Expected')" }
}

function Assert-Like($Actual, [string] $Pattern) {
    if (($Actual -join '; ') -notlike $Pattern) { throw "'$($Actual -join '; ')' (expected: '$Pattern')" }
}

function Assert-Failure([scriptblock] $Action, [string] $Pattern) {
    Assert-Like $(try { $null = & $Action; 'no error' } catch { "$_" }) $Pattern
}

# Returns the changes since the last call.
function Read-Change {
    Get-Content "$env:STAND_IN/changes"
    Clear-Content "$env:STAND_IN/changes"
}

# Runs a script in a pipeline of its own, as a console does. Under this file's "try", errors that a script would
# run past would stop it instead. Returns output and warnings.
function Invoke-Script([string] $Name, [hashtable] $Arguments, [string] $From = $package) {
    $shell = [powershell]::Create('CurrentRunspace').AddCommand("$From/windows/$Name.ps1").AddParameters($Arguments)
    $shell.Commands.Commands[0].MergeMyResults('Warning', 'Output')
    $shell.Commands.Commands[0].MergeMyResults('Information', 'Output')
    $shell.Invoke()
}

function Install([hashtable] $Options = @{}) {
    $arguments = @{ ServiceAccount = 'CORP\drover$'; ConfigPath = "$data/agent.yaml"; CertificateThumbprint = $thumbprint }
    $Options.Keys | ForEach-Object { $arguments[$_] = $Options[$_] }
    Invoke-Script 'Install-Drover' $arguments
}

function Uninstall([hashtable] $Options = @{}) { Invoke-Script 'Uninstall-Drover' ($Options + @{ Confirm = $false }) }

function Test-Host([hashtable] $Options = @{}) {
    Push-Location $env:STAND_IN
    try {
        $null = Invoke-Script 'Test-DroverHost' ($Options + @{ OutputFolder = 'records'; OtherHost = 'hv2.corp.example' })
    } finally {
        Pop-Location
    }
    Get-Content "$env:STAND_IN/records/records.jsonl" | ConvertFrom-Json
}

# Runs the update of host hv2, whose task ends after 100 seconds. Returns the output and the exit code.
function Update-Host([hashtable] $Options = @{}, [scriptblock] $TaskEnd = { Invoke-Task $machine.Tasks['Drover-Update'] }) {
    function Invoke-Command([ValidateSet('hv2')] [string] $ComputerName, [scriptblock] $ScriptBlock, [object[]] $ArgumentList) {
        $machine.IsRemote = $true
        try { & $ScriptBlock @ArgumentList } finally { $machine.IsRemote = $false }
    }
    function Restart-Computer([string] $ComputerName, [switch] $Force) { Add-Change "restart $ComputerName" }
    $machine.Uptime = 0
    $machine.OnSecond = { if ($machine.Uptime -eq 100) { & $TaskEnd } }
    $env:DROVER_NODE = 'hv2'
    $global:LASTEXITCODE = 0
    & "$package/windows/Update-DroverHost.ps1" @Options
    $LASTEXITCODE
}

function Assert-NoTask { Assert-Equal (@($machine.Tasks.Keys) + (Test-Path "$env:SystemRoot/Drover-Update")) 'False' }

function Get-Rule {
    $machine.Rules.Values | Sort-Object Name | ForEach-Object {
        "$($_.Name) $($_.Enabled) $($_.Direction) $($_.Action) $($_.Protocol) $($_.LocalPort) $($_.RemoteAddress) $($_.Profile)"
    }
}

Test-Case 'the installer prepares a host in a domain' {
    $said = Install @{ Start = $true; OtherHosts = 'hv2.corp.example' }
    $listener = $machine.WSMan[$listenerPath]
    Assert-Equal ($listener.HostName, $listener.CertificateThumbprint, $machine.WSMan.Count) "hv1.corp.example; $thumbprint; 2"
    Assert-Equal $machine.Services.WinRM['Status', 'StartType'] 'Running; Automatic'
    Assert-Equal (Get-Rule) (('Agent True Inbound Allow TCP 7443 2181 2888 3888', 'Migration True Inbound Allow TCP 6600',
            'WebUI True Inbound Allow TCP 7480', 'WinRM-HTTPS True Inbound Allow TCP 5986' | ForEach-Object { "Drover-$_ LocalSubnet 192.0.2.12 Any" }) -join '; ')
    Assert-Equal $machine.VMHost['VirtualMachineMigrationEnabled', 'VirtualMachineMigrationAuthenticationType'] 'True; Kerberos'
    Assert-Equal (Get-Content "$env:MACHINE/rights.inf")[-1] 'SeServiceLogonRight = *S-1-5-83-0,*S-1-5-21-1-2-3-4'
    Assert-Equal $machine.Members 'S-1-5-32-544 S-1-5-21-1-2-3-4'
    Assert-Equal $machine.Acls[$data] 'Access, Owner: O:BAD:P(A;OICI;FA;;;SY)(A;OICI;FA;;;BA)(A;OICI;FA;;;S-1-5-21-1-2-3-4)'
    Assert-Equal ($machine.Logon.StartName, ($null -eq $machine.Logon.StartPassword)) 'CORP\drover$; True'
    Assert-Like (Read-Change) '*add 192.0.2.0/24; update policy; new key Microsoft-Windows-Hyper-V-VMMS-Admin; *set access; set PreshutdownOrder; event source Drover; install service; set logon; start drover-agent'
    Assert-Like $said '*Missing: Microsoft Virtual System Migration Service/hv2.corp.example, Microsoft*Service/hv2'
}

Test-Case 'the scripts have the parameters that the manual passes' {
    $lines = (Get-Content "$PSScriptRoot/../../../docs/*.md") -match '^ *\.\\windows\\' -replace ' \.\.\.'
    Assert-Equal ($lines.Count -gt 10) 'True'
    foreach ($line in $lines) {
        $tree = [scriptblock]::Create(($line -replace '\.\\windows\\(\S+)', "& '$package/windows/`$1'")).Ast
        $command = $tree.Find({ $args[0] -is [System.Management.Automation.Language.CommandAst] }, $false)
        $known = (Get-Command $command.GetCommandName()).Parameters.Keys
        $unknown = $command.CommandElements.ParameterName | Where-Object { $_ -and $_ -notin $known }
        if ($unknown) { throw "There is no parameter $unknown in: $line" }
    }
}

Test-Case 'drover is on the PATH once, and the others keep their variables' {
    Install
    Install
    Assert-Equal $machine.Variables['Path', 'PSModulePath'] "%SystemRoot%;C:\Tools;$package/bin; $package/windows"
    Uninstall
    Assert-Equal $machine.Variables['Path', 'PSModulePath'] '%SystemRoot%;C:\Tools; '
}

Test-Case 'it takes a certificate that the host trusts, and otherwise makes one' {
    Invoke-Script 'Install-Drover' @{}
    Assert-Equal ($machine.WSMan[$listenerPath].CertificateThumbprint, $machine.Logon.StartName) "$thumbprint; CORP\drover`$"
    $machine.Certificates.Remove("Cert:\LocalMachine\Root\$issuer")
    Invoke-Script 'Install-Drover' @{}
    Assert-Like (Read-Change) '*new certificate; trust certificate; remove*; new Listener*'
    Assert-Equal $machine.WSMan[$listenerPath].CertificateThumbprint ('D' * 40)
}

Test-Case 'a new node changes nothing with -WhatIf, after a no, or if drover objects' {
    Remove-Item -LiteralPath "$data/agent.yaml"
    Invoke-Script 'Install-Drover' @{ Cluster = 'prod'; WhatIf = $true }
    $machine.Answer = 'n'
    Assert-Like (Invoke-Script 'Install-Drover' @{ Cluster = 'prod' }) '*This will:*leave every VM as it is'
    Assert-Failure { Invoke-Script 'Install-Drover' @{ Cluster = 'prod'; Ports = 1, 2 } } '*cannot become a node*five different numbers*'
    Assert-Equal (@(Read-Change) + (Test-Path "$data/agent.yaml")) 'False'
}

Test-Case 'a failure half-way says how to go on or back' {
    Remove-Item -LiteralPath "$data/agent.yaml"
    Assert-Failure { Invoke-Script 'Install-Drover' @{ Join = 'half-a-token' } } '*token is not valid*run the same command again*Uninstall-Drover.ps1*'
}

Test-Case 'a change that is left out is named' {
    $script = "$package/windows/Install-Drover.ps1"
    $whole = Get-Content $script -Raw
    $named = [ordered] @{
        'Enable-WinRm' = 'WinRM'; 'Set-Listener' = 'listens for HTTPS'; 'Grant-ServiceLogon' = 'log on as a service'
        'Add-ToGroup' = 'group Administrators'; 'Set-Migration' = 'with Kerberos'; 'Add-MigrationNetwork' = '192.0.2.0/24 is a migration network'
        'Set-ShutdownScript' = 'shutdown script'; 'Register-HypervLog' = 'event log'; 'Protect-DataFolder' = 'is restricted'
        'Set-FirewallRule -Name \$firewallRules.WinRm' = 'Drover-WinRM-HTTPS'; 'Set-FirewallRule -Name \$firewallRules.Migration' = 'Drover-Migration'
        'Set-FirewallRule -Name \$firewallRules.Agent' = 'Drover-Agent'; 'Register-EventSource' = 'event source'
        'Set-FirewallRule -Name \$firewallRules.WebUi' = 'Drover-WebUI'
        'Install-AgentService' = 'service drover-agent'; 'Set-SearchPath' = 'on the PATH'
        'Set-ShutdownOrder' = 'PreshutdownOrder'; 'Register-ServiceTask' = 'scheduled tasks'
        '\$thumbprint = New-HostCertificate' = 'has a certificate'; 'Write-Node' = 'agent.yaml is written'; 'Disable-Sleep' = 'sleep is off'
    }
    try {
        foreach ($step in $named.Keys) {
            Reset-Machine
            $machine.Certificates.Clear()
            $options = @{}
            if ($step -in 'Write-Node', 'Disable-Sleep') {
                Remove-Item -LiteralPath $data -Recurse -Force
                $options.Cluster = 'prod'
            }
            Set-Content $script ($whole -replace "(?m)^ +$step\b.*")
            Assert-Failure { Invoke-Script 'Install-Drover' $options } "*$($named[$step])*"
        }
    } finally {
        Set-Content $script $whole -NoNewline
        Remove-Item -LiteralPath $data -Recurse -Force
    }
}

Test-Case 'the migration network is the given one, the present one, or the one with the gateway' {
    $machine.Addresses[1].PrefixLength = 29
    Install
    Install
    Install @{ MigrationNetwork = '198.51.100.0/25' }
    Assert-Equal $machine.Networks '192.0.2.8/29; 198.51.100.0/25'
    Reset-Machine
    $machine.Addresses[1].HasGateway = $false
    Assert-Failure { Install } '*Specify -MigrationNetwork with one of: 198.51.100.0/25, 192.0.2.0/24*'
    $machine.VMHost.UseAnyNetworkForMigration = $true
    Install
    Assert-Equal $machine.Networks ''
}

Test-Case 'account and hosts get share and folder, and a server that cannot be asked is left to its administrator' {
    $said = Install @{ Share = '\\fs\vms', '\\nas\more'; OtherHosts = 'hv2.corp.example' }
    Assert-Equal ('CORP\drover$', 'CORP\hv1$', 'CORP\hv2$', 'CORP\hv3$' | ForEach-Object { Test-ShareAccess $_ }) 'True; True; True; False'
    Assert-Like $said 'No rights were granted on \\nas\more. Ask the file server''s administrator to give CORP\drover$, CORP\hv1$, CORP\hv2$ full control*'
}

Test-Case 'the drain comes before other shutdown scripts, which stay' {
    $policy = "$env:SystemRoot/System32/GroupPolicy"
    $null = [System.IO.Directory]::CreateDirectory("$policy/Machine/Scripts")
    $before = '[Startup]', '0CmdLine=a.cmd', '0Parameters=', '[Shutdown]', '0CmdLine=b.cmd', '0Parameters=x=1'
    Set-Content "$policy/Machine/Scripts/scripts.ini" $before -Encoding Unicode
    Set-Content "$policy/gpt.ini" '[General]', 'gPCMachineExtensionNames=[{827D319E}{803E14A0}]', 'Version=65538'
    Install
    Assert-Like (Get-Content "$policy/Machine/Scripts/scripts.ini") "*Shutdown?; 0CmdLine=*drover-shutdown.cmd; 0Parameters=""$data/agent.yaml""; 1CmdLine=b.cmd; 1Parameters=x=1"
    Assert-Like (Get-Content "$policy/gpt.ini") '*=?{42B5FAAE-*}??{827D319E}{803E14A0}?; Version=65539'
    Uninstall
    Assert-Equal (Get-Content "$policy/Machine/Scripts/scripts.ini") ($before -join '; ')
}

Test-Case 'a witness gets the shutdown script too' {
    Invoke-Script 'Install-Drover' @{ Witness = $true; ConfigPath = "$data/agent.yaml" }
    Assert-Like (Get-Content "$env:SystemRoot/System32/GroupPolicy/Machine/Scripts/scripts.ini") '*0CmdLine=*drover-shutdown.cmd*'
}

Test-Case 'a certificate that ends soon is not taken' {
    $machine.Certificates[$certificatePath].NotAfter = (Get-Date).AddDays(20)
    Invoke-Script 'Install-Drover' @{}
    Assert-Equal $machine.WSMan[$listenerPath].CertificateThumbprint ('D' * 40)
}

Test-Case 'two hosts without a witness are told before anything is changed' {
    Remove-Item -LiteralPath "$data/agent.yaml"
    $machine.Answer = 'n'
    Assert-Like (Invoke-Script 'Install-Drover' @{ Cluster = 'prod'; OtherHosts = 'hv2.corp.example' }) '*without a witness cannot distinguish*-WitnessHost*This will:*'
}

function Get-MigrationSetting { ($machine.VMHost.GetEnumerator() | Sort-Object Key | ForEach-Object { "$($_.Key)=$($_.Value)" }) + $machine.Networks -join '; ' }

# Returns what the installer says about a new cluster, which is then declined.
function Get-Plan([hashtable] $Options = @{}) {
    if (Test-Path "$data/agent.yaml") { Remove-Item -LiteralPath "$data/agent.yaml" }
    $machine.Answer = 'n'
    Invoke-Script 'Install-Drover' ($Options + @{ Cluster = 'prod' })
}

function Assert-ForRolesOnly {
    Assert-Equal ($machine.VMHost.VirtualMachineMigrationAuthenticationType, $machine.Networks.Count, $directory.ShareAccess.Count) 'CredSSP; 0; 0'
    Assert-Equal ($machine.Rules.Keys | Sort-Object) 'Drover-Agent; Drover-WebUI; Drover-WinRM-HTTPS'
}

function Assert-ForOwnVms {
    Assert-Equal ($machine.VMHost.VirtualMachineMigrationAuthenticationType, "$($machine.Networks)") 'Kerberos; 192.0.2.0/24'
    Assert-Equal $machine.Rules.ContainsKey('Drover-Migration') 'True'
}

Test-Case 'on a Windows node it asks for no share and no witness, and finds the other hosts' {
    Join-WindowsCluster hv2, hv1
    $machine.ShareAnswers = @('\\fs\asked')
    $said = Get-Plan
    Assert-Like $said '*Windows cluster WINCLUSTER. The other hosts are hv2.corp.example.*-OwnVms*, 5986 to LocalSubnet, 192.0.2.12*'
    Assert-Equal ("$said" -match 'witness|share|Kerberos|full control|6600|client certificate') 'False'
    Assert-Equal $machine.ShareAnswers '\\fs\asked'
}

Test-Case 'on a Windows node, two installations and the removal leave live migration and the share of the roles alone' {
    Join-WindowsCluster hv1, hv2, hv3
    $machine.Vms = @(@{ Id = 'a'; Name = 'role'; State = 'Running'; Notes = '' })
    # A standalone host would have to choose a network, and to ask the domain.
    $machine.Addresses[1].HasGateway = $false
    $machine.Directory = $null
    $before = Get-MigrationSetting
    Assert-Equal (Install @{ Start = $true }) ''
    Assert-ForRolesOnly
    Assert-Like (Get-Rule)[0] '* LocalSubnet 192.0.2.12 192.0.2.13 Any'
    Assert-Like (Get-Content "$env:SystemRoot/System32/GroupPolicy/Machine/Scripts/scripts.ini") '*0CmdLine=*drover-shutdown.cmd*'
    Read-Change
    Assert-Equal (Install @{ Start = $true }) ''
    Assert-Equal (Read-Change) 'set rule Drover-WinRM-HTTPS; set rule Drover-WebUI; set rule Drover-Agent; set access; install service; set logon'
    Uninstall @{ RevokeFileServerRights = $true }
    Assert-Equal (Read-Change) 'stop drover-agent; delete service; remove member; remove rule Drover-Agent; remove rule Drover-WebUI; remove rule Drover-WinRM-HTTPS; update policy; set PreshutdownOrder'
    Assert-Equal (Get-MigrationSetting) $before
}

foreach ($option in @{ OwnVms = $true }, @{ Share = '\\fs\vms' }, @{ MigrationNetwork = '192.0.2.0/24' }, @{ AllowClosingHandles = $true }) {
    Test-Case "on a Windows node, -$($option.Keys) makes the same changes as on a standalone host" {
        $said = Install ($option + @{ OtherHosts = 'hv2.corp.example' })
        $changes, $rules, $access = (Read-Change), (Get-Rule), $directory.ShareAccess.Count
        Reset-Machine
        Reset-Directory
        Join-WindowsCluster hv1, hv2
        $machine.VMHost.VirtualMachineMigrationEnabled = $false
        Assert-Equal (Install $option) ($said -join '; ')
        Assert-Equal ((Read-Change) + (Get-Rule) + $directory.ShareAccess.Count) ($changes + $rules + $access -join '; ')
        Assert-ForOwnVms
    }
}

Test-Case 'on a Windows node, -OwnVms asks for a share and a witness' {
    Join-WindowsCluster hv1, hv2
    $machine.ShareAnswers = @('\\fs\asked')
    Assert-Like (Get-Plan @{ OwnVms = $true }) '*without a witness*enable live migration with Kerberos*full control of \\fs\asked*5986, 6600*'
}

Test-Case 'on a Windows node, -OwnVms can be added later, and an upgrade keeps it' {
    Join-WindowsCluster hv1, hv2
    Install
    Install @{ OwnVms = $true }
    Assert-ForOwnVms
    Join-WindowsCluster hv1, hv2, hv3
    Assert-Like (Install) '*Missing: *Service/hv3*'
    Assert-Like (Get-Rule)[1] 'Drover-Migration *192.0.2.13 Any'
}

Test-Case 'on a Windows node, -OtherHosts replaces the nodes, and a witness is none of them' {
    Join-WindowsCluster hv1, hv2, hv3
    Install @{ OtherHosts = 'hv3.corp.example' }
    Assert-Like (Get-Rule)[0] '* LocalSubnet 192.0.2.13 Any'
    Assert-ForRolesOnly
    Assert-Like (Get-Plan @{ WitnessHost = 'hv3.corp.example' }) "*The other hosts are hv2.corp.example.`n*"
}

$silences = [ordered] @{
    'is stopped'     = { $machine.Services.ClusSvc.Status = 'Stopped' }
    'is disabled'    = { $machine.Services.ClusSvc = @{ Status = 'Stopped'; StartType = 'Disabled' } }
    'lists no nodes' = { $machine.WindowsNodes = @() }
}
foreach ($silence in $silences.Keys) {
    Test-Case "a Windows node whose cluster service $silence is no standalone host" {
        Join-WindowsCluster hv1, hv2
        & $silences[$silence]
        Assert-Failure { Install } '*does not answer: ?*Start-Service ClusSvc*-OtherHosts*'
        Assert-Equal (Read-Change) ''
        Assert-Like (Install @{ OtherHosts = 'hv2.corp.example' }) '*does not answer*'
        Assert-ForRolesOnly
        Assert-Like (Install @{ Share = '\\fs\vms' }) '*does not answer*'
        Assert-ForOwnVms
    }
}

Test-Case 'the clustering feature alone makes no Windows node' {
    $machine.Services.ClusSvc = @{ Status = 'Stopped'; StartType = 'Disabled' }
    Assert-Equal (Install) ''
    Assert-ForOwnVms
}

Test-Case 'a witness ignores the Windows cluster that it is in' {
    Join-WindowsCluster hv1, hv2
    $machine.Services.ClusSvc.Status = 'Stopped'
    Invoke-Script 'Install-Drover' @{ Witness = $true; ConfigPath = "$data/agent.yaml" }
    Assert-Equal (Get-Rule) 'Drover-Agent True Inbound Allow TCP 7443 2181 2888 3888 LocalSubnet Any; Drover-WebUI True Inbound Allow TCP 7480 LocalSubnet Any'
}

Test-Case 'a Windows node in a workgroup keeps the port for live migration' {
    Join-WindowsCluster hv1, hv2
    $machine.Computer.PartOfDomain = $false
    $directory.Addresses.hv2 = '192.0.2.12'
    Install $workgroup
    Assert-Like (Get-Rule)[1] 'Drover-Migration *6600 LocalSubnet 192.0.2.12 Any'
}

Test-Case 'for Windows nodes, the domain gets only the account' {
    Join-WindowsCluster hv1, hv2
    Assert-Failure { Install @{ ServiceAccount = 'CORP\nobody' } } '*Initialize-DroverDomain.ps1 with -NoDelegation*'
    $options = @{ Hosts = 'hv1.corp.example', 'hv2.corp.example'; NoDelegation = $true }
    Assert-Failure { Invoke-Script 'Initialize-DroverDomain' ($options + @{ FileServer = 'fs.corp.example' }) } '*not both*'
    Assert-Like (Invoke-Script 'Initialize-DroverDomain' $options) '*Install-Drover.ps1 -Cluster NAME'
    Assert-Equal (Read-Change) 'root key; new account drover'
}

function Get-Definition([string] $Folder) { "$env:STAND_IN/vms/$Folder/Virtual Machines/A.vmcx" }

# Creates a folder of the VM with the ID "a", and returns it.
function New-VmFolder([string] $Folder, [string] $Successor, [string] $Files = 'gone', [switch] $Retired) {
    $definition = Get-Definition $Folder
    $null = [IO.Directory]::CreateDirectory((Split-Path $definition))
    [IO.File]::WriteAllText($Retired ? "$definition.retired" : $definition, '')
    if ($Successor) {
        [IO.File]::WriteAllText(($definition -replace 'vmcx$', 'superseded'), "successor: $(Get-Definition $Successor)`r`nfiles: $Files`r`n")
    }
    "$env:STAND_IN/vms/$Folder"
}

function Uninstall-WithVm([string] $Folder) {
    $notes = 'Drover: the automatic start action was 4 (always start).'
    $machine.Vms = @(@{ Id = 'a'; Name = 'web'; State = 'Off'; Notes = $notes; ConfigurationLocation = $Folder })
    Uninstall
}

Test-Case 'the uninstaller warns about a superseded registration, and does not change it' {
    New-VmFolder 'Büro [2]'
    New-VmFolder between -Successor 'Büro [2]' -Retired
    $folders = @(
        New-VmFolder held -Successor 'Büro [2]' -Files here
        New-VmFolder outdated -Successor deleted -Files here
        New-VmFolder restoredBeside -Successor 'Büro [2]'
        New-VmFolder restoredAfterTwoFailovers -Successor between
    )
    foreach ($folder in $folders) {
        Assert-Like (Uninstall-WithVm $folder) "VM 'web' was not changed*superseded this registration*"
        Assert-Equal (Read-Change) ''
    }
}

Test-Case 'the uninstaller does not change a VM whose files it cannot check' {
    $damaged = New-VmFolder damaged
    [IO.File]::WriteAllText("$damaged/Virtual Machines/A.superseded", '')
    foreach ($folder in $damaged, "$env:STAND_IN/lost-share") {
        Assert-Like (Uninstall-WithVm $folder) "VM 'web' was not changed*may be a stale registration*"
        Assert-Equal (Read-Change) ''
    }
}

Test-Case 'the uninstaller treats a restored VM without a successor as current' {
    New-VmFolder left -Successor movedBack -Retired
    foreach ($folder in (New-VmFolder restored -Successor deleted), (New-VmFolder movedBack -Successor left)) {
        Uninstall-WithVm $folder
        Assert-Like (Read-Change) 'set VM id=A start=4*'
    }
}

Test-Case 'the uninstaller gives VMs their actions back, but not a registration without files' {
    $notes = "mine`nDrover: the automatic start action was 4 (always start).`nDrover: the automatic recovery action was 3 (restart)."
    $machine.Vms = @(
        @{ Id = 'a'; Name = 'web'; State = 'Off'; Notes = $notes; ConfigurationLocation = New-VmFolder web }
        @{ Id = 'b'; Name = 'stale'; State = 'OffCritical'; Notes = $notes }
        @{ Id = 'c'; Name = 'other'; State = 'Running'; Notes = '' }
    )
    Assert-Like (Uninstall) "VM 'stale' was not changed*"
    Assert-Equal (Read-Change) 'set VM id=A recovery=3 start=4; set VM id=a notes=mine'
}

Test-Case 'the uninstaller leaves the start of a role to its Windows cluster' {
    $notes = 'Drover: the automatic start action was 4 (always start).'
    $machine.Vms = @(@{ Id = 'a'; Name = 'web'; State = 'Off'; IsClustered = $true; Notes = $notes; ConfigurationLocation = New-VmFolder web })
    Assert-Like (Uninstall) "VM 'web' was not changed*it is a role*"
    Assert-Equal (Read-Change) ''
}

# Takes "STATE MODE REPLICATION-STATE", and the last two again for the other copy if its host answers.
function Uninstall-WithReplica([string] $Copies) {
    $state, $mode, $replication, $other = -split $Copies
    $machine.Vms = @(@{
            Id = 'a'; Name = 'web'; Path = 'D:\web'; ConfigurationLocation = New-VmFolder web
            Notes = 'Drover: the automatic start action was 4 (always start).'
            State = $state; ReplicationMode = $mode; ReplicationState = $replication
            Replica = $other ? @{ ReplicationMode = $other[0]; ReplicationState = $other[1] } : $null
        })
    Uninstall
}

Test-Case 'the uninstaller restores the start action of both copies of a replicated VM' {
    $current = 'Running Primary Replicating', 'Off Primary Replicating Replica Replicating', 'Off Replica Replicating',
        'Running Replica FailedOverWaitingCompletion', 'Running None Disabled'
    foreach ($copies in $current) {
        Uninstall-WithReplica $copies
        Assert-Like "${copies}: $(Read-Change)" '*: set VM id=A start=4*'
    }
}

Test-Case 'the uninstaller leaves off what may be the old copy of a Replica failover' {
    $doubtful = 'Off Primary Replicating Replica FailedOverWaitingCompletion', 'Running Primary Error Replica FailedOver',
        'Off Primary Error Primary Replicating', 'Off Primary Replicating', 'Off None Disabled'
    foreach ($copies in $doubtful) {
        Assert-Like "${copies}: $(Uninstall-WithReplica $copies)" "*: VM 'web' was not changed*failed over to its replica*"
        Assert-Equal (Read-Change) ''
    }
}

Test-Case 'the module previews a Replica failover, asks, and sends only the VMs that it has shown' {
    $module = Import-Module "$PSScriptRoot/../Drover" -PassThru
    $sent = . $module {
        function Invoke-Method([string] $Method, [hashtable] $Request) {
            if ($Request.node -eq 'alone') { throw (New-Failure -Message 'no coordinator' -Kind 'NoCoordinator') }
            if ($Request.context.dryRun -eq $false) { $script:sent.Add("$Method $($Request.vms)$($Request.node)") }
            $both = @{ source = 'hv1'; target = 'hv2'; warnings = @('no network') }
            $replicas = ($both + @{ vm = 'dc'; obstacles = @(); safeUntil = '2026-11-23T12:00:00Z' }), ($both + @{ vm = 'sql'; obstacles = @(@{ why = 'no memory' }) })
            $vms = $replicas | ForEach-Object { @{ name = $_.vm; replicaRecovery = $_ } }
            @{ replicas = $replicas; vms = $vms; operation = @{ id = '1-1'; state = 'Completed' } } | ConvertTo-Json -Depth 9 | ConvertFrom-Json
        }
        , ($script:sent = [Collections.Generic.List[string]]::new())
    }
    try {
        $preview = Start-DroverReplicaFailover -Node hv1 -WhatIf 3>&1 | Out-String -Width 200
        Assert-Like $preview '*dc, sql: no network*sql: left out: no memory*dc*True*hv2*2026*sql*False*unknown*'
        Assert-Failure { Start-DroverReplicaFailover -Node hv1 3>$null } '*NonInteractive*'
        Assert-Failure { Start-DroverReplicaFailover -Node alone } '*drover quorum force*'
        Get-DroverReplica -Node hv2 | Start-DroverReplicaFailover -Confirm:$false
        Assert-Equal $sent ''
        Assert-Failure { Start-DroverReplicaFailover -Node hv1 -Confirm:$false 3>$null } 'sql was left out: no memory*'
        Assert-Failure { Get-DroverReplica -Node hv1 | Test-DroverReplica 3>$null } 'sql was left out*'
        Assert-Equal $sent 'FailOverReplicas dc; TestReplicas dc'
    } finally {
        Remove-Module $module
    }
}

function Initialize-Domain([string[]] $Names, [hashtable] $Options = @{}) {
    Invoke-Script 'Initialize-DroverDomain' ($Options + @{ Hosts = $Names | ForEach-Object { "$_.corp.example" }; FileServer = 'fs.corp.example' })
}

Test-Case 'the domain gets the account and the delegation, and later only what is missing' {
    Initialize-Domain hv1, hv2 @{ WhatIf = $true }
    Assert-Equal (Read-Change) ''
    Initialize-Domain hv1, hv2
    Assert-Equal (Read-Change) 'delegate CN=hv1; delegate CN=hv2; root key; new account drover'
    Assert-Like $directory.Computers.hv1['msDS-AllowedToDelegateTo'] '*Migration Service/hv2.corp.example*cifs/fs.corp.example*'
    Initialize-Domain hv1, hv2
    Assert-Equal (Read-Change) ''
    Assert-Like (Initialize-Domain hv2, hv3) '*drover node token NAME'
    Assert-Equal $directory.Accounts.drover.PrincipalsAllowedToRetrieveManagedPassword 'CN=hv1; CN=hv2; CN=hv3'
}

Test-Case 'with several domain controllers, a new root key has to be waited for' {
    $directory.Controllers += 'dc2'
    1..2 | ForEach-Object { Assert-Failure { Initialize-Domain hv1, hv2 } '*only after 10 hours*' }
    Assert-Equal ($directory.RootKeys.Count, $directory.Accounts.Count) '1; 0'
}

Test-Case 'it passes paths with spaces, "&" and a trailing backslash whole, and keeps JAVA_HOME' {
    Set-Content "$env:STAND_IN/R&D.yaml" ''
    Install @{ JavaHome = 'C:\Program Files\Java 25\' }
    Remove-Item "$env:MACHINE/service"
    Install @{ ConfigPath = "$env:STAND_IN/R&D.yaml" }
    $first = "service install --config ""$data/agent.yaml"" --java-home ""C:\Program Files\Java 25"""
    $second = "service install --config ""$env:STAND_IN/R&D.yaml"""
    Assert-Equal (Get-Content "$env:STAND_IN/drover") (@(
            "$first --dry-run with JAVA_HOME=C:\Program Files\Java 25", "$first with JAVA_HOME=C:\Program Files\Java 25"
            "$second --dry-run with JAVA_HOME=C:\own", "$second with JAVA_HOME=C:\own") -join '; ')
    Assert-Equal $machine.Services['drover-agent'].Status 'Stopped'
}

Test-Case 'a second run removes nothing, and applies new options' {
    Install @{ ServiceAccount = 'CORP\user'; ServicePassword = $password; Start = $true }
    Read-Change
    Install @{ ServiceAccount = 'CORP\user'; Start = $true; Ports = 8443; RemoteAddress = '10.20.0.0/24', 'fe80::1-fe80::9' }
    Assert-Equal (Read-Change) 'set rule Drover-WinRM-HTTPS; set rule Drover-Migration; set rule Drover-Agent; set access; install service; set logon'
    Assert-Equal (Get-Rule)[0] 'Drover-Agent True Inbound Allow TCP 8443 10.20.0.0/24 fe80::1-fe80::9 Any'
}

Test-Case 'the right to close handles is granted and revoked only on request' {
    Install @{ Share = '\\fs\vms'; Force = $true }
    Install @{ Share = '\\fs\vms'; AllowClosingHandles = $true; WhatIf = $true }
    Assert-Equal $directory.FileServer.Administrators ''
    Assert-Like (Install @{ Share = '\\fs\vms', '\\nas\more'; AllowClosingHandles = $true }) '*allows everything on fs*run on nas*net sam addmem*'
    Uninstall @{ RevokeFileServerRights = $true; WhatIf = $true }
    Assert-Like (Uninstall) '*stays an administrator of fs*Remove-LocalGroupMember*S-1-5-21-1-2-3-4*'
    Assert-Equal $directory.FileServer.Administrators $machine.Accounts['CORP\drover$']
    Uninstall @{ RevokeFileServerRights = $true }
    Assert-Equal $directory.FileServer.Administrators ''
}

Test-Case 'the right to close handles stays if somebody else has granted it' {
    $directory.FileServer.Administrators += $machine.Accounts['CORP\drover$']
    Install @{ Share = '\\fs\vms'; AllowClosingHandles = $true }
    Uninstall @{ RevokeFileServerRights = $true }
    Assert-Equal $directory.FileServer.Administrators $machine.Accounts['CORP\drover$']
}

Test-Case 'the right to close handles is granted on each node, despite a deleted account and a node that is down' {
    $sid = $machine.Accounts['CORP\drover$']
    $nodes = $directory.FileServerNodes = @{
        fs1 = $directory.FileServer; fs2 = $null
        fs3 = @{ Administrators = @('deleted'); DomainRole = 3 }; fs4 = @{ Administrators = 'deleted', $sid; DomainRole = 3 }
    }
    $groups = { 'fs1', 'fs3', 'fs4' | ForEach-Object { "$($nodes[$_].Administrators)" } }
    1..2 | ForEach-Object { Assert-Like (Install @{ Share = '\\fs\vms'; AllowClosingHandles = $true }) '*on fs2.corp.example could not be*' }
    Assert-Equal (& $groups) "$sid; deleted $sid; deleted $sid"
    $nodes.fs1.Administrators = @()
    Assert-Equal (@(Uninstall @{ RevokeFileServerRights = $true }) -like '*may still be*') ''
    Assert-Equal (& $groups) "; deleted; deleted $sid"
}

Test-Case 'the right to close handles needs a yes, and is not granted on a domain controller' {
    $dataFolder = $data
    . "$package/windows/lib/FileServerRights.ps1"
    foreach ($case in @('', $true, 3, 0), @('y', $false, 3, 0), @('y', $true, 5, 0), @('y', $true, 3, 1)) {
        $machine.Answer, $mayAsk, $directory.FileServer.DomainRole, $members = $case
        Grant-HandleClosing -Server 'fs' -Account 'CORP\drover$' -Sid 'S-1-5-21-1' -MayAsk $mayAsk *>$null
        Assert-Equal $directory.FileServer.Administrators.Count $members
    }
}

Test-Case 'a built-in account gets an empty password' {
    $machine.Accounts['NT AUTHORITY\SYSTEM'] = 'S-1-5-18'
    Install @{ ServiceAccount = 'NT AUTHORITY\SYSTEM' }
    Invoke-Script 'Install-Drover' @{}
    Assert-Equal ($machine.Logon.StartName, ($machine.Logon.StartPassword -ceq '')) 'NT AUTHORITY\SYSTEM; True'
}

Test-Case 'an account that others share is not made an administrator' {
    $machine.Accounts['BUILTIN\Users'] = 'S-1-5-32-545'
    foreach ($account in 'NT AUTHORITY\NetworkService', 'NT AUTHORITY\LocalService', 'BUILTIN\Users') {
        Assert-Failure { Install @{ ServiceAccount = $account; Force = $true } } '*is shared*'
    }
    Assert-Equal (Read-Change) ''
}

Test-Case 'a package that every user can change is refused' {
    $machine.FolderRights = @{ 'S-1-5-11' = 0x1301BF }
    Assert-Failure { Install @{ Force = $true } } '*Every user can change*Program Files*'
    Assert-Equal (Read-Change) ''
}

Test-Case "the uninstaller takes the host's rights from Drover's account, and from no other" {
    Install
    Uninstall
    Assert-Equal $machine.Members ''
    Install @{ ServiceAccount = 'CORP\user'; ServicePassword = $password }
    Uninstall
    Assert-Equal $machine.Members 'S-1-5-32-544 S-1-5-21-1-2-3-5'
}

Test-Case 'a failed installation that is repeated gets the default account' {
    $machine.ChangeResult = 22
    Assert-Failure { Invoke-Script 'Install-Drover' @{} } '*Change returned 22*'
    $machine.ChangeResult = 0
    Invoke-Script 'Install-Drover' @{}
    Assert-Equal (@($machine.Logon.StartName) + $machine.Members) 'CORP\drover$; S-1-5-32-544 S-1-5-21-1-2-3-4'
}

Test-Case 'an upgrade takes back what an earlier release gave to a shared account' {
    foreach ($case in @('LocalService', 'S-1-5-19', @{}), @('NetworkService', 'S-1-5-20', @{ ServiceAccount = 'CORP\drover$' })) {
        $name, $sid, $options = $case
        Reset-Machine
        Install
        $machine.Logon.StartName = "NT AUTHORITY\$name"
        $machine.Members += "S-1-5-32-544 $sid"
        Invoke-Script 'Install-Drover' $options
        Assert-Equal (@($machine.Logon.StartName) + $machine.Members) 'CORP\drover$; S-1-5-32-544 S-1-5-21-1-2-3-4'
    }
}

Test-Case 'it checks the version of -JavaHome' {
    $java = @{ JavaHome = $env:STAND_IN; WhatIf = $true }
    Assert-Like (Install $java) 'The version of -JavaHome was not checked*'
    foreach ($version in '1.8.0_402', '17.0.15') {
        Set-Content "$env:STAND_IN/release" 'IMPLEMENTOR="A"', "JAVA_VERSION=`"$version`""
        Assert-Failure { Install $java } "*Java $version in * is too old*"
    }
    Set-Content "$env:STAND_IN/release" 'JAVA_VERSION="25"'
    Assert-Equal (Install $java) ''
}

Test-Case 'HTTPS listeners with another certificate are replaced' {
    foreach ($address in '*', 'IP:10.20.0.1') {
        $machine.WSMan["WSMan:\localhost\Listener\HTTPS$address"] = @{ Transport = 'HTTPS'; Address = $address; CertificateThumbprint = 'C' * 40 }
    }
    Install
    Assert-Equal ($machine.WSMan[$listenerPath].CertificateThumbprint, $machine.WSMan.Count) "$thumbprint; 2"
}

Test-Case 'in a workgroup it maps the client certificate, and leaves migration alone' {
    $machine.Computer.PartOfDomain = $false
    Assert-Like (Install $workgroup) '*Set LocalAccountTokenFilterPolicy to 1*'
    $machine.Registry.LocalAccountTokenFilterPolicy = 1
    Assert-Equal (Install ($workgroup + @{ OtherHosts = 'hv2.corp.example' })) ''
    $mapping = $machine.WSMan["WSMan:\localhost\ClientCertificate\$issuer"]
    Assert-Equal ($mapping.Subject, $mapping.URI, $mapping.Credential.UserName) 'drover@localhost; *; HV1\drover'
    Assert-Equal ($machine.WSMan['WSMan:\localhost\Service\Auth\Certificate'], $machine.WSMan[$listenerPath].HostName) 'True; hv1'
    Assert-Equal $machine.Logon['StartName', 'StartPassword'] 'HV1\drover; se cret'
    Assert-Equal ($machine.Networks + $machine.VMHost.VirtualMachineMigrationEnabled) 'False'
}

Test-Case '-WhatIf changes nothing' {
    Install @{ WhatIf = $true; Start = $true; JavaHome = 'C:\other' }
    $machine.Computer.PartOfDomain = $false
    Install ($workgroup + @{ WhatIf = $true })
    Assert-NoTask
    Assert-Equal (@(Read-Change) + $env:JAVA_HOME) 'C:\own'
    Install ($workgroup + @{ Start = $true })
    Read-Change
    Uninstall @{ WhatIf = $true; RemoveData = $true }
    Assert-Equal $machine.Tasks.Count '2'
    Assert-Equal (@(Read-Change) + (Test-Path "$data/agent.yaml")) 'True'
}

# Each entry breaks the host, or returns wrong options.
$refusals = [ordered] @{
    'is 32-bit'                        = { [EnvironmentStandIn]::Is64BitProcess = $false }
    'is too old'                       = { $machine.Version = '6.3.9600' }
    'Hyper-V role is missing'          = { $machine.Services.Remove('vmms') }
    'is not in a domain'               = { $machine.Computer.PartOfDomain = $false }
    'Omit -ClientCertificateIssuer'    = { $workgroup }
    'is not in LocalMachine\Root'      = { $machine.Computer.PartOfDomain = $false; $machine.Certificates.Clear(); $workgroup }
    'CORP\nobody was not found'        = { @{ ServiceAccount = 'CORP\nobody' } }
    'needs its password'               = { @{ ServiceAccount = 'CORP\user' } }
    'does not accept hv2.corp.example' = { @{ RemoteAddress = '10.20.0.3', 'hv2.corp.example' } }
    'is not in LocalMachine\My'        = { @{ CertificateThumbprint = 'C' * 40 } }
    'connect to hv9.corp.example'      = { $machine.Computer.DNSHostName = 'hv9' }
    'has no private key'               = { $machine.Certificates[$certificatePath].HasPrivateKey = $false }
    'not for server authentication'    = { $machine.Certificates[$certificatePath].EnhancedKeyUsageList[0].ObjectId = '1.3.6.1.5.5.7.3.2' }
    'has expired'                      = { $machine.Certificates[$certificatePath].NotAfter = [datetime] '2020-01-01' }
    'none.yaml was not found'          = { @{ ConfigPath = "$data/none.yaml" } }
    'drover exited with 5'             = { $env:FAILING = '--dry-run' }
}
foreach ($message in $refusals.Keys) {
    Test-Case "it refuses before any change: $message" {
        $options = (& $refusals[$message]) ?? @{}
        Assert-Failure { Install $options } "*$message*"
        Assert-Equal (Read-Change) ''
    }
}

Test-Case 'it refuses before any change without the launcher' {
    Rename-Item "$package/bin" 'gone'
    try {
        Assert-Failure { Install } '*drover.cmd could not be run*'
    } finally {
        Rename-Item "$package/gone" 'bin'
    }
    Assert-Equal (Read-Change) ''
}

Test-Case 'a failing step ends the installer with its reason' {
    $steps = [ordered] @{ '/export' = 'Could not read user rights*5*'; '/configure' = 'Could not grant*5*'; 'yaml"$' = 'drover exited with 5' }
    foreach ($step in $steps.Keys) {
        $env:FAILING = $step
        Assert-Failure { Install @{ Start = $true } } "*$($steps[$step])*"
    }
    $env:FAILING = $null
    $machine.ChangeResult = 22
    Assert-Failure { Install @{ Start = $true } } '*Win32_Service.Change returned 22*'
    Assert-Equal $machine.Services['drover-agent'].Status 'Stopped'
}

Test-Case 'the service starts although the domain cannot be asked about delegation' {
    $machine.Directory = $null
    Assert-Like (Install @{ Start = $true; OtherHosts = 'hv2.corp.example' }) 'Delegation was not checked*cannot be reached*'
    Assert-Equal $machine.Services['drover-agent'].Status 'Running'
}

Test-Case 'the uninstaller removes service and rules, and data only with -RemoveData' {
    $machine.Answer = 'n'
    Install @{ Start = $true }
    Read-Change
    Assert-Like (Uninstall) 'Data and logs were left in *'
    Assert-Equal (Read-Change) 'stop drover-agent; delete service; remove member; remove rule Drover-Agent; remove rule Drover-WebUI; remove rule Drover-WinRM-HTTPS; remove rule Drover-Migration; update policy; set PreshutdownOrder'
    Assert-Equal (Test-Path "$data/agent.yaml") 'True'
    Uninstall @{ RemoveData = $true }
    Uninstall @{ RemoveData = $true }
    Assert-Equal (@(Read-Change) + (Test-Path $data)) 'False'
}

Test-Case 'it removes nothing and brings the agent back while the guard is needed' {
    Install @{ Start = $true }
    Read-Change
    $lock = [System.IO.File]::Open("$data/guard/guard.lock", 'Open', 'Write', 'ReadWrite, Delete')
    try {
        Assert-Failure { Uninstall } '*Nothing was removed*drover node leave*drover failover suspend*'
    } finally {
        $lock.Dispose()
    }
    Assert-Equal (Read-Change) 'stop drover-agent; start drover-agent'
}

Test-Case "it ends a crashed agent's ZooKeeper server, and no other process with its ID" {
    $server = Start-Process sleep 600 -PassThru
    $file = "$([System.IO.Directory]::CreateDirectory("$data/data/zookeeper"))/server.pid"
    $started = $server.StartTime.ToUniversalTime()
    try {
        foreach ($time in 'half written', $started.AddMinutes(-1).ToString('o')) {
            Set-Content $file $server.Id, $time
            Uninstall
        }
        Set-Content $file $server.Id, $started.ToString('o')
        Uninstall @{ WhatIf = $true }
        Assert-Equal $server.HasExited 'False'
        1..2 | ForEach-Object { Uninstall }
        Assert-Equal $server.HasExited 'True'
    } finally {
        $server.Kill()
    }
}

Test-Case 'it keeps the data if the service stays or the guard runs' {
    Install
    $env:FAILING = '//DS//'
    Assert-Failure { Uninstall @{ RemoveData = $true } } '*could not be removed*5*'
    $env:FAILING = $null
    $lock = [System.IO.File]::Open("$data/guard/guard.lock", 'Open', 'Write', 'ReadWrite, Delete')
    try {
        Assert-Failure { Uninstall @{ RemoveData = $true } } '*watchdog process is still active*'
    } finally {
        $lock.Dispose()
    }
    Assert-Equal (Test-Path "$data/agent.yaml") 'True'
}

Test-Case 'the host test only reads, and records no names' {
    $records = Test-Host @{ TestVM = 'vm1' }
    Assert-Equal (Read-Change) ''
    Assert-Equal ($records.test | Get-Unique) 'A; B; C; D; E; F; G; H; I; J'
    Assert-Equal ($records | Where-Object error | ForEach-Object { "$($_.request.wql)" }) 'SELECT * FROM Msvm_NoSuchClass; SELECT * FROM Msvm_NoSuchClass'
    Assert-Like ($records.request.kind.IndexOf('program') | ForEach-Object { $records[$_].output }) '*; exitCode=0'
    Assert-Equal ((Get-Content "$env:STAND_IN/records/records.jsonl") -match '\b(hv1|hv2|corp|example|alice|bob|10\.20\.0|vm1|marker)\b') ''
    Assert-Like $records.xml '*>host-1<*>D:\*.vhdx<*>4242<*(0x80070005)*'
}

Test-Case 'with -WhatIf it changes nothing, and still records what it reads' {
    $records = Test-Host @{ Tests = 'D', 'E', 'F', 'G'; TestVM = 'vm1'; IncludePower = $true; IncludeSettings = $true; IncludeMoves = $true; WhatIf = $true }
    Assert-Equal (Read-Change) ''
    Assert-Like $records.output '*migratable=True*'
}

Test-Case 'it waits for each power state, and cancels only the moves of its own VM' {
    Test-Host @{ Tests = 'D', 'F'; TestVM = 'vm1'; IncludePower = $true; IncludeMoves = $true }
    $states = 3, 2, 2, 9, 9, 2, 6, 2, 11, 3, 3 | ForEach-Object { "state $_" }
    Assert-Equal (Read-Change) (($states + 'move VM' + @("cancel $($machine.VmId)") * 2 + @('MigrateVirtualSystemToHost') * 2) -join '; ')
}

Test-Case 'it restores the migration settings' {
    Test-Host @{ Tests = 'E'; IncludeSettings = $true }
    Assert-Equal (Read-Change) ('set host 3; set host TCPIP; set host Compression; set host SMB; ' +
        'add 192.0.2.0/24; remove 192.0.2.0/24; set host 2 Compression')
}

Test-Case 'it registers a VM in place, or not at all' {
    $options = @{ Tests = 'H'; IncludeFailover = $true; ConfigurationFile = "$data/$($machine.VmId).vmcx" }
    Assert-Failure { Test-Host $options } '*Not finished: H*'
    Set-Content $options.ConfigurationFile ''
    Test-Host $options
    Assert-Equal (Read-Change) 'ImportSystemDefinition; ModifySystemSettings; ValidatePlannedSystem; RealizePlannedSystem; state 2'
    $env:FAILING = 'ModifySystemSettings'
    Test-Host $options
    Assert-Equal (Read-Change) 'ImportSystemDefinition; DestroySystem'
}

Test-Case 'it polls at least once, and records polls that fail' {
    Assert-Like (Test-Host @{ Tests = 'I'; IncludeLoad = $true; LoadDuration = 0 }).output '*rounds=1 *; rounds=1 *'
    $env:FAILING = 'GetSummaryInformation'
    Assert-Equal @(Test-Host @{ Tests = 'I' } | Where-Object error).Count '20'
}

foreach ($form in @{ Here = $true }, @{ Here = $false }) {
    $kind = $form.Here ? 'local' : 'remote'
    Test-Case "a $kind update installs what is assigned, and says whether a reboot is needed" {
        Assert-Equal (Update-Host $form) 'Installed updates: 0; 0'
        $machine.Updates = [UpdateStandIn[]] (@{ Title = 'KB1' }, @{ Title = 'KB2'; InstallationBehavior = @{ Impact = 2 } }, @{ Title = 'KB3' })
        $machine.Updates[2].InstallationBehavior = $null
        Assert-Equal (Update-Host $form) 'Installed: KB2; Installed: KB1; Installed: KB3; Installed updates: 3; 0'
        Assert-Equal (Read-Change) 'install KB2; install KB1 KB3'
        $machine.Updates[1].NeedsReboot = $true
        Assert-Like (Update-Host $form) 'Installed: KB2; Postponed until the next rolling update*KB1, KB3.; Installed updates: 1; 3010'
        Assert-Failure { Update-Host $form } '*Restart the host first*'
        $machine.Updates = @()
        $machine.Registry['HKLM:\SOFTWARE\Microsoft\Windows\CurrentVersion\Component Based Servicing\RebootPending'] = @{}
        Assert-Equal (Update-Host $form) 'Installed updates: 0; 3010'
        Assert-Equal (Update-Host ($form + @{ SearchOnly = $true })) 'Pending updates: 0; 3010'
        Assert-NoTask
    }

    Test-Case "a $kind update installs drivers only on request" {
        $machine.Updates = [UpdateStandIn[]] (@{ Title = 'KB1' }, @{ Title = 'NIC'; IsDriver = $true })
        Assert-Equal (Update-Host ($form + @{ SearchOnly = $true })) 'Pending: KB1; Pending updates: 1; 0'
        Update-Host $form
        Update-Host ($form + @{ IncludeDrivers = $true })
        Assert-Equal (Read-Change) 'install KB1; install KB1 NIC'
    }

    Test-Case "a $kind update refuses the systems that Microsoft's tools must update" {
        $machine.Updates = [UpdateStandIn[]] @(@{ Title = 'KB1' })
        $machine.Sku, $machine.Version = 406, '10.0.25398'
        Assert-Failure { Update-Host $form } '*Azure Local*Start-SolutionUpdate*'
        Assert-Equal (Update-Host ($form + @{ SearchOnly = $true }) | Select-Object -First 1 | ForEach-Object { $_.Split(':')[0] }) 'Refused'
        $machine.Services['ClusSvc'] = @{ Name = 'ClusSvc'; StartType = 'Automatic'; Status = 'Running' }
        $machine.Registry['ClusterName'] = 'hvc'
        $machine.Sku, $machine.Version, $machine.S2DEnabled = 8, '10.0.17763', 1
        Assert-Failure { Update-Host $form } '*Storage Spaces Direct*Cluster-Aware Updating*'
        $machine.S2DEnabled = $null
        Assert-Failure { Update-Host $form } '*does not say*'
        Assert-Equal (Read-Change) ''
        foreach ($system in @(8, '10.0.17763', 0), @(8, '10.0.20348', 1), @(406, '10.0.20349', 1), @(8, '10.0.26100', 1)) {
            $machine.Sku, $machine.Version, $machine.S2DEnabled = $system
            Assert-Like (Update-Host $form) 'Installed: KB1*'
        }
    }

    Test-Case "a $kind update leaves virus definitions out" {
        $definitions = @{ Title = 'KB2267602'; Categories = @{ CategoryID = 'other' }, @{ CategoryID = 'E0789628-CE08-4437-BE74-2495B842F43B' } }
        $machine.Updates = [UpdateStandIn[]] @($definitions)
        Assert-Equal (Update-Host ($form + @{ SearchOnly = $true })) 'Pending updates: 0; 0'
        $machine.Updates = [UpdateStandIn[]] ($definitions, @{ Title = 'KB1' })
        Assert-Equal (Update-Host $form) 'Installed: KB1; Installed updates: 1; 0'
    }

    Test-Case "a $kind update that fails hides neither the others nor their reboot" {
        $machine.Updates = [UpdateStandIn[]] (@{ Title = 'KB1' }, @{ Title = 'KB2'; NeedsReboot = $true })
        foreach ($step in 'Download', 'Install') {
            $env:FAILING = $step
            $said = & { try { Update-Host $form } catch { "$_" } }
            Assert-Like $said "Installed: KB2; Installed updates: 1; Windows Update failed. Could not $step KB1 (0x80070070). Reboot the host*"
        }
    }

    Test-Case "a $kind update fails if any part of it does" {
        $machine.Updates = [UpdateStandIn[]] (@{ Title = 'KB1' }, @{ Title = 'KB2' })
        $reasons = @{ wuauserv = '0x80070422'; Search = 'incomplete'; Download = 'download KB1 (0x80070070).'; Install = 'install KB1 (0x80070070).' }
        foreach ($step in $reasons.Keys) {
            $env:FAILING = $step
            Assert-Failure { Update-Host $form } "Windows Update failed*$($reasons[$step])*"
            Assert-NoTask
        }
    }
}

Test-Case 'a check for updates waits while Windows is still servicing, but not for ever' {
    $machine.Registry['HKLM:\SOFTWARE\Microsoft\Windows\CurrentVersion\Component Based Servicing\Interface'] = @{}
    $machine.Registry['ServicingInProgress'] = 2
    $check = @{ Here = $true; SearchOnly = $true }
    Assert-Failure { Update-Host $check -TaskEnd {} } '*still installing earlier updates*'
    Assert-Equal (Update-Host $check -TaskEnd { $machine.Registry['ServicingInProgress'] = 0 }) 'Pending updates: 0; 0'
    Assert-Equal $machine.Uptime '100'
}

Test-Case 'a remote update waits for the task of a lost connection, and trusts no old result' {
    $disconnect = { Assert-Failure { Update-Host -TaskEnd { throw 'disconnected' } } 'disconnected' }
    & $disconnect
    $machine.Tasks['Drover-Update'].Description = 'first'
    Assert-Like (Uninstall) '*still installing updates*'
    Assert-Equal (Update-Host -TaskEnd { Invoke-Task ($machine.Tasks.Values | Where-Object Description -eq 'first') }) 'Installed updates: 0; 0'
    & $disconnect
    Invoke-Task $machine.Tasks['Drover-Update']
    Assert-Failure { Update-Host -TaskEnd { Stop-ScheduledTask 'Drover-Update' } } '*ended without a result*'
    & $disconnect
    Invoke-Task $machine.Tasks['Drover-Update']
    Uninstall
    Assert-NoTask
}

Test-Case 'after a boot the service starts although the domain controller is late, and a later stop holds' {
    foreach ($account in @{}, @{ ServiceAccount = 'CORP\user'; ServicePassword = $password }) {
        Install $account
        Read-Change
        $machine.ControllerAt = 290
        Invoke-Boot 400 @{ 301 = { Stop-Service 'drover-agent' } }
        Assert-Equal (Read-Change) 'event 7038; event 300; start drover-agent; stop drover-agent'
    }
    Assert-Equal $machine.Tasks['Drover-Start'].Settings.Limit '00:00:00'
    $machine.HasCachedLogon = $true
    Invoke-Boot 400 @{ 122 = { Stop-Service 'drover-agent' } }
    Assert-Equal (Read-Change) 'start drover-agent; stop drover-agent'
}

Test-Case 'after a boot the retries end for a manual service, and slow down for a wrong password' {
    Install @{ ServiceAccount = 'CORP\user'; ServicePassword = $password }
    $machine.HasWrongPassword = $true
    Invoke-Boot 400
    Assert-Equal ((Read-Change) -eq 'bad password').Count '4'
    $machine.HasWrongPassword, $machine.ControllerAt = $false, 200
    Invoke-Boot 400 @{ 160 = { Set-Service 'drover-agent' -StartupType Manual } }
    Assert-Equal (Read-Change) 'event 7038; event 300; set drover-agent'
}

Test-Case 'before the first boot a failed service is restarted, but not a stopped or new one' {
    Install
    Read-Change
    $agent = $machine.Services['drover-agent']
    Invoke-Timeline ($machine.Tasks.Values | Where-Object State -eq 'Running') 100 @{
        20 = { Add-Change 'failure'; $agent.Status, $agent.ExitCode = 'Stopped', 1066 }
        40 = { Stop-Service 'drover-agent' }
    }
    Assert-Equal (Read-Change) 'failure; start drover-agent; stop drover-agent'
}

Test-Case 'the drain precedes vmms in any shutdown order, and uninstalling restores the order' {
    foreach ($before in 'a vmms b gpsvc c', 'a GPSVC b', 'gpsvc a vmms', 'vmms', 'gpsvc', '') {
        $machine.Registry = $before ? @{ PreshutdownOrder = -split $before } : @{}
        Install
        Assert-Equal (Get-FirstAtShutdown) 'gpsvc'
        Uninstall
        Assert-Equal "$($machine.Registry['PreshutdownOrder'])" $before
    }
    Assert-Equal $machine.Registry.ContainsKey('PreshutdownOrder') 'False'
}

Test-Case "other programs' changes to the shutdown order are kept" {
    Install
    $machine.Registry.PreshutdownOrder = @('ups') + ($machine.Registry.PreshutdownOrder -ne 'UsoSvc')
    Install
    $machine.Registry.PreshutdownOrder += 'backup'
    Uninstall
    Assert-Equal "$($machine.Registry.PreshutdownOrder)" 'ups DeviceInstall vmms gpsvc trustedinstaller backup'
}

Test-Case 'an upgrade adds the tasks and the shutdown order, and replaces the update script' {
    & "$package/bin/drover.cmd" service install --config "$data/agent.yaml"
    Set-Content "$data/Update-DroverHost.ps1" 'of 0.4.0'
    Install
    Assert-Like (Get-Content "$data/Update-DroverHost.ps1") '*Microsoft.Update.Session*'
    Assert-Equal (@($machine.Tasks.Keys | Sort-Object) + (Get-FirstAtShutdown)) 'Drover-Restart; Drover-Start; gpsvc'
}

# Returns all that a run without options must keep.
function Get-Setup {
    $definition = Get-ServiceDefinition
    @(Get-Rule) + $machine.Logon.StartName + $machine.Members + $machine.WSMan[$listenerPath].CertificateThumbprint + $definition.Config +
        ($definition.JavaHome -replace '.*/runtime$', 'runtime') + $machine.Services['drover-agent'].StartType -join '; '
}

$releasedCommit = 'b84f9e66'

# Returns the folder of another package: that of release 0.6.0, or of this code.
function Get-OtherPackage([switch] $Released, [string] $Name = 'next') {
    $folder = "$env:STAND_IN/Program Files/drover-$($Released ? '0.6.0' : $Name)"
    if (-not $Released) {
        Expand-Package $folder
    } elseif (-not (Test-Path $folder)) {
        git -C "$PSScriptRoot/../../.." archive --output "$env:STAND_IN/released.tar" $releasedCommit deploy/windows
        tar -xf "$env:STAND_IN/released.tar" -C $env:STAND_IN
        Expand-Package $folder "$env:STAND_IN/deploy/windows"
    }
    $folder
}

$unusual = @{
    ServiceAccount = 'CORP\user'; ServicePassword = $password; Group = 'HyperVAdministrators'; Ports = 8443, 8480, 3181, 3888, 4888
    OtherHosts = 'hv2.corp.example'; WitnessHost = 'fs.corp.example'; ConfigPath = "$env:STAND_IN/own.yaml"; JavaHome = '/opt/java'; Start = $true
}
Set-Content $unusual.ConfigPath ''

Test-Case 'a run without options keeps the installation as it is' {
    foreach ($options in $unusual, @{ RemoteAddress = '10.20.0.0/24'; WebAddress = '10.30.0.0/16' }) {
        Reset-Machine
        Install $options
        $machine.Certificates["Cert:\LocalMachine\My\$('C' * 40)"] = $machine.Certificates[$certificatePath].Clone()
        $machine.Certificates[$certificatePath].NotAfter = (Get-Date).AddYears(1)
        Set-Service 'drover-agent' -StartupType Manual
        $before = Get-Setup
        $null = Read-Change
        Invoke-Script 'Install-Drover' @{ WhatIf = $true }
        Invoke-Script 'Install-Drover' @{}
        Assert-Equal (Get-Setup) $before
        Assert-Equal (@(Read-Change) -match '^(new|start|stop|remove|add) ') ''
    }
    Assert-Like $before '*Drover-WebUI True Inbound Allow TCP 7480 10.30.0.0/16 Any*'
}

Test-Case 'a later run adds a host to the firewall, and keeps the others' {
    Install @{ WitnessHost = 'fs.corp.example' }
    Invoke-Script 'Install-Drover' @{ OtherHosts = 'hv3.corp.example' }
    Assert-Like (Get-Rule)[0] '* LocalSubnet 203.0.113.9 192.0.2.13 Any'
}

Test-Case 'a witness is still one after a run without options' {
    $machine.Services.Remove('vmms')
    Set-Content "$data/agent.yaml" 'role: witness'
    Invoke-Script 'Install-Drover' @{ Witness = $true }
    Invoke-Script 'Install-Drover' @{} (Get-OtherPackage)
    Assert-Equal (@($machine.Logon.StartName) + ($machine.Rules.Keys | Sort-Object)) 'NT AUTHORITY\LocalService; Drover-Agent; Drover-WebUI'
}

Test-Case 'release 0.6.0 with a witness in another subnet is upgraded without options' -NeedsCommit $releasedCommit {
    $old = Get-OtherPackage -Released
    Invoke-Script 'Install-Drover' $unusual $old
    $null = Read-Change
    Assert-Like (Invoke-Script 'Install-Drover' @{}) "*Upgrading this node from $old*This node is upgraded*"
    Assert-Like (Read-Change) '*install service; set logon; stop drover-agent; start drover-agent'
    $addresses = 'LocalSubnet 192.0.2.12 203.0.113.9 Any'
    Assert-Equal (Get-Rule) (('Agent True Inbound Allow TCP 8443 3181 3888 4888', 'Migration True Inbound Allow TCP 6600',
            'WebUI True Inbound Allow TCP 8480', 'WinRM-HTTPS True Inbound Allow TCP 5986' | ForEach-Object { "Drover-$_ $addresses" }) -join '; ')
    Assert-Equal (@($machine.Logon.StartName) + $machine.Members) 'CORP\user; S-1-5-32-578 S-1-5-21-1-2-3-5'
    Assert-Equal (Get-ServiceDefinition)['Root', 'Config', 'JavaHome'] "$package; $($unusual.ConfigPath); /opt/java"
    Assert-Equal $machine.Variables['Path', 'PSModulePath', 'DROVER_HOME'] "%SystemRoot%;C:\Tools;$package/bin; $package/windows; $package"
    Assert-Equal (@(Get-Content "$env:SystemRoot/System32/GroupPolicy/Machine/Scripts/scripts.ini") + $machine.Tasks.Values.Action.Argument -like "*$old*") ''
    $before = Get-Setup
    Invoke-Script 'Install-Drover' @{}
    Assert-Equal (@(Get-Setup) + (@(Read-Change) -like 'st* drover-agent')) $before
}

Test-Case 'the service starts after two upgrades, when the earlier folders are deleted' {
    $folders = 'first', 'second', 'third' | ForEach-Object { Get-OtherPackage -Name $_ }
    $folders | ForEach-Object { Invoke-Script 'Install-Drover' @{ Start = $true } $_ }
    Stop-Service 'drover-agent'
    $folders[0, 1] | ForEach-Object { Remove-Item -LiteralPath $_ -Recurse -Force }
    Start-Service 'drover-agent'
    Assert-Equal (Get-ServiceDefinition)['Wrapper', 'Root', 'JavaHome'] "$($folders[2])/bin/prunsrv.exe; $($folders[2]); $($folders[2])/runtime"
}

Test-Case 'an upgrade mends a service that earlier ones have left in three folders' {
    $first, $second, $third = 'first', 'second', 'third' | ForEach-Object { Get-OtherPackage -Name $_ }
    Invoke-Script 'Install-Drover' @{ Start = $true } $first
    & "$third/bin/drover.cmd" service install --config "$data/agent.yaml" --java-home "$second/runtime"
    $machine.Variables.DROVER_HOME = $third
    Invoke-Script 'Install-Drover' @{}
    Assert-Equal (Get-ServiceDefinition)['Wrapper', 'Root', 'JavaHome'] "$package/bin/prunsrv.exe; $package; $package/runtime"
}

Test-Case 'an upgrade whose agent does not start goes back, and can be repeated' {
    Install @{ Start = $true }
    $next = $machine.BrokenPackage = Get-OtherPackage
    $null = Read-Change
    Assert-Failure { Invoke-Script 'Install-Drover' @{} $next } '*the previous one runs again*run the same command again*'
    Assert-Like (Read-Change) '*stop drover-agent; crash drover-agent; install service; start drover-agent'
    Assert-Equal ((Get-ServiceDefinition)['Wrapper', 'Root'] + $machine.Variables.DROVER_HOME) "$package/bin/prunsrv.exe; $package; $package"
    $machine.BrokenPackage = ''
    Assert-Like (Invoke-Script 'Install-Drover' @{} $next) '*This node is upgraded*'
    Assert-Equal ((Get-ServiceDefinition)['Root', 'JavaHome'] + $machine.Variables.Path) "$next; $next/runtime; %SystemRoot%;C:\Tools;$next/bin"
}

Test-Case 'an upgrade is refused while another node is away, and reports an agent that does not rejoin' {
    Install @{ Start = $true }
    $next = Get-OtherPackage
    $null = Read-Change
    $nodes = @{ name = 'hv1'; state = 'Joining' }, @{ name = 'hv2'; state = 'Isolated' }
    Set-Content "$env:MACHINE/status.json" (@{ answeredBy = 'hv1'; nodes = $nodes } | ConvertTo-Json)
    Assert-Failure { Invoke-Script 'Install-Drover' @{} $next } '*Nothing was changed*waiting for hv2.*'
    Assert-Equal (Read-Change) ''
    Assert-Failure { Invoke-Script 'Install-Drover' @{ Force = $true } $next } '*has not rejoined*'
    Assert-Equal ((Get-ServiceDefinition).Root, $machine.Services['drover-agent'].Status) "$next; Running"
}

Test-Case '-Workgroup makes the account, the certificate and the configuration, which later runs keep' {
    $machine.Computer.PartOfDomain = $false
    $machine.Accounts.Remove('HV1\drover')
    Set-Content "$data/agent.yaml" 'hypervisor:', '  type: hyperv', 'page:', '  passwordFile: page.password'
    Invoke-Script 'Install-Drover' @{ Workgroup = $true; WhatIf = $true }
    Assert-Equal (Read-Change) ''
    Assert-Equal (Invoke-Script 'Install-Drover' @{ Workgroup = $true; Start = $true }) ''
    $mapping = $machine.WSMan["WSMan:\localhost\ClientCertificate\$('E' * 40)"]
    Assert-Equal ($mapping.Subject, $mapping.Credential.UserName, $machine.Logon.StartName) 'drover@localhost; HV1\drover; HV1\drover'
    Assert-Equal $mapping.Credential.GetNetworkCredential().Password $machine.Logon.StartPassword
    Assert-Equal $machine.Registry.LocalAccountTokenFilterPolicy '1'
    Assert-Equal (Get-Content "$data/agent.yaml") ("hypervisor:;   address: 'hv1:5986';   authentication: 'certificate';   keyStore: '$data/client.pfx'; " +
        "  passwordFile: '$data/client.password';   type: hyperv; page:;   passwordFile: page.password")
    $before = Get-Setup
    $null = Read-Change
    Invoke-Script 'Install-Drover' @{} (Get-OtherPackage)
    Assert-Equal (@(Get-Setup) + (@(Read-Change) -match 'certificate|password')) $before
    Invoke-Script 'Install-Drover' @{ Workgroup = $true } (Get-OtherPackage)
    Assert-Like (Read-Change) 'set password*new certificate*new ClientCertificate*set logon; stop drover-agent; start drover-agent'
}

Test-Case 'a join waits for a new delegation, but not for one that is missing, or for another cause' {
    $dataFolder, $fullName, $own = $data, 'hv1', @('hv1')
    . "$package/windows/lib/Install.Node.ps1"
    function Invoke-Drover { if ($machine.Uptime -lt 600) { throw "The migration failed ($code)." } }
    $machine.OnSecond = {}
    foreach ($case in @('0x8009030E', $false), @('0x8007274C', $true)) {
        $code, $mayHaveDelegation = $case
        Assert-Failure { Wait-Verification } "*$code*"
    }
    Assert-Equal $machine.Uptime '0'
    $code = '0x8009030E'
    Assert-Like (Wait-Verification) 'Waiting up to 15 minutes*The agents have verified hv1.'
    Assert-Equal (@(Read-Change) + $machine.Uptime) 'purge tickets; 600'
}

Test-Case 'a workgroup host without a share is installed twice and uninstalled without a question' {
    $machine.Computer.PartOfDomain, $machine.IsUnattended = $false, $true
    1..2 | ForEach-Object { Install ($workgroup + @{ Start = $true }) }
    Assert-Equal $machine.Services['drover-agent'].Status 'Running'
    Uninstall @{ RemoveData = $true }
    Assert-NoTask
    Assert-Equal (Get-FirstAtShutdown) 'vmms'
}

Test-Case 'a host without VMs asks for the share, or says what is left out' {
    Remove-Item -LiteralPath "$data/agent.yaml"
    $machine.Answer, $machine.ShareAnswers = 'n', ('D:\vms', ' \\fs\vms\')
    Assert-Like (Invoke-Script 'Install-Drover' @{ Cluster = 'prod' }) '*D:\vms is not of the form*full control of \\fs\vms and*'
    . "$package/windows/lib/Install.Migration.ps1"
    foreach ($Force in $false, $true) {
        $machine.IsUnattended = $Force
        Assert-Like (Request-Share 3>&1) '*no rights*no test failover*-Share*'
    }
}

Test-Case 'the join commands pass the options for hosts on' {
    function Invoke-Drover { 'TOKEN' }
    function Get-DefaultAccount { 'CORP\drover$' }
    $dataFolder, $fullName, $OtherHosts, $WitnessHost, $shares = $data, 'hv1', @('hv2'), 'fs', @('\\fs\vms')
    $ServiceAccount, $Group, $WindowsUpdate = 'CORP\user', 'HyperVAdministrators', $true
    . "$package/windows/lib/Install.Node.ps1"
    Assert-Like (Write-JoinCommand 'hv2') "*-ServicePassword (Read-Host*) -Group HyperVAdministrators -WindowsUpdate -Share '\\fs\vms'"
    $localFolderWanted = 'D:\VMs'
    Assert-Like (Write-JoinCommand 'hv2') "*-WindowsUpdate -LocalFolder 'D:\VMs' *"
    Assert-Like (Write-JoinCommand 'fs')[0] "*-Join 'TOKEN' -OtherHosts hv1, hv2 -Witness"
}

Test-Case 'a new node with local VMs is offered a local folder, which is set only after a yes' {
    Remove-Item -LiteralPath "$data/agent.yaml"
    $machine.Vms = @{ Name = 'a (1)'; Path = 'D:\vms\a (1)' }, @{ Name = 'b'; Path = 'D:\vms' }, @{ Name = 'c'; Path = 'C:\c' }
    $machine.Answer = 'n'
    Assert-Like (Invoke-Script 'Install-Drover' @{ Cluster = 'prod' }) "*-LocalFolder 'D:\vms'*This will:*"
    $machine.CopiesLocalVms = 'y'
    Assert-Like (Invoke-Script 'Install-Drover' @{ Cluster = 'prod' }) '*This will:*copy VMs on local disks*into D:\vms here*'
    Assert-Equal ((Invoke-Script 'Install-Drover' @{ Cluster = 'prod'; WhatIf = $true }) -like '*let a drain copy*') ''
    $machine.Vms = @{ Name = 'shared' }, @{ Name = 'replica'; Path = 'D:\r'; ReplicationMode = 'Replica' }
    Assert-Equal (@(Invoke-Script 'Install-Drover' @{ Cluster = 'prod' }) -match 'drain (will not )?copy') ''
}

Test-Case 'the local folder goes into an existing configuration only on request' {
    $before = "node: hv1`r`nhypervisor: # ours`r`n`r`n# localFolder: X`r`n    type: hyperv`r`n"
    [System.IO.File]::WriteAllText("$data/agent.yaml", $before)
    $machine.Vms = @(@{ Name = 'a'; Path = 'D:\vms' })
    $machine.CopiesLocalVms = 'y'
    function Read-Setting { (Get-Content "$data/agent.yaml") -match '^ +localFolder' }
    $null = Install @{ Start = $true }
    Assert-Equal ([System.IO.File]::ReadAllText("$data/agent.yaml")) $before
    $null = Read-Change
    $null = Install @{ LocalFolder = 'D:\VMs\' }
    Assert-Like (Read-Change) '*; stop drover-agent; start drover-agent*'
    Assert-Equal (Read-Setting) "    localFolder: 'D:\VMs'"
    $null = Install @{ LocalFolder = 'D:\VMs' }
    Assert-Equal @((Read-Change) -like 'st*').Count '0'
    $null = Install @{ LocalFolder = 'C:\Bob''s $1' }
    Assert-Equal (Read-Setting) '    localFolder: ''C:\Bob''''s $1'''
    $null = Read-Change
    Assert-Failure { Install @{ LocalFolder = 'X:\VMs' } } '*no volume X:*'
    '\\fs\vms', 'VMs', 'D:\a\..\b' | ForEach-Object { Assert-Failure { Install @{ LocalFolder = $_ } } '*LocalFolder*pattern*' }
    [System.IO.File]::WriteAllText("$data/agent.yaml", 'hypervisor: {type: hyperv}')
    Assert-Failure { Install @{ LocalFolder = 'D:\VMs' } } "*yourself: localFolder: 'D:\VMs'*"
    Assert-Equal (Read-Change) ''
}

Test-Case 'on request, the agent may update and reboot its own host' {
    $null = Install @{ Start = $true }
    $null = Read-Change
    $null = Install @{ WindowsUpdate = $true }
    Assert-Like (Read-Change) '*; stop drover-agent; start drover-agent*'
    $null = Install @{ WindowsUpdate = $true }
    Assert-Equal @((Read-Change) -like 'st*').Count '0'
    $command = "powershell.exe, -NoProfile, -NonInteractive, -ExecutionPolicy, Bypass, -File, '$data/Update-DroverHost.ps1', -Here"
    Assert-Equal ((Get-Content "$data/agent.yaml") -ne '') "maintenance:;   update: [$command];   reboot: [$command, -Reboot]"
    Assert-Equal (Test-Path "$data/Update-DroverHost.ps1") 'True'
    Assert-Equal (Update-Host @{ Here = $true; Reboot = $true }) '0'
    Assert-Equal (Update-Host @{ Reboot = $true }) '0'
    Assert-Equal (Read-Change) 'reboot; restart hv2'
}

Test-Case 'a run that restarts the agent ends only when its node has rejoined' {
    $null = Install @{ Start = $true }
    Assert-Like (Install @{ WindowsUpdate = $true }) '*has rejoined the cluster*'
    Set-Content "$data/agent.yaml" ''
    Set-Content "$env:MACHINE/status.json" (@{ answeredBy = 'hv1'; nodes = @(@{ name = 'hv1'; state = 'Joining' }) } | ConvertTo-Json)
    Assert-Failure { Install @{ WindowsUpdate = $true } } '*has not rejoined*'
}

exit [int] ($failures -gt 0)
