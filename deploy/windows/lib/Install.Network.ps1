# Part of Install-Drover.ps1: configures WinRM and the firewall.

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

# Maps the agent's client certificate to its account. Replaces that subject's mappings, which may have an old password.
function Set-CertificateLogin {
    [CmdletBinding(SupportsShouldProcess)]
    param()

    if (-not $PSCmdlet.ShouldProcess('WinRM', "map certificates of $ClientCertificateSubject to $ServiceAccount")) {
        return
    }
    Set-Item -Path 'WSMan:\localhost\Service\Auth\Certificate' -Value $true
    $mappings = @(Get-ChildItem -Path 'WSMan:\localhost\ClientCertificate' | Where-Object { $_.Keys -contains "Subject=$ClientCertificateSubject" })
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
    # Without this policy, local administrators lose their rights over the network. It affects them all, so only -Workgroup sets it.
    $policy = Get-ItemProperty @tokenPolicy -ErrorAction SilentlyContinue
    if ($null -eq $policy -or $policy.LocalAccountTokenFilterPolicy -ne 1) {
        Write-Warning "Hyper-V will refuse the agent: Windows removes administrator rights from local users who connect over the network, including $ServiceAccount. Set LocalAccountTokenFilterPolicy to 1 (a DWORD in HKLM:\SOFTWARE\Microsoft\Windows\CurrentVersion\Policies\System) if lifting that restriction for all local administrators is acceptable."
    }
}

# Only the agent of this host talks to its WinRM, so only this host has to trust the certificate. It can sign no other.
function New-HostCertificate {
    [CmdletBinding(SupportsShouldProcess)]
    param([string] $FullName)

    if (-not $PSCmdlet.ShouldProcess($FullName, 'create a self-signed certificate, and trust it on this host')) {
        return '(new)'
    }
    $names = $FullName, $computer.DNSHostName
    $certificate = New-SelfSignedCertificate -DnsName $names -CertStoreLocation 'Cert:\LocalMachine\My' -NotAfter (Get-Date).AddYears(10)
    $file = [System.IO.Path]::GetTempFileName()
    try {
        [System.IO.File]::WriteAllBytes($file, $certificate.RawData)
        Import-Certificate -FilePath $file -CertStoreLocation 'Cert:\LocalMachine\Root' | Out-Null
    } finally {
        Remove-Item -LiteralPath $file
    }
    $certificate.Thumbprint
}

function Get-Listener {
    foreach ($listener in @(Get-ChildItem -Path 'WSMan:\localhost\Listener' | Where-Object { $_.Keys -contains 'Transport=HTTPS' })) {
        $path = "WSMan:\localhost\Listener\$($listener.Name)"
        @{ Path = $path; Thumbprint = (Get-Item -Path "$path\CertificateThumbprint").Value -replace '\s', '' }
    }
}

function Set-Listener {
    [CmdletBinding(SupportsShouldProcess)]
    param([string] $Thumbprint, [string] $FullName)

    # Ask before reading, because even a read of the WSMan drive tries to start a stopped WinRM.
    if (-not $PSCmdlet.ShouldProcess("WinRM listener for HTTPS, $FullName", "use certificate $Thumbprint")) {
        return
    }
    $listeners = @(Get-Listener)
    $listeners | Where-Object { $_.Thumbprint -ne $Thumbprint } | ForEach-Object { Remove-Item -Path $_.Path -Recurse }
    if (-not ($listeners | Where-Object { $_.Thumbprint -eq $Thumbprint })) {
        $parameters = @{
            Path                  = 'WSMan:\localhost\Listener'
            Transport             = 'HTTPS'
            Address               = '*'
            HostName              = $FullName
            CertificateThumbPrint = $Thumbprint
            Force                 = $true
        }
        New-Item @parameters | Out-Null
    }
}

function Set-FirewallRule {
    [CmdletBinding(SupportsShouldProcess)]
    param([string] $Name, [string] $DisplayName, [int[]] $LocalPort, [string[]] $Address)

    if (-not $PSCmdlet.ShouldProcess("firewall rule $Name", "allow TCP $($LocalPort -join ', ') from $($Address -join ', ')")) {
        return
    }
    $rule = @{
        Name          = $Name
        Enabled       = 'True'
        Direction     = 'Inbound'
        Action        = 'Allow'
        Protocol      = 'TCP'
        LocalPort     = @($LocalPort | ForEach-Object { "$_" })
        RemoteAddress = $Address
        # An adapter has the domain's profile only if a controller answered there when it last connected.
        Profile       = 'Any'
    }
    # Change an existing rule in place, so that the ports of a running agent never close.
    if ($null -eq (Get-NetFirewallRule -Name $Name -ErrorAction SilentlyContinue)) {
        New-NetFirewallRule @rule -DisplayName $DisplayName -Group 'Drover' | Out-Null
    } else {
        Set-NetFirewallRule @rule
    }
}
