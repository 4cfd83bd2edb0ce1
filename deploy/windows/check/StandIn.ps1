# A stand-in for Windows, so that the scripts run under PowerShell 7 on Linux. Each function has those documented
# parameters and sets that the scripts need, and shadows the cmdlet. State is in $machine; programs keep theirs in files.
# Where there are emulated Hyper-V hosts, the VMs are theirs, and every change here is one of theirs too.
#
# Only Invoke-CimMethod heeds -WhatIf, so a change that a script does not guard itself is seen.

. "$PSScriptRoot/StandIn.System.ps1"
. "$PSScriptRoot/StandIn.SelfTest.ps1"

class CimInstanceStandIn {
    [object] $CimSystemProperties
    [object[]] $CimInstanceProperties
}

class NTAccountStandIn {
    [string] $Name
    NTAccountStandIn([string] $name) { $this.Name = $name }
    [object] Translate([type] $target) {
        return @{ Value = $global:machine.Accounts[$this.Name] ?? $(throw 'The account is not mapped.') }
    }
}

class EventLogStandIn {
    static [bool] SourceExists([string] $source) { return $global:machine.EventSources.ContainsKey($source) }
    static [void] WriteEntry([string] $source, [string] $message, [string] $type, [int] $id) { Add-Change "event $id" }
    static [void] DeleteEventSource([string] $source) { $global:machine.EventSources.Remove($source) }
    static [void] CreateEventSource([string] $source, [string] $log) {
        $global:machine.EventSources.Add($source, $log)
        Add-Change "event source $source"
    }
}

class EnvironmentStandIn {
    static [bool] $Is64BitProcess
    static [void] SetEnvironmentVariable([string] $name, [string] $value, [System.EnvironmentVariableTarget] $target) {
        $global:machine.Variables[$name] = $value
    }
    static [string] GetEnvironmentVariable([string] $name, [System.EnvironmentVariableTarget] $target) { return $global:machine.Variables[$name] }
}

class DnsStandIn {
    static [string[]] GetHostAddresses([string] $name) { return $global:directory.Addresses[$name] ?? $(throw 'No such host is known.') }
}

# One object is the registry, its hive and the key of the machine's environment.
class RegistryStandIn {
    static [RegistryStandIn] $LocalMachine = [RegistryStandIn]::new()
    [RegistryStandIn] OpenSubKey([string] $name, [bool] $writable) { return $this }
    [string] GetValue([string] $name, [string] $default, [Microsoft.Win32.RegistryValueOptions] $options) {
        return $global:machine.Variables[$name] ?? $default
    }
    [void] SetValue([string] $name, [string] $value, [Microsoft.Win32.RegistryValueKind] $kind) { $global:machine.Variables[$name] = $value }
}

class WindowsIdentityStandIn {
    static [object] GetCurrent() { return @{ Name = 'CORP\alice'; AuthenticationType = 'Kerberos'; IsSystem = $false } }
}

class AdsiSearcherStandIn {
    [System.Collections.Specialized.StringCollection] $PropertiesToLoad = @()
    AdsiSearcherStandIn([string] $filter) {}
    [object] FindOne() { return @{ Properties = $global:machine.Directory ?? $(throw 'The domain cannot be reached.') } }
}

# These .NET types ask Windows and cannot be shadowed, so the copy of the scripts names the classes above.
$typeStandIns = @{
    'Microsoft.Management.Infrastructure.CimInstance' = 'CimInstanceStandIn'
    'ciminstance'                                     = 'CimInstanceStandIn'
    'System.Security.Principal.NTAccount'             = 'NTAccountStandIn'
    'System.Diagnostics.EventLog'                     = 'EventLogStandIn'
    'System.Security.Principal.WindowsIdentity'       = 'WindowsIdentityStandIn'
    'System.Environment'                              = 'EnvironmentStandIn'
    'Microsoft.Win32.Registry'                        = 'RegistryStandIn'
    'System.Net.Dns'                                  = 'DnsStandIn'
    'adsisearcher'                                    = 'AdsiSearcherStandIn'
}

function Add-Change([string] $What) {
    [System.IO.File]::AppendAllText("$env:STAND_IN/changes", "$What`n")
    Sync-Emulator
}

function Start-Sleep([int] $Seconds, [int] $Milliseconds) {
    for (; $Seconds -gt 0 -and $machine.OnSecond; $Seconds--) {
        $machine.Uptime++
        $null = & $machine.OnSecond
    }
}

