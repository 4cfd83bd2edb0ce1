# Part of Install-Drover.ps1: what -Cluster and -Join add to the installation of the service.

# Runs "cluster create" or "node join". On a host that is that node already, they only wait until it is up.
function Invoke-Setup {
    param([string[]] $Option, [string] $Failure)

    $command = if ($Cluster) { 'cluster', 'create', $Cluster, '--node', ($fullName -split '\.')[0] } else { 'node', 'join', $Join }
    $data = Join-Path -Path $dataFolder -ChildPath 'data'
    $command += if ($Witness) { '--witness' } else { '--hypervisor', 'hyperv' }
    $common = '--address', $fullName, '--ports', """$($Ports -join ',')""", '--config', """$ConfigPath""", '--data', """$data"""
    Invoke-Drover -Argument ($command + $common + '--yes' + $Option) -JavaHome $JavaHome -Failure $Failure
}

function Get-ClusterStatus {
    ConvertFrom-Json -InputObject (-join (Invoke-Setup -Option '-o', 'json' -Failure "The node is not up; see $dataFolder\logs"))
}

function Assert-Node {
    if (-not $isInDomain -and -not $Witness -and -not $makesLogin -and -not (Test-Path -LiteralPath $ConfigPath)) {
        throw 'With a client certificate of your own, write the configuration file first, because it specifies that certificate. Or use -Workgroup, which creates both.'
    }
    Invoke-Setup -Option '--dry-run' -Failure 'This host cannot become a node' | Out-Null
}

# In a domain, this logs in as the user, who may lack the Kerberos ticket that the agent has. So a failure only warns.
function Invoke-SmokeTest {
    $records = Join-Path -Path $dataFolder -ChildPath 'smoke-test'
    try {
        $null = Invoke-Drover -Argument 'host', 'smoke-test', '--config', """$ConfigPath""", '--output-folder', """$records""" -JavaHome $JavaHome -Failure 'The smoke test failed'
        Write-Output 'The smoke test passed.'
    } catch {
        Write-Warning "$_"
    }
}

# Says what will be changed, and returns whether to do it.
function Confirm-Plan {
    param([bool] $HasCertificate)

    $role = if ($Cluster) { "become the first node of $Cluster" } elseif ($Witness) { 'join the cluster as its witness' } else { 'join the cluster' }
    $plan = @(
        if ($windowsCluster) { Get-WindowsClusterPlan }
        "$fullName can $role. This will:"
        if (-not $Witness) {
            "  - let WinRM listen for HTTPS, with $(if ($HasCertificate) { "the host's certificate" } else { 'a new self-signed certificate' })"
            "  - add $ServiceAccount to the local group $Group, and let it log on as a service"
            if ($setsUpMigration) {
                "  - enable live migration with Kerberos, in $(if ($subnets.Count -gt 0) { $subnets -join ', ' } else { "the host's migration networks" })"
            } elseif ($makesLogin) {
                "  - create $ServiceAccount, and a client certificate that WinRM accepts as that user"
                '  - let all local administrators keep their rights over the network (LocalAccountTokenFilterPolicy)'
            } elseif (-not $isInDomain -and -not $keepsLogin) {
                "  - let WinRM accept the client certificate of $ClientCertificateSubject as $ServiceAccount"
            }
            $shares | ForEach-Object { "  - give $ServiceAccount and the hosts full control of $_ and of its folder" }
            if ($localFolderWanted) { "  - let a drain copy VMs on local disks to other hosts, and into $localFolderWanted here" }
            if ($WindowsUpdate) { '  - let the cluster install Windows updates here, and reboot this host' }
            "  - drain this host before each shutdown, and let WMI read Hyper-V's event log"
            '  - run shutdown scripts before Hyper-V stops (PreshutdownOrder)'
        } else {
            '  - hand over its vote before each shutdown'
        }
        "  - open the TCP ports $((@($Ports | Where-Object { $_ -notin $webPorts }) + @(if (-not $Witness) { 5986 }) + @(if ($opensMigrationPort) { 6600 })) -join ', ') to $($allowed -join ', ')"
        "  - open port $webPorts, for the web UI, to $($webAllowed -join ', ')"
        "  - keep the configuration, keys and logs in $dataFolder"
        "  - install and start the service $serviceName, put drover on the PATH, and turn sleep off"
        '  - add scheduled tasks that start the service if Windows fails to'
        '  - leave every VM as it is'
    )
    if ($OtherHosts.Count -eq 1 -and -not $WitnessHost -and -not $Witness -and -not $isForRolesOnly) {
        Write-Warning 'A two-host cluster without a witness cannot distinguish a host failure from a network failure. If one host fails, the other may pause its own highly available VMs, and no VM fails over. Specify any third machine, such as the file server, with -WitnessHost.'
    }
    Write-Information -MessageData ($plan -join "`n") -InformationAction 'Continue'
    $Force -or $WhatIfPreference -or (Read-Host -Prompt 'Continue? [y/N]') -in 'y', 'yes'
}

