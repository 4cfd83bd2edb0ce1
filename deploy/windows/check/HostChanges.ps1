# Follows those procedures of docs/hosts.md that need the installer, on the cluster of Follow-Manual.ps1. They turn its
# nodes hv1, hv2 and hv3 into hv1, hv4 and hv5.

# The machine keeps its files and settings. The emulator cannot rename a host, so an empty one has the new name.
function Rename-Computer([Parameter(Mandatory)] [string] $NewName, [string] $DomainCredential, [switch] $Restart) {
    $old = $env:COMPUTERNAME.ToLower()
    Stop-Agent $old
    Send-Control 'power-off' @{ host = $old }
    '', 'home-' | ForEach-Object { Move-Item "$env:STAND_IN/$_$old" "$env:STAND_IN/$_$NewName" }
    # On Windows, the path of the credentials does not contain the machine's name.
    $client = "$env:STAND_IN/home-$NewName/.drover/client.yaml"
    Set-Content $client (Get-Content $client).Replace("/$old/", "/$NewName/")
    $machine.Computer.DNSHostName = $NewName.ToUpper()
    # The mock has only one thumbprint for self-signed certificates.
    $machine.Certificates.Clear()
    foreach ($table in $machines, $directory.Computers) {
        $table[$NewName] = $table[$old]
        $table.Remove($old)
    }
}

function Invoke-Procedure([string] $Procedure) {
    $steps = @(Read-Steps 'hosts' | Where-Object Procedure -eq $Procedure)
    if (-not $steps) { throw "The manual has lost '$Procedure'." }
    foreach ($step in $steps) {
        $command = $step.Command.Replace('C:\ProgramData\Drover\', "$env:STAND_IN/$($step.On)/Drover/")
        # Without a terminal, nobody can confirm the replacement.
        $command = $command -replace '^drover node replace .*', '$0 --yes' -replace "'TOKEN'", "'$token'"
        Invoke-Line $command $step.On | Tee-Object -Variable printed
        @($printed) -match '^\S+@\S+:7443$' | ForEach-Object { $token = $_ }
    }
}

function Wait-Healthy([string] $Members) {
    Use-Host hv1
    Wait-Until "the cluster of $Members is healthy" {
        $status = Get-Status
        $status.health -eq 'Healthy' -and "$($status.nodes.name | Sort-Object)" -eq $Members
    }
}

function Test-Upgrade {
    Expand-Package "$package-next"
    Push-Location "$package-next"
    Invoke-Procedure 'hosts: Upgrade Drover' | Tee-Object -Variable said
    Pop-Location
    if (-not ($said -like 'This node is upgraded*')) { throw 'The installer has not upgraded the node.' }
    Wait-Healthy 'hv1 hv2 hv3'
    if ((drover events --limit 1000) -match 'paused|saved' -match 'lease') { throw 'The upgrade has paused a VM.' }
}

function Test-HostChanges {
    $directory.Computers.hv4 = @{ DistinguishedName = 'CN=hv4'; 'msDS-AllowedToDelegateTo' = @(); TrustedToAuthForDelegation = $false }
    4, 5 | ForEach-Object { $directory.Addresses["hv$_.corp.example"] = "192.0.2.1$_" }
    Test-Upgrade

    Stop-Host hv3
    Wait-Until 'hv3 is down' { ((Get-Status).nodes | Where-Object name -eq 'hv3').state -eq 'Down' }
    Invoke-Procedure 'hosts: Replace a failed host'
    Wait-Healthy 'hv1 hv2 hv4'

    Invoke-Procedure 'hosts: Evict a running host'
    Invoke-Procedure 'hosts: Rename a host'
    Invoke-Procedure 'hosts: Add a host'
    Wait-Healthy 'hv1 hv4 hv5'
}