function Read-Host([string] $Prompt) {
    if ($machine.IsUnattended) { throw "Nobody answers: $Prompt" }
    if ($Prompt -like 'Which share*') {
        $typed, $machine.ShareAnswers = $machine.ShareAnswers
        return $typed
    }
    if ($Prompt -like '*Let a drain copy*') { return $machine['CopiesLocalVms'] }
    $Prompt -like 'Run a test failover*' ? $machine.Rehearses : $machine.Answer
}

function Unblock-File { $null = $input; $machine.IsDownloaded = $false }

# Services

function Get-Service {
    [CmdletBinding()] param([string] $Name)
    if ($Name -eq 'drover-agent' -and -not [System.IO.File]::Exists("$env:MACHINE/service") -or -not $machine.Services[$Name]) {
        return Write-Error "There is no service $Name."
    }
    [pscustomobject] $machine.Services[$Name]
}

# Returns what "drover service install" was given.
function Get-ServiceDefinition {
    $folder, $config, $java, $role = [System.IO.File]::ReadAllLines("$env:MACHINE/service")
    $command = [System.IO.File]::ReadAllText("$env:MACHINE/service-command").Trim()
    @{ Root = $folder; Config = $config; JavaHome = $java; Role = $role; Command = $command; Wrapper = $command.Split('"')[1] }
}

function Set-Service {
    param([Parameter(Mandatory)] [string] $Name, [ValidateSet('Automatic', 'Manual', 'Disabled')] [string] $StartupType)
    $machine.Services[$Name].StartType = $StartupType
    Add-Change "set $Name"
}

function Start-Service([Parameter(Mandatory)] [string] $Name) {
    if ((Get-Service -Name $Name).Status -ne 'Running') {
        if ($Name -eq 'drover-agent') { Assert-ServiceLogon }
        if ($Name -eq 'drover-agent' -and -not (Test-Path (Get-ServiceDefinition).Wrapper)) { throw 'The system cannot find the file specified.' }
        if ($Name -eq 'drover-agent' -and (Get-ServiceDefinition).Root -eq $machine['BrokenPackage']) { return Add-Change "crash $Name" }
        $machine.Services[$Name].Status = 'Running'
        $machine.Services[$Name].ExitCode = 0
        Add-Change "start $Name"
        if ($Name -eq 'drover-agent' -and $env:EMULATED_HOSTS) { $null = & "$package/bin/prunsrv.exe" '//ES//drover-agent' }
    }
}

function Stop-Service([Parameter(Mandatory)] [string] $Name) {
    $machine.Services[$Name].Status = 'Stopped'
    Add-Change "stop $Name"
    if ($Name -eq 'drover-agent' -and $env:EMULATED_HOSTS) { $null = & "$package/bin/prunsrv.exe" '//SS//drover-agent' }
}

# Network and firewall

function Get-NetIPAddress([ValidateSet('IPv4', 'IPv6')] [string] $AddressFamily) { $machine.Addresses | ForEach-Object { [pscustomobject] $_ } }

function Get-NetRoute {
    [CmdletBinding()] param([string] $DestinationPrefix)
    $machine.Addresses | Where-Object { $_['HasGateway'] } | ForEach-Object { [pscustomobject] $_ }
}

function Get-NetFirewallRule {
    [CmdletBinding()] param([string] $Name)
    $machine.Rules[$Name] ?? (Write-Error "There is no rule $Name.")
}

function Get-NetFirewallPortFilter([Parameter(Mandatory)] $AssociatedNetFirewallRule) { @{ LocalPort = $AssociatedNetFirewallRule.LocalPort } }

function Get-NetFirewallAddressFilter([Parameter(Mandatory)] $AssociatedNetFirewallRule) { @{ RemoteAddress = $AssociatedNetFirewallRule.RemoteAddress } }

function New-NetFirewallRule {
    param([Parameter(Mandatory)] [string] $DisplayName, [string] $Name, [string] $Group, [string] $Protocol,
        [ValidateSet('True', 'False')] [string] $Enabled, [ValidateSet('Inbound', 'Outbound')] [string] $Direction,
        [ValidateSet('Allow', 'Block')] [string] $Action, [string[]] $LocalPort, [string[]] $RemoteAddress,
        [ValidateSet('Any', 'Domain', 'Private', 'Public')] [string] $Profile)
    $machine.Rules.Add($Name, [hashtable] $PSBoundParameters)
    Add-Change "new rule $Name"
    $machine.Rules[$Name]
}

# This is the set ByName. -DisplayName and -Group belong to other sets, where they select rules.
function Set-NetFirewallRule {
    param([Parameter(Mandatory)] [string] $Name, [string] $Protocol,
        [ValidateSet('True', 'False')] [string] $Enabled, [ValidateSet('Inbound', 'Outbound')] [string] $Direction,
        [ValidateSet('Allow', 'Block')] [string] $Action, [string[]] $LocalPort, [string[]] $RemoteAddress,
        [ValidateSet('Any', 'Domain', 'Private', 'Public')] [string] $Profile)
    $PSBoundParameters.GetEnumerator() | ForEach-Object { $machine.Rules[$Name][$_.Key] = $_.Value }
    Add-Change "set rule $Name"
}