function Write-Node {
    [CmdletBinding(SupportsShouldProcess)]
    param()

    if ($PSCmdlet.ShouldProcess($ConfigPath, 'write the configuration and the keys')) {
        Invoke-Setup -Option '--no-start' -Failure 'The configuration was not written' | Out-Null
    }
}

# The script is copied, because the package's folder changes with each release.
$updateScript = Join-Path -Path $dataFolder -ChildPath 'Update-DroverHost.ps1'

# An earlier release's copy is replaced even without -WindowsUpdate, because the configuration still names it.
function Copy-UpdateScript {
    [CmdletBinding(SupportsShouldProcess)]
    param()

    if (($WindowsUpdate -or (Test-Path -LiteralPath $updateScript)) -and $PSCmdlet.ShouldProcess($updateScript, 'copy from the package')) {
        [System.IO.File]::Copy((Join-Path -Path $root -ChildPath 'windows\Update-DroverHost.ps1'), $updateScript, $true)
    }
}

function Add-UpdateCommand {
    [CmdletBinding(SupportsShouldProcess)]
    param()

    if (-not $PSCmdlet.ShouldProcess($ConfigPath, 'add the commands that update and reboot this host')) {
        return
    }
    $text = [System.IO.File]::ReadAllText($ConfigPath)
    if ($text -match '(?m)^maintenance:') {
        return
    }
    $command = "powershell.exe, -NoProfile, -NonInteractive, -ExecutionPolicy, Bypass, -File, '$updateScript', -Here"
    Update-Configuration -Text "$text`nmaintenance:`n  update: [$command]`n  reboot: [$command, -Reboot]`n"
}

# Returns the text of a configuration file with one key of its hypervisor section set. The rest stays as it was written.
function Get-TextWithHypervisorKey {
    param([string] $Text, [string] $Key, [string] $Value)

    $setting = "${Key}: '$($Value.Replace("'", "''"))'"
    $section = [regex]::Match($Text, '(?m)^hypervisor:[ \t]*(?:#[^\r\n]*)?(\r?\n)(?=(?:[ \t]*(?:#[^\r\n]*)?\r?\n)*([ \t]+)\w)')
    if (-not $section.Success) {
        throw "$ConfigPath has no hypervisor section with one key on each line. Add this to that section yourself: $setting"
    }
    $start, $indent = ($section.Index + $section.Length), $section.Groups[2].Value
    $old = [regex]::Match($Text.Substring($start), "\A(?:(?:[ \t#][^\r\n]*)?\r?\n)*?$indent(${Key}:[^\r\n]*)").Groups[1]
    if ($old.Success) {
        return $Text.Remove($start + $old.Index, $old.Length).Insert($start + $old.Index, $setting)
    }
    $Text.Insert($start, "$indent$setting$($section.Groups[1].Value)")
}

# A running agent reads its configuration only when it starts again. An upgrade restarts it later.
function Update-Configuration {
    param([string] $Text)

    if ($Text -ceq [System.IO.File]::ReadAllText($ConfigPath) -and -not $makesLogin) {
        return
    }
    [System.IO.File]::WriteAllText($ConfigPath, $Text)
    $service = Get-Service -Name $serviceName -ErrorAction SilentlyContinue
    if ($null -ne $service -and $service.Status -eq 'Running' -and -not $isUpgrade) {
        Stop-Service -Name $serviceName
        Start-Service -Name $serviceName
        $script:hasRestartedAgent = $true
    }
}

# The next node's restart must not take a second vote away.
function Assert-Rejoined {
    if (-not (Wait-Rejoined)) {
        throw "The agent was restarted, but has not rejoined the cluster. Change no other node until it has. See $dataFolder\logs."
    }
    Write-Output 'The agent runs with its new configuration, and has rejoined the cluster.'
}

# A host that wakes up would run its VMs for a moment, although they run elsewhere by then.
function Disable-Sleep {
    [CmdletBinding(SupportsShouldProcess)]
    param()

    if (-not $PSCmdlet.ShouldProcess('power plan', 'turn sleep and hibernation off')) {
        return
    }
    $powercfg = Join-Path -Path $env:SystemRoot -ChildPath 'System32\powercfg.exe'
    & $powercfg '/change' 'standby-timeout-ac' '0'
    $failed = $LASTEXITCODE -ne 0
    & $powercfg '/hibernate' 'off'
    if ($failed -or $LASTEXITCODE -ne 0) {
        Write-Warning 'Sleep may still be on. Make sure in the power plan that this host never sleeps.'
    }
}

