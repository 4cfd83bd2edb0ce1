# Uses the module as an administrator would, on the cluster of MonitoringLabTest: vm1 and vm2 run on node1.
param([string] $Folder, [string] $Pages)
$ErrorActionPreference = 'Stop'
Set-StrictMode -Version 3.0

function Assert-Like {
    param([string] $What, [object] $Actual, [string] $Pattern)

    if ("$Actual" -notlike $Pattern) {
        throw "${What}: '$Actual' (expected: $Pattern)"
    }
}

function Get-Failure {
    param([scriptblock] $Action)

    try {
        $null = & $Action
        'no error'
    } catch {
        "$($_.FullyQualifiedErrorId) $_"
    }
}

Import-Module "$PSScriptRoot/../../../../../deploy/windows/Drover"
$agents = $Pages.Split(',')
foreach ($command in (Get-Command -Module Drover)) {
    Assert-Like "help of $command" (Get-Help $command.Name).examples.example.code "*$command*"
}

# Connections.
Assert-Like 'no certificate' (Get-Failure { Connect-DroverCluster $agents[0] -CredentialFile '' }) 'DroverUnreachable*-CredentialFile*'
$own = [System.Security.Cryptography.X509Certificates.X509Certificate2]::CreateFromPemFile("$Folder/viewer.pem")
$distrust = Get-Failure { Connect-DroverCluster $agents[0] -Certificate $own -AuthorityFile "$Folder/stranger.pem" }
Assert-Like 'server of another authority' $distrust 'DroverUnreachable*rejected*'
$null = Connect-DroverCluster $agents -Certificate $own -AuthorityFile "$Folder/viewer.pem"
Assert-Like 'viewer' (Get-Failure { Stop-DroverVM vm1 }) '*operator*'
# Plain HTTP to a TLS port stands for an agent that does not answer.
$cluster = Connect-DroverCluster "http://$($agents[0])", $agents[1] -CredentialFile "$Folder/operator.pem"
Assert-Like 'second agent' ($cluster | Out-String) '*Name*: lab*Coordinator*: node?*'

# Reading.
Assert-Like 'nodes' (Get-DroverNode | Out-String -Width 200) '*Name*State*Free(GB)*node1 Up*node3 Up*'
Assert-Like 'VMs of a node' (Get-DroverNode NODE1 | Get-DroverVM vm*).Name 'vm1 vm2'
Assert-Like 'VMs of an empty node' @(Get-DroverVM -Node node2).Count '0'
Assert-Like 'VM table' (Get-DroverVM vm1 | Out-String -Width 200) '*Memory(M)*vm1*Running*node1*16*'
Assert-Like 'unknown name' (Get-Failure { Get-DroverVM vm9 }) "DroverUsage*no 'vm9'*"

# A drain.
Assert-Like 'no -Drain' (Get-Failure { Suspend-DroverNode node1 }) '*Add -Drain*'
Assert-Like 'dry run' (Suspend-DroverNode node1 -Drain -WhatIf | Out-String -Width 200) '*From*vm1*Live*node1*vm2*'
Assert-Like 'after the dry run' (Get-DroverNode node1).State 'Up'
$drain = Get-DroverNode node1 | Suspend-DroverNode -Drain -Wait -Reason "f$([char] 0xfc)r Updates"
Assert-Like 'drain' "$($drain.State) $($drain.Actor) $($drain.Reason)" "Completed operator f$([char] 0xfc)r Updates"
Assert-Like 'drained' @(Get-DroverVM -Node node1).Count '0'
Assert-Like 'refusal' (Get-Failure { Move-DroverVM vm1 node1 }) 'DroverRefused*node1*'
Assert-Like 'resume' (Resume-DroverNode node1 -Failback immediate | Get-DroverOperation -Wait).State 'Completed'
Assert-Like 'failback' (Get-DroverVM).Node 'node1 node1'

# VMs. One bad name does not stop the pipeline.
$moves = 'vm9', 'vm1' | Move-DroverVM -Node node2 -ErrorAction SilentlyContinue -ErrorVariable refused
Assert-Like 'move' "$($moves.State) $((Get-DroverVM vm1).Node) $refused" 'Completed node2 *vm9*'
$null = Stop-DroverVM vm2 -TurnOff -WhatIf
Assert-Like 'after the dry run' (Get-DroverVM vm2).Desired 'Running'
Assert-Like 'stop' (Get-DroverVM vm2 | Stop-DroverVM -TurnOff).State 'Completed'
Assert-Like 'start' (Get-DroverVM | Where-Object Desired -eq Off | Start-DroverVM).Vm 'vm2'

# History.
Assert-Like 'operations' (Get-DroverOperation | Out-String -Width 200) '*Start*vm2*Completed*Drain*node1*'
$events = Get-DroverEvent -Newest 50
Assert-Like 'events' ($events | Out-String -Width 200) '*Time*Severity*operator*'
Assert-Like 'times' $events[0].At.Kind 'Local'
Assert-Like 'events of a VM' (Get-DroverEvent 1 -VM vm1 -After (Get-Date).AddHours(-1)).Subject 'vm1'
Assert-Like 'future events' @(Get-DroverEvent -After (Get-Date).AddHours(1)).Count '0'
Assert-Like 'severity' @(Get-DroverEvent -Severity warning | Where-Object Severity -eq Info).Count '0'
'all passed'