function Remove-NetFirewallRule([Parameter(Mandatory)] [string] $Name) {
    $null = Get-NetFirewallRule -Name $Name
    $machine.Rules.Remove($Name)
    Add-Change "remove rule $Name"
}

# Accounts and rights

function Add-LocalGroupMember([Parameter(Mandatory)] [string] $SID, [Parameter(Mandatory)] [string[]] $Member) {
    if ("$SID $Member" -in $machine.Members) {
        return Write-Error 'The account is a member already.' -ErrorId 'MemberExists'
    }
    $machine.Members += "$SID $Member"
    Add-Change 'add member'
}

function Remove-LocalGroupMember([Parameter(Mandatory)] [string] $SID, [Parameter(Mandatory)] [string] $Member) {
    $Member = $machine.Accounts[$Member] ?? $Member
    if ("$SID $Member" -notin $machine.Members) {
        return Write-Error 'The account is no member.' -ErrorId 'MemberNotFound'
    }
    $machine.Members = @($machine.Members -ne "$SID $Member")
    Add-Change 'remove member'
}

function Get-LocalGroupMember([Parameter(Mandatory)] [string] $SID) { @($machine.Members) -like "$SID *" | ForEach-Object { @{ SID = $_.Split(' ')[1] } } }

function Get-Acl([Parameter(Mandatory)] [string] $LiteralPath) {
    $null = Resolve-Path -LiteralPath $LiteralPath
    [pscustomobject] @{ Sddl = ''; AreAccessRulesProtected = $machine.Acls[$LiteralPath] -like '*D:P*' } | Add-Member -PassThru -MemberType ScriptMethod -Name SetSecurityDescriptorSddlForm -Value {
        param([string] $sddl, [System.Security.AccessControl.AccessControlSections] $sections)
        $this.Sddl = "${sections}: $sddl"
    } | Add-Member -PassThru -MemberType ScriptMethod -Name GetAccessRules -Value {
        # As in Program Files, administrators have full control, and users may read and run.
        $rights = @{ 'S-1-5-32-544' = 0x1F01FF; 'S-1-5-32-545' = 0x1200A9 } + ($global:machine['FolderRights'] ?? @{})
        $rights.Keys | ForEach-Object { @{ IdentityReference = $_; FileSystemRights = $rights[$_]; AccessControlType = 'Allow' } }
    }
}

function Set-Acl([Parameter(Mandatory)] [string] $LiteralPath, [Parameter(Mandatory)] $AclObject) {
    $machine.Acls[$LiteralPath] = $AclObject.Sddl
    Add-Change 'set access'
}

# The file server, which has the share vms. Its state is in $directory.

function Invoke-Command([Parameter(Mandatory)] [string] $ComputerName, [Parameter(Mandatory)] [scriptblock] $ScriptBlock, [object[]] $ArgumentList) {
    # The name of a cluster leads to its first node.
    $members = $global:directory.FileServerNodes
    $fs = $ComputerName -eq 'fs' ? $global:directory.FileServer : $members[$ComputerName -replace '\.corp\.example$']
    if (-not $fs) { throw "WinRM cannot connect to $ComputerName." }
    function Get-Service([Parameter(Mandatory)] [ValidateSet('ClusSvc')] [string] $Name) { @{ Status = $members.Count ? 'Running' : 'Stopped' } }
    function Get-CimInstance([Parameter(Mandatory)] [ValidateSet('Win32_ComputerSystem', 'MSCluster_Node')] [string] $ClassName, [string] $Namespace) {
        $Namespace ? ($members.Keys | Sort-Object | ForEach-Object { @{ Name = $_ } }) : $fs + @{ Domain = 'corp.example' }
    }
    function Get-LocalGroupMember([Parameter(Mandatory)] [string] $SID) {
        if ('deleted' -in $fs.Administrators) { throw 'Failed to compare two elements in the array.' }
        $fs.Administrators | ForEach-Object { @{ SID = $_ } }
    }
    function Add-LocalGroupMember([Parameter(Mandatory)] [string] $SID, [string] $Member) {
        if ($Member -in $fs.Administrators) { return Write-Error 'It is a member.' -ErrorId 'MemberExists' }
        $fs.Administrators += $Member
    }
    function Remove-LocalGroupMember([Parameter(Mandatory)] [string] $SID, [string] $Member) {
        if ($Member -notin $fs.Administrators) { return Write-Error 'It is no member.' -ErrorId 'MemberNotFound' }
        $fs.Administrators = @($fs.Administrators -ne $Member)
    }
    & $ScriptBlock @ArgumentList
    Sync-Emulator
}