function Start-Node {
    [CmdletBinding(SupportsShouldProcess)]
    param()

    if (-not $PSCmdlet.ShouldProcess("service $serviceName", 'start, and verify the host')) {
        return
    }
    Start-Service -Name $serviceName
    if (-not $Witness) {
        Invoke-SmokeTest
    }
    $status = Get-ClusterStatus
    Write-Output "$fullName is up. The cluster $($status.cluster) has $($status.nodes.name -join ', ')."
    if ($Cluster) {
        @($OtherHosts + $WitnessHost | Where-Object { $_ -and $_.Split('.')[0] -notin $status.nodes.name }) | ForEach-Object { Write-JoinCommand -Name $_ }
    }
    if ($isForRolesOnly) {
        Assert-WindowsNode
    } elseif (-not $Witness) {
        $hosts = @($status.nodes | Where-Object { -not $_.witness } | ForEach-Object { $_.name })
        $own = @($hosts | Where-Object { $_ -eq $fullName.Split('.')[0] })
        if ($makesLogin -or $keepsLogin) {
            Enable-WorkgroupMigration
        } else {
            Wait-Verification
        }
        if ($own.Count -eq 1 -and $hosts.Count -gt 1 -and $shares.Count -gt 0) {
            Request-Rehearsal -Node @($hosts -ne $own[0])[0], $own[0]
        }
    }
}

function Invoke-Verification {
    $only = @($own | ForEach-Object { '--node', $_ })
    Invoke-Drover -Argument (@('host', 'verify', '--own-vms') + $only) -JavaHome $JavaHome -Failure 'The node is up, but the live migration check failed'
    Write-Output "The agents have verified $fullName."
}

# A host uses a new delegation once its Kerberos tickets are renewed, and remembers a refusal for 15 minutes.
function Wait-Verification {
    $delegationRefused = '0x8009030[DE]'
    for ($minutes = 0; ; $minutes += 0.5) {
        try {
            return Invoke-Verification
        } catch {
            if ("$_" -notmatch $delegationRefused -or -not $mayHaveDelegation -or $minutes -ge 16) {
                throw
            }
        }
        if ($minutes -eq 0) {
            Write-Output 'Waiting up to 15 minutes for the delegation to take effect. The node is up, so you can also press Ctrl+C, and run "drover host verify" later.'
            $null = & (Join-Path -Path $env:SystemRoot -ChildPath 'System32\klist.exe') 'purge' '-li' '0x3e7'
        }
        Start-Sleep -Seconds 30
    }
}

# Each machine is told of the others, so that its firewall lets them in.
function Write-JoinCommand {
    param([string] $Name)

    $short = $Name.Split('.')[0]
    $token = Invoke-Drover -Argument 'node', 'token', $short, '--yes' -JavaHome $JavaHome -Failure "No join token could be created for $short"
    $options = @(
        "-Join '$token'"
        "-OtherHosts $((@($fullName) + $OtherHosts -ne $Name) -join ', ')"
        if ($RemoteAddress.Count -gt 0) { "-RemoteAddress $($RemoteAddress -join ', ')" }
        if ($WebAddress.Count -gt 0) { "-WebAddress $($WebAddress -join ', ')" }
        if ($Name -eq $WitnessHost) {
            '-Witness'
        } else {
            if ($WitnessHost) { "-WitnessHost $WitnessHost" }
            if ($makesLogin -or $keepsLogin) {
                '-Workgroup'
            } else {
                if ($ServiceAccount -ne (Get-DefaultAccount)) { "-ServiceAccount '$ServiceAccount'" }
                if ($ServiceAccount -notmatch '\$$|^NT AUTHORITY\\') { "-ServicePassword (Read-Host 'Password' -AsSecureString)" }
            }
            if ($Group -ne 'Administrators') { "-Group $Group" }
            if ($WindowsUpdate) { '-WindowsUpdate' }
            # A host without VMs would not ask, and is the very one that has to take them.
            if ($localFolderWanted) { "-LocalFolder '$($localFolderWanted.Replace("'", "''"))'" }
            if ($MigrationNetwork.Count -gt 0) { "-MigrationNetwork $($MigrationNetwork -join ', ')" }
            if ($shares.Count -gt 0) { "-Share '$($shares -join "', '")'" }
            # That host may be a node of a Windows cluster, and a share or a network would tell it the same.
            if (-not $isForRolesOnly -and $shares.Count + $MigrationNetwork.Count -eq 0) { '-OwnVms' }
        }
    )
    Write-Output "On $short, within an hour: .\windows\Install-Drover.ps1 $($options -join ' ')"
    if ($Name -eq $WitnessHost) {
        Write-Output "  or, if $short runs Linux: drover node join $token --witness"
    }
}

function Request-Rehearsal {
    param([string[]] $Node)

    $command = @('host', 'test-failover') + $Node + '--folder', """$($shares[0])"""
    if (-not $Force -and (Read-Host -Prompt "Run a test failover between $($Node -join ' and ') with temporary test VMs now? [y/N]") -in 'y', 'yes') {
        Invoke-Drover -Argument ($command + '--yes') -JavaHome $JavaHome -Failure 'The node is up, but the test failover failed'
    } else {
        Write-Output "To run a test failover: drover $($command -join ' ')"
    }
}
