<#
.SYNOPSIS
Prepares this Hyper-V host for Drover and installs the agent as a service.

.DESCRIPTION
Safe to run again: anything already set up stays that way. In order, the script:

 1  checks the system, the Hyper-V role, the account, the certificate, Java and the configuration
 2  sets WinRM to start automatically, and creates an HTTPS listener with the certificate
 3  lets the account log on as a service and adds it to the local group given by -Group
 4  opens the firewall for Drover, WinRM over HTTPS and live migration
 5  enables live migrations with Kerberos
 6  restricts ProgramData\Drover to SYSTEM, Administrators and the account
 7  installs or updates the drover-agent service
 8  reports any Active Directory delegation missing for migrations to -OtherHosts

The service starts only with -Start. -WhatIf changes nothing.

A workgroup host needs -ClientCertificateIssuer and -ClientCertificateSubject. WinRM then maps the agent's client
certificate to its account, a local user with -ServicePassword. Workgroups have no Kerberos, so steps 5 and 8 are
skipped; on Windows Server 2025, "drover host setup" enables live migration there.

.PARAMETER ServiceAccount
The account the agent runs as: a group managed service account (CORP\drover$), or a domain user with -ServicePassword.
In a workgroup, use a local user (HV1\drover) and its password.

.PARAMETER ConfigPath
The agent's configuration file, which must exist. See conf\agent.example.yaml.

.PARAMETER CertificateThumbprint
Thumbprint of a server authentication certificate in LocalMachine\My. It needs a private key and must be issued for this
host's fully qualified name.

.PARAMETER ServicePassword
Password of a user account. A group managed service account has none.

.PARAMETER ClientCertificateIssuer
Workgroups only: thumbprint of the certificate that signed the agent's client certificate. It must be in
LocalMachine\Root or LocalMachine\CA.

.PARAMETER ClientCertificateSubject
Workgroups only: the user principal name in the agent's client certificate (subject alternative name), such as
drover@localhost.

.PARAMETER Group
The local group to add the account to. By default WinRM admits only Administrators. HyperVAdministrators needs extra
WinRM and WMI rights, which this script does not grant.

.PARAMETER Ports
Drover's TCP ports on this host, as configured in grpc, advertisedHttp and zookeeper.embedded.

.PARAMETER RemoteAddress
Allowed sources of Drover, WinRM and migration traffic: addresses, subnets or LocalSubnet. The rules apply to the
firewall's domain profile, or to the private profile in a workgroup.

.PARAMETER OtherHosts
Fully qualified names of the other hosts, for the delegation check.

.PARAMETER JavaHome
Folder of a 64-bit Java 17 or newer. Default: the package's runtime, or else the JAVA_HOME environment variable.

.PARAMETER Start
Starts the service at the end.

.EXAMPLE
.\Install-Drover.ps1 -ServiceAccount 'CORP\drover$' -ConfigPath C:\ProgramData\Drover\agent.yaml -CertificateThumbprint 0123456789ABCDEF0123456789ABCDEF01234567 -OtherHosts hv2.corp.example -WhatIf
#>
#Requires -Version 5.1
#Requires -RunAsAdministrator
[CmdletBinding(SupportsShouldProcess)]
param(
    [Parameter(Mandatory)] [ValidatePattern('^[^\\/"\[\]:;|=,+*?<>]+\\[^\\/"\[\]:;|=,+*?<>]+$')] [string] $ServiceAccount,
    [Parameter(Mandatory)] [string] $ConfigPath,
    [Parameter(Mandatory)] [ValidatePattern('^[0-9A-Fa-f]{40}$')] [string] $CertificateThumbprint,
    [securestring] $ServicePassword,
    [ValidatePattern('^[0-9A-Fa-f]{40}$')] [string] $ClientCertificateIssuer,
    [ValidatePattern('^[^*\s]+$')] [string] $ClientCertificateSubject,
    [ValidateSet('Administrators', 'HyperVAdministrators')] [string] $Group = 'Administrators',
    [ValidateRange(1, 65535)] [int[]] $Ports = @(7443, 7480, 2181, 2888, 3888),
    [string[]] $RemoteAddress = @('LocalSubnet'),
    [string[]] $OtherHosts = @(),
    [string] $JavaHome,
    [switch] $Start
)
Set-StrictMode -Version 3.0
$ErrorActionPreference = 'Stop'

# These files share this script's scope, including its parameters.
. (Join-Path -Path $PSScriptRoot -ChildPath 'lib\Layout.ps1')
. (Join-Path -Path $PSScriptRoot -ChildPath 'lib\Delegation.ps1')
. (Join-Path -Path $PSScriptRoot -ChildPath 'lib\Install.Checks.ps1')
. (Join-Path -Path $PSScriptRoot -ChildPath 'lib\Install.Network.ps1')
. (Join-Path -Path $PSScriptRoot -ChildPath 'lib\Install.Account.ps1')
. (Join-Path -Path $PSScriptRoot -ChildPath 'lib\Install.Service.ps1')

Assert-System
$computer = Get-CimInstance -ClassName 'Win32_ComputerSystem'
$isInDomain = $computer.PartOfDomain
Assert-Login
$fullName = Get-FullName
$accountSid = Get-AccountSid
Assert-Password -Sid $accountSid
Assert-RemoteAddress
Assert-Certificate -FullName $fullName
if (-not (Test-Path -LiteralPath $ConfigPath -PathType 'Leaf')) {
    throw "Configuration file $ConfigPath was not found. Copy $(Join-Path -Path $root -ChildPath 'conf\agent.example.yaml') there and edit it."
}
$ConfigPath = $PSCmdlet.GetUnresolvedProviderPathFromPSPath($ConfigPath)
if ($JavaHome) {
    Assert-JavaHome
}
Invoke-ServiceInstall -Option '--dry-run'

Enable-WinRm
Set-Listener -FullName $fullName
if (-not $isInDomain) {
    Set-CertificateLogin
}
Grant-ServiceLogon -Sid $accountSid
Add-ToGroup -Sid $accountSid
Set-FirewallRule -Name $firewallRules.Agent -DisplayName 'Drover' -LocalPort $Ports
Set-FirewallRule -Name $firewallRules.WinRm -DisplayName 'Drover: WinRM by HTTPS' -LocalPort 5986
Set-FirewallRule -Name $firewallRules.Migration -DisplayName 'Drover: live migrations' -LocalPort 6600
if ($isInDomain) {
    Set-Migration
}
Protect-DataFolder -Sid $accountSid
Register-EventSource
Install-AgentService -Sid $accountSid
if ($OtherHosts.Count -gt 0 -and $isInDomain) {
    Test-Delegation -FullName $fullName
}
if ($Start -and $PSCmdlet.ShouldProcess("service $serviceName", 'start')) {
    Start-Service -Name $serviceName
}