function Get-SmbShare {
    [CmdletBinding()] param([string] $Name)
    if ($machine["Share $Name"]) { return [pscustomobject] @{ Path = $machine["Share $Name"] } }
    $Name -eq 'vms' ? [pscustomobject] @{ ScopeName = '*'; Path = 'D:\vms' } : (Write-Error "There is no share $Name.")
}

function Grant-SmbShareAccess {
    [CmdletBinding()] param([Parameter(Mandatory)] [string] $Name, [string] $ScopeName, [string[]] $AccountName,
        [ValidateSet('Full', 'Change', 'Read')] [string] $AccessRight, [switch] $Force)
    if (-not $Force) { throw 'It asks.' }
    $AccountName | ForEach-Object { $global:directory.ShareAccess[$_] = $AccessRight }
}

# The drives Cert:, WSMan: and HKLM:. Other paths go to the real cmdlets.

function Assert-WinRm {
    if ($machine.Services.WinRM.Status -ne 'Running') { throw 'The WSMan drive asks whether to start WinRM.' }
}

function Test-Path([Parameter(Mandatory)] [string] $LiteralPath, [string] $PathType) {
    if ($LiteralPath -like 'Cert:*') { return $machine.Certificates.ContainsKey($LiteralPath) }
    if ($LiteralPath -like 'HKLM:*') { return $machine.Registry.ContainsKey($LiteralPath) }
    if ($LiteralPath -like '?:\') { return $LiteralPath -in 'C:\', 'D:\' }
    Microsoft.PowerShell.Management\Test-Path @PSBoundParameters
}

function Get-Item {
    [CmdletBinding()] param([string] $Path, [string] $LiteralPath)
    if ($LiteralPath -like 'Cert:*') { return [pscustomobject] $machine.Certificates[$LiteralPath] }
    if ($Path -like '*\Auth\*') { return [pscustomobject] @{ Value = "$([bool] $machine.WSMan[$Path])".ToLower() } }
    $null = $Path -match '^(.*)\\(\w+)$'
    [pscustomobject] @{ Value = $machine.WSMan[$Matches[1]][$Matches[2]] }
}

function Get-Certificate([string] $Path) {
    $hash = $Path.Split('\')[-1]
    [pscustomobject] ($machine.Certificates[$Path] + @{ Thumbprint = $hash; Subject = $certificateSubjects[$hash] }) | Add-Member -PassThru ScriptMethod Verify {
        $machine.Certificates.ContainsKey("Cert:\LocalMachine\Root\$($this.Issuer)")
    }
}

$certificateSubjects = @{}

function New-SelfSignedCertificate {
    param([string[]] $DnsName, [Parameter(Mandatory)] [string] $CertStoreLocation, [datetime] $NotAfter, [string] $Subject,
        [string] $Type, [string[]] $TextExtension, [string] $KeyAlgorithm, [int] $KeyLength, [string[]] $KeyUsage)
    $new = ($Subject ? 'E' : 'D') * 40
    $certificateSubjects[$new] = $Subject
    $machine.Certificates["$CertStoreLocation\$new"] = (@{
            DnsNameList = @($DnsName | ForEach-Object { @{ Unicode = $_ } }); EnhancedKeyUsageList = @(); HasPrivateKey = $true
            NotAfter = $NotAfter; Issuer = $new; RawData = [System.Text.Encoding]::ASCII.GetBytes($new)
        })
    Add-Change 'new certificate'
    Get-Certificate "$CertStoreLocation\$new"
}

function Import-Certificate([Parameter(Mandatory)] [string] $FilePath, [Parameter(Mandatory)] [string] $CertStoreLocation) {
    $machine.Certificates["$CertStoreLocation\$([System.IO.File]::ReadAllText($FilePath))"] = @{}
    Add-Change 'trust certificate'
}

function Get-ChildItem {
    [CmdletBinding()] param([string] $Path, [string] $LiteralPath, [string] $Filter, [switch] $Recurse)
    if ($Path -like 'Cert:*') { return @($machine.Certificates.Keys) -like "$Path\*" | ForEach-Object { Get-Certificate $_ } }
    if ($Path -notlike 'WSMan:*') { return Microsoft.PowerShell.Management\Get-ChildItem @PSBoundParameters }
    Assert-WinRm
    foreach ($key in @($machine.WSMan.Keys) -like "$Path\*") {
        $item = $machine.WSMan[$key]
        $keys = 'Transport', 'Address', 'Issuer', 'Subject', 'URI' | Where-Object { $item[$_] } | ForEach-Object { "$_=$($item[$_])" }
        [pscustomobject] @{ Name = $key.Split('\')[-1]; Keys = $keys }
    }
}

function New-Item {
    [CmdletBinding(DefaultParameterSetName = 'Key')]
    param([Parameter(Mandatory)] [string] $Path, [switch] $Force,
        [Parameter(Mandatory, ParameterSetName = 'File')] [string] $ItemType,
        [Parameter(Mandatory, ParameterSetName = 'Listener')] [ValidateSet('HTTP', 'HTTPS')] [string] $Transport,
        [Parameter(Mandatory, ParameterSetName = 'Listener')] [string] $Address,
        [Parameter(ParameterSetName = 'Listener')] [string] $HostName,
        [Parameter(ParameterSetName = 'Listener')] [string] $CertificateThumbprint,
        [Parameter(Mandatory, ParameterSetName = 'ClientCertificate')] [string] $Issuer,
        [Parameter(Mandatory, ParameterSetName = 'ClientCertificate')] [string] $Subject,
        [Parameter(Mandatory, ParameterSetName = 'ClientCertificate')] [string] $URI,
        [Parameter(Mandatory, ParameterSetName = 'ClientCertificate')] [pscredential] $Credential)
    if ($Path -like 'HKLM:*') {
        $machine.Registry.Add($Path, @{})
        return Add-Change "new key $($Path.Split('\')[-1])"
    }
    if ($ItemType) { return Microsoft.PowerShell.Management\New-Item @PSBoundParameters }
    Assert-WinRm
    if ($Path -ne "WSMan:\localhost\$($PSCmdlet.ParameterSetName)" -or -not $Force) { throw "$Path refuses or asks." }
    # Like WinRM, this refuses a second item with the same keys.
    $machine.WSMan.Add("$Path\$Transport$Address$Issuer", [hashtable] $PSBoundParameters)
    Add-Change "new $($PSCmdlet.ParameterSetName)"
}

function Set-Item([Parameter(Mandatory)] [string] $Path, $Value) {
    Assert-WinRm
    $machine.WSMan[$Path] = $Value
    Add-Change "set $Path"
}

function Remove-Item {
    [CmdletBinding()] param([string] $Path, [string] $LiteralPath, [switch] $Recurse, [switch] $Force, [switch] $DeleteKey)
    if ($Path -like 'Cert:*') { return $machine.Certificates.Remove($Path) }
    if ($Path -like 'HKLM:*') { return $machine.Registry.Remove($Path) }
    if ($Path -notlike 'WSMan:*') { return Microsoft.PowerShell.Management\Remove-Item @PSBoundParameters }
    if (-not $Recurse -or -not $machine.WSMan[$Path]) { throw "$Path is missing, or asks about its children." }
    $machine.WSMan.Remove($Path)
    Add-Change "remove $Path"
}

function Get-ItemProperty {
    [CmdletBinding()] param([string] $Path, [string] $Name)
    if ($Path -like '*\Procrun 2.0\drover-agent\Parameters\*') {
        $service = Get-ServiceDefinition
        return [pscustomobject] @{ Params = $service.Role, '--config', $service.Config; JavaHome = $service.JavaHome }
    }
    $machine.Registry.ContainsKey($Name) ? [pscustomobject] $machine.Registry : (Write-Error "There is no value $Name.")
}

function New-ItemProperty([Parameter(Mandatory)] [string] $Path, [Parameter(Mandatory)] [string] $Name, [Microsoft.Win32.RegistryValueKind] $PropertyType = 'String', $Value, [switch] $Force) {
    if ($machine.Registry.ContainsKey($Name) -and -not $Force) { throw "The value $Name exists." }
    $machine.Registry[$Name] = $PropertyType -eq 'String' ? "$Value" : $Value
    Add-Change "set $Name"
}

function Remove-ItemProperty([Parameter(Mandatory)] [string] $Path, [Parameter(Mandatory)] [string] $Name) {
    $null = Get-ItemProperty -Path $Path -Name $Name
    $machine.Registry.Remove($Name)
    Add-Change "remove $Name"
}

# Active Directory. Its state is in $directory.

function Get-ADComputer([Parameter(Mandatory)] [string] $Identity, [string] $Server, [string[]] $Properties) {
    $global:directory.Computers[$Identity] ?? $(throw "Cannot find an object with identity '$Identity'.")
}

function Set-ADComputer([Parameter(Mandatory)] $Identity, [string] $Server, [hashtable] $Add) {
    $Add.Keys | ForEach-Object { $Identity[$_] += $Add[$_] }
    Add-Change "delegate $($Identity.DistinguishedName)"
}

function Set-ADAccountControl([Parameter(Mandatory)] $Identity, [string] $Server, [bool] $TrustedToAuthForDelegation) {
    $Identity.TrustedToAuthForDelegation = $TrustedToAuthForDelegation
}

function Get-ADDomainController([Parameter(Mandatory)] [string] $Filter) { $global:directory.Controllers }

# Its reference gives one list, also of no keys.
function Get-KdsRootKey { , [System.Collections.Generic.List[object]] $global:directory.RootKeys }

function Add-KdsRootKey([datetime] $EffectiveTime = (Get-Date), [switch] $EffectiveImmediately) {
    $global:directory.RootKeys += @{ EffectiveTime = $EffectiveTime }
    Add-Change 'root key'
}

function Get-ADServiceAccount([Parameter(Mandatory)] [string] $Filter, [string[]] $Properties) { $global:directory.Accounts[$Filter.Split("'")[1]] }

function New-ADServiceAccount([Parameter(Mandatory)] [string] $Name, [Parameter(Mandatory)] [string] $DNSHostName, [string[]] $PrincipalsAllowedToRetrieveManagedPassword) {
    if (-not ($global:directory.RootKeys | Where-Object { $_.EffectiveTime -le (Get-Date).AddHours(-10) })) { throw 'Key does not exist.' }
    $global:directory.Accounts.Add($Name, [hashtable] $PSBoundParameters)
    Add-Change "new account $Name"
}

function Set-ADServiceAccount([Parameter(Mandatory)] [string] $Identity, [string[]] $PrincipalsAllowedToRetrieveManagedPassword) {
    $global:directory.Accounts[$Identity].PrincipalsAllowedToRetrieveManagedPassword = $PrincipalsAllowedToRetrieveManagedPassword
    Add-Change "set account $Identity"
}

# Hyper-V

function Get-VMHost { [CmdletBinding()] param() [pscustomobject] $machine.VMHost }

function Enable-VMMigration {
    [CmdletBinding()] param()
    if (-not $machine.Computer.PartOfDomain) { throw 'The host is not in a domain.' }
    $machine.VMHost.VirtualMachineMigrationEnabled = $true
    Add-Change 'enable migration'
}

function Set-VMHost {
    [CmdletBinding()] param([ValidateSet('CredSSP', 'Kerberos')] [string] $VirtualMachineMigrationAuthenticationType,
        [ValidateSet('TCPIP', 'Compression', 'SMB')] [string] $VirtualMachineMigrationPerformanceOption,
        [uint32] $MaximumVirtualMachineMigrations)
    $PSBoundParameters.GetEnumerator() | ForEach-Object { $machine.VMHost[$_.Key] = $_.Value }
    Add-Change "set host $($PSBoundParameters.Values)"
}

function Get-VMMigrationNetwork { [CmdletBinding()] param([string[]] $Subnet) $machine.Networks | ForEach-Object { [pscustomobject] @{ Subnet = $_ } } }

function Add-VMMigrationNetwork([Parameter(Mandatory)] [string] $Subnet) {
    $machine.Networks += $Subnet
    Add-Change "add $Subnet"
}

function Remove-VMMigrationNetwork([Parameter(Mandatory)] [string] $Subnet) {
    $machine.Networks = @($machine.Networks -ne $Subnet)
    Add-Change "remove $Subnet"
}

function Get-VM {
    [CmdletBinding()] param($Id, [string] $ComputerName)
    if ($ComputerName) { return ($machine.Vms | Where-Object Id -eq $Id)['Replica'] ?? (Write-Error "$ComputerName does not answer.") }
    if ($Id) { return $Id -eq $machine.VmId ? 'the VM' : (Write-Error "There is no VM $Id.") }
    $env:EMULATED_HOSTS ? (Get-EmulatedVm $env:COMPUTERNAME) : $machine.Vms | ForEach-Object {
        $vm = [pscustomobject] $_
        $defaults = @{ IsClustered = $false; ReplicationMode = 'None'; Path = '\\fs\vms' }
        $defaults.Keys | Where-Object { -not $vm.PSObject.Properties[$_] } | ForEach-Object { $vm | Add-Member $_ $defaults[$_] }
        $vm
    }
}

function Get-VMReplication([Parameter(Mandatory)] $VM) { @{ ReplicaServer = 'hv2.corp.example' } }

function Set-VM {
    [CmdletBinding(SupportsShouldProcess)] param([Parameter(Mandatory)] $VM, [string] $Notes)
    Set-VmSetting @{ id = $VM.Id; notes = $Notes }
}

function Set-VmSetting([hashtable] $Values) {
    if ($env:EMULATED_HOSTS) { Send-Control 'vm/settings' ($Values + @{ host = $env:COMPUTERNAME }) }
    Add-Change "set VM $($Values.Keys | Sort-Object | ForEach-Object { "$_=$($Values[$_])" })"
}

function Move-VM([Parameter(Mandatory)] [string] $Name, [Parameter(Mandatory)] [string] $DestinationHost, [switch] $AsJob) {
    Add-Change 'move VM'
    [pscustomobject] @{ State = 'Completed' }
}

function Compare-VM([Parameter(Mandatory)] [string] $Name, [Parameter(Mandatory)] [string] $DestinationHost) {
    [pscustomobject] @{ OperationType = 'MoveVirtualMachine'; Incompatibilities = $null }
}

function Get-WindowsFeature([string[]] $Name) { $Name | ForEach-Object { [pscustomobject] @{ Name = $_; InstallState = 'Installed' } } }

# CIM and WS-Management

function New-Instance([string] $Class, [hashtable] $Values) {
    $properties = $Values.Keys | ForEach-Object { @{ Name = $_; CimType = 'String'; Value = $Values[$_] } }
    [CimInstanceStandIn] @{ CimSystemProperties = @{ ClassName = $Class }; CimInstanceProperties = $properties } |
        Add-Member -PassThru -NotePropertyMembers $Values
}

# The provider comes with the feature, and needs the service. There is no FailoverClusters module.
function Get-ClusterInstance([string] $Namespace, [string] $Class) {
    if ($Namespace -ne 'root\MSCluster' -or -not $machine.Services['ClusSvc']) { throw 'Invalid namespace' }
    if ($machine.Services.ClusSvc['Status'] -ne 'Running') { throw 'There are no more endpoints available from the endpoint mapper. ' }
    @{ MSCluster_Cluster = $machine.Registry.ClusterName; MSCluster_Node = $machine.WindowsNodes }[$Class] | ForEach-Object { @{ Name = $_; S2DEnabled = $machine.S2DEnabled } }
}

function Get-CimInstance {
    param([Parameter(Mandatory, ParameterSetName = 'Class')] [string] $ClassName,
        [Parameter(ParameterSetName = 'Class')] [string] $Filter,
        [Parameter(Mandatory, ParameterSetName = 'Query')] [string] $Query,
        [Parameter(Mandatory, ParameterSetName = 'Instance')] [CimInstanceStandIn] $InputObject,
        [Parameter(ParameterSetName = 'Class')] [Parameter(ParameterSetName = 'Query')] [string] $Namespace,
        [string] $ComputerName, $CimSession, [uint32] $OperationTimeoutSec)
    $class = $InputObject ? $InputObject.CimSystemProperties.ClassName : $Query -match 'FROM (\w+)' ? $Matches[1] : $ClassName
    $instances = switch ($class) {
        'Win32_OperatingSystem' { @{ Version = $machine.Version; BuildNumber = $machine.Version.Split('.')[2]; OperatingSystemSKU = $machine.Sku } }
        'Win32_ComputerSystem' { $machine.Computer }
        'Win32_Service' {
            Get-Service -Name $Filter.Split("'")[1] -ErrorAction SilentlyContinue |
                ForEach-Object {
                    @{
                        State = $_.Status; ExitCode = $_.ExitCode; PathName = (Get-ServiceDefinition).Command
                        # Procrun creates a service with that account.
                        StartName = $machine.Logon ? $machine.Logon.StartName -replace "^$env:COMPUTERNAME\\", '.\' -replace '^NT AUTHORITY\\SYSTEM$', 'LocalSystem' : 'NT Authority\LocalService'
                    }
                }
        }
        "Msvm_$($machine.IsPlanned ? 'Planned' : '')ComputerSystem" { @{ Name = $machine.VmId; EnabledState = 2; Owner = 'CORP\bob'; Notes = @('marker'); Novel = 'marker' } }
        'Msvm_MigrationJob' { 'another VM', $machine.VmId | ForEach-Object { @{ VirtualSystemName = $_; PercentComplete = 50 } } }
        'Msvm_ConcreteJob' { $machine.IsBusy = $false; @{ JobState = 7; PercentComplete = 100 } }
        { $_ -like 'MSCluster_*' } { Get-ClusterInstance $Namespace $_ }
        'Msvm_NoSuchClass' { throw 'The class is not valid.' }
        { $_ -like 'Msvm_*Service' } { @{ MigrationServiceListenerIPAddressList = @('10.20.0.2') } }
    }
    $instances | Where-Object { $_ } | ForEach-Object { New-Instance $class $_ }
}

function Invoke-CimMethod {
    [CmdletBinding(SupportsShouldProcess, DefaultParameterSetName = 'Computer')]
    param([Parameter(Mandatory)] [CimInstanceStandIn] $InputObject, [Parameter(Mandatory)] [string] $MethodName,
        [System.Collections.IDictionary] $Arguments, [Parameter(ParameterSetName = 'Computer')] [string] $ComputerName,
        [Parameter(Mandatory, ParameterSetName = 'Session')] $CimSession)
    if ($WhatIfPreference) { return }
    if ($MethodName -eq $env:FAILING) { throw "$MethodName fails." }
    $answer = @{ ReturnValue = 0; SummaryInformation = @(); CompatibilityInfo = [byte[]] (1, 2) }
    switch ("$($InputObject.CimSystemProperties.ClassName).$MethodName") {
        'Win32_Service.Change' {
            $answer.ReturnValue = $machine.ChangeResult
            if ($machine.ChangeResult -ne 0) { break }
            if ($Arguments['PathName']) { [System.IO.File]::WriteAllText("$env:MACHINE/service-command", $Arguments.PathName) }
            if ($Arguments['StartName']) {
                $machine.Logon = $Arguments
                Add-Change 'set logon'
            }
        }
        'Msvm_MigrationJob.RequestStateChange' { Add-Change "cancel $($InputObject.VirtualSystemName)" }
        'Msvm_ComputerSystem.RequestStateChange' {
            Add-Change ($machine.IsBusy ? 'lost request' : "state $($Arguments.RequestedState)")
            $machine.IsBusy = $true
            $answer = @{ ReturnValue = 4096; Job = New-Instance 'Msvm_ConcreteJob' @{ InstanceID = 'job' } }
        }
        { $MethodName -eq 'ModifySystemSettings' -and $Arguments.SystemSettings -match 'Automatic' } {
            $names = @{ InstanceID = 'id'; AutomaticStartupAction = 'start'; AutomaticRecoveryAction = 'recovery' }
            $values = @{}
            ([xml] $Arguments.SystemSettings).INSTANCE.PROPERTY | ForEach-Object { $values[$names[$_.NAME]] = $_.VALUE -replace '^Microsoft:' }
            Set-VmSetting $values
            break
        }
        { $MethodName -match '^(Import|Realize)' } { $machine.IsPlanned = $MethodName -like 'Import*' }
        { $MethodName -notmatch '^(Get|Check|Change|Request)' } { Add-Change $MethodName }
    }
    [pscustomobject] $answer
}

function New-CimSessionOption {
    param([Parameter(ParameterSetName = 'WSMan')] [switch] $UseSsl,
        [Parameter(Mandatory, ParameterSetName = 'Protocol')] [ValidateSet('Dcom', 'Default', 'Wsman')] [string] $Protocol)
    'options'
}

function New-CimSession { [CmdletBinding()] param($ComputerName, $Authentication, [uint32] $Port, $SessionOption) 'session' }

function Remove-CimSession([Parameter(Mandatory)] $CimSession) {}

function Test-WSMan {
    [CmdletBinding()] param([string] $ComputerName, [string] $Authentication, [int] $Port, [switch] $UseSSL)
    ([xml] '<IdentifyResponse/>').DocumentElement
}

function Get-WSManInstance {
    [CmdletBinding(DefaultParameterSetName = 'Get')]
    param([Parameter(Mandatory)] [uri] $ResourceURI, [uri] $Dialect, [string] $ComputerName, [string] $Authentication,
        [int] $Port, [switch] $UseSSL, [Parameter(ParameterSetName = 'Get')] [hashtable] $SelectorSet,
        [Parameter(Mandatory, ParameterSetName = 'Enumerate')] [switch] $Enumerate,
        [Parameter(ParameterSetName = 'Enumerate')] [string] $Filter,
        [Parameter(ParameterSetName = 'Enumerate')] [ValidateSet('object', 'epr', 'objectandepr')] [string] $ReturnType)
    ([xml] ('<p:System xmlns:p="urn:p" Machine="marker"><p:Name>HV1</p:Name><p:Owner>CORP\bob</p:Owner><p:Notes>marker</p:Notes>' +
        '<p:Path>D:\marker.vhdx</p:Path><p:ProcessID>4242</p:ProcessID><p:Errors>&lt;INSTANCE>&lt;PROPERTY NAME="Message">' +
        '&lt;VALUE>marker (0x80070005)&lt;/VALUE>&lt;/PROPERTY>&lt;/INSTANCE></p:Errors></p:System>')).DocumentElement
}
