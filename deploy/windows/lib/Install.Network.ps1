# Part of Install-Drover.ps1: configures WinRM, the firewall and live migration.

# WinRM's settings can be read only while it is running.
function Enable-WinRm {
    [CmdletBinding(SupportsShouldProcess)]
    param()

    $service = Get-Service -Name 'WinRM'
    if ($service.StartType.ToString() -ne 'Automatic' -and $PSCmdlet.ShouldProcess('service WinRM', 'set to start automatically')) {
        Set-Service -Name 'WinRM' -StartupType 'Automatic'
    }
    if ($service.Status.ToString() -ne 'Running' -and $PSCmdlet.ShouldProcess('service WinRM', 'start')) {
        Start-Service -Name 'WinRM'
    }
}

# Maps the agent's client certificate to its account. Recreates an existing mapping so it has the current password.
function Set-CertificateLogin {
    [CmdletBinding(SupportsShouldProcess)]
    param()

    if (-not $PSCmdlet.ShouldProcess('WinRM', "map certificates of $ClientCertificateSubject to $ServiceAccount")) {
        return
    }
    Set-Item -Path 'WSMan:\localhost\Service\Auth\Certificate' -Value $true
    $mappings = @(Get-ChildItem -Path 'WSMan:\localhost\ClientCertificate' | Where-Object {
            $_.Keys -contains "Issuer=$ClientCertificateIssuer" -and $_.Keys -contains "Subject=$ClientCertificateSubject"
        })
    foreach ($mapping in $mappings) {
        Remove-Item -Path "WSMan:\localhost\ClientCertificate\$($mapping.Name)" -Recurse
    }
    $parameters = @{
        Path       = 'WSMan:\localhost\ClientCertificate'
        Issuer     = $ClientCertificateIssuer
        Subject    = $ClientCertificateSubject
        URI        = '*'
        Credential = [pscredential]::new($ServiceAccount, $ServicePassword)
        Force      = $true
    }
    New-Item @parameters | Out-Null
    # Without this policy, local administrators lose their rights over the network. It affects them all, so only warn.
    $policy = Get-ItemProperty -Path 'HKLM:\SOFTWARE\Microsoft\Windows\CurrentVersion\Policies\System' -Name 'LocalAccountTokenFilterPolicy' -ErrorAction SilentlyContinue
    if ($null -eq $policy -or $policy.LocalAccountTokenFilterPolicy -ne 1) {
        Write-Warning "Hyper-V will refuse the agent: Windows removes administrator rights from local users who connect over the network, including $ServiceAccount. Set LocalAccountTokenFilterPolicy to 1 (a DWORD in HKLM:\SOFTWARE\Microsoft\Windows\CurrentVersion\Policies\System) if lifting that restriction for all local administrators is acceptable."
    }
}

function Set-Listener {
    [CmdletBinding(SupportsShouldProcess)]
    param([string] $FullName)

    $listener = @(Get-ChildItem -Path 'WSMan:\localhost\Listener' | Where-Object { $_.Keys -contains 'Transport=HTTPS' })
    if ($listener.Count -gt 0) {
        $thumbprint = Get-Item -Path "WSMan:\localhost\Listener\$($listener[0].Name)\CertificateThumbprint"
        if (($thumbprint.Value -replace '\s', '') -eq $CertificateThumbprint) {
            Write-Verbose 'The HTTPS listener already uses this certificate.'
            return
        }
        if ($PSCmdlet.ShouldProcess('WinRM listener for HTTPS', "use certificate $CertificateThumbprint")) {
            Remove-Item -Path "WSMan:\localhost\Listener\$($listener[0].Name)" -Recurse
        }
    }
    if ($PSCmdlet.ShouldProcess("WinRM listener for HTTPS, $FullName", 'create')) {
        $parameters = @{
            Path                  = 'WSMan:\localhost\Listener'
            Transport             = 'HTTPS'
            Address               = '*'
            HostName              = $FullName
            CertificateThumbPrint = $CertificateThumbprint
            Force                 = $true
        }
        New-Item @parameters | Out-Null
    }
}

function Set-FirewallRule {
    [CmdletBinding(SupportsShouldProcess)]
    param([string] $Name, [string] $DisplayName, [int[]] $LocalPort)

    $existing = Get-NetFirewallRule -Name $Name -ErrorAction SilentlyContinue
    if (-not $PSCmdlet.ShouldProcess("firewall rule $Name", "allow TCP $($LocalPort -join ', ') from $($RemoteAddress -join ', ')")) {
        return
    }
    # Recreate the rule so it matches the current parameters.
    if ($null -ne $existing) {
        Remove-NetFirewallRule -Name $Name
    }
    $rule = @{
        Name          = $Name
        DisplayName   = $DisplayName
        Group         = 'Drover'
        Direction     = 'Inbound'
        Action        = 'Allow'
        Protocol      = 'TCP'
        LocalPort     = @($LocalPort | ForEach-Object { "$_" })
        RemoteAddress = $RemoteAddress
        Profile       = if ($isInDomain) { 'Domain' } else { 'Private' }
    }
    New-NetFirewallRule @rule | Out-Null
}

function Set-Migration {
    [CmdletBinding(SupportsShouldProcess)]
    param()

    $vmHost = Get-VMHost
    if (-not $vmHost.VirtualMachineMigrationEnabled -and $PSCmdlet.ShouldProcess('Hyper-V', 'enable live migrations')) {
        Enable-VMMigration
    }
    if ($vmHost.VirtualMachineMigrationAuthenticationType.ToString() -ne 'Kerberos' -and
        $PSCmdlet.ShouldProcess('Hyper-V', 'authenticate live migrations with Kerberos')) {
        Set-VMHost -VirtualMachineMigrationAuthenticationType 'Kerberos'
    }
}
