# Part of StandIn.ps1: the commands that only the self-test and -Workgroup use.

function Get-LocalUser([Parameter(Mandatory)] [string] $Name) {
    $sid = $machine.Accounts["$env:COMPUTERNAME\$Name"]
    $sid ? @{ SID = $sid } : (Write-Error "There is no user $Name.")
}

function New-LocalUser([Parameter(Mandatory)] [ValidateLength(1, 20)] [string] $Name, [securestring] $Password, [datetime] $AccountExpires, [switch] $PasswordNeverExpires) {
    $machine.Accounts.Add("$env:COMPUTERNAME\$Name", 'S-1-5-21-7-8-9-2')
    Get-LocalUser $Name
}

function Set-LocalUser([Parameter(Mandatory)] [string] $Name, [Parameter(Mandatory)] [securestring] $Password) {
    $null = Get-LocalUser $Name
    Add-Change 'set password'
}

function Remove-LocalUser([Parameter(Mandatory)] [string] $Name) {
    if ($machine['KeepsUsers']) { throw 'Access is denied.' }
    $machine.Members = @($machine.Members -notlike "* $((Get-LocalUser $Name).SID)")
    $machine.Accounts.Remove("$env:COMPUTERNAME\$Name")
    Add-Change 'remove user'
}

function Export-PfxCertificate([Parameter(Mandatory)] $Cert, [Parameter(Mandatory)] [string] $FilePath, [securestring] $Password) {
    # This exception is how Ctrl+C ends a script.
    if ($machine['PressesCtrlC']) { throw [System.Management.Automation.PipelineStoppedException]::new() }
    Set-Content $FilePath $Cert.Thumbprint
}

function Get-HgsGuardian([Parameter(Mandatory)] [string] $Name) { $machine["Guardian $Name"] ?? (Write-Error "There is no guardian $Name.") }

function New-HgsGuardian([Parameter(Mandatory)] [string] $Name, [switch] $GenerateCertificates) {
    $machine.Add("Guardian $Name", $Name)
    $certificateSubjects['F' * 40] = "CN=Shielded VM Signing Certificate ($Name) ($env:COMPUTERNAME)"
    $machine.Certificates["Cert:\LocalMachine\Shielded VM Local Certificates\$('F' * 40)"] = @{}
}

# Its certificates stay.
function Remove-HgsGuardian([Parameter(Mandatory)] [string] $Name) { $machine.Remove("Guardian $Name") }

function New-SmbShare([Parameter(Mandatory)] [string] $Name, [Parameter(Mandatory)] [string] $Path, [string[]] $FullAccess, [switch] $Temporary) {
    $machine.Add("Share $Name", (Resolve-Path -LiteralPath $Path).Path)
}

function Remove-SmbShare([Parameter(Mandatory)] [string] $Name, [Parameter(Mandatory)] [switch] $Force) { $machine.Remove("Share $Name") }

function New-WSManInstance([Parameter(Mandatory)] [ValidateSet('winrm/config/Listener')] [string] $ResourceURI, [hashtable] $SelectorSet, [hashtable] $ValueSet) {
    Assert-WinRm
    $machine.WSMan.Add("WSMan:\localhost\Listener\$($SelectorSet.Transport)$($SelectorSet.Address)", $SelectorSet + $ValueSet)
}

function Get-CimClass([Parameter(Mandatory)] [string] $ClassName, [string] $Namespace) { Write-Error "There is no class $ClassName." }

function New-HgsKeyProtector([Parameter(Mandatory)] $Owner, [Parameter(Mandatory)] [switch] $AllowUntrustedRoot) { @{ RawData = $Owner } }

# An emulated host does not get this VM.
function New-VM([Parameter(Mandatory)] [string] $Name, [int] $Generation, [long] $MemoryStartupBytes, [switch] $NoVHD, [string] $Path) {
    $vm = [pscustomobject] @{ Name = $Name; State = 'Off'; Path = "$Path\$Name"; Guardian = '' }
    if (-not $env:EMULATED_HOSTS) { $machine.Vms += $vm }
    $vm
}

function Set-VMKeyProtector([Parameter(Mandatory)] $VM, $KeyProtector) { $VM.Guardian = $KeyProtector }

function Enable-VMTPM([Parameter(Mandatory)] $VM) { if (-not $VM.Guardian) { throw 'The VM has no key protector.' } }

function Start-VM([Parameter(Mandatory)] $VM) {
    if ($machine['NeedsGuardian'] -and -not $machine["Guardian $($VM.Guardian)"]) { throw 'The key protector could not be unwrapped.' }
    $VM.State = 'Running'
}

function Stop-VM([Parameter(Mandatory)] $VM, [switch] $TurnOff, [switch] $Force) { $VM.State = 'Off' }

function Remove-VM([Parameter(Mandatory)] $VM, [switch] $Force) {
    if ($VM.State -eq 'Running') { throw 'The VM is running.' }
    $machine.Vms = @($machine.Vms | Where-Object Name -ne $VM.Name)
}
