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
Assert-Like 'unknown name' (Get-Failure { Get-DroverVM vm9 }) "DroverUsage*'vm9' was not found*"

# A drain.
Assert-Like 'no -Drain' (Get-Failure { Suspend-DroverNode node1 }) '*Add -Drain*'
Assert-Like 'dry run' (Suspend-DroverNode node1 -Drain -WhatIf | Out-String -Width 200) '*From*vm1*Live*node1*vm2*'
Assert-Like 'options' (Suspend-DroverNode node1 -Drain -Immovable shutdown -Deadline 00:10:00 -WhatIf).Count '2'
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
# The test guest ignores a shutdown request, so a real restart would wait for shutdownTimeout.
$null = Restart-DroverVM vm2 -WhatIf
Assert-Like 'dry run of a restart' (Get-DroverVM vm2).State 'Running'
Assert-Like 'stop' (Get-DroverVM vm2 | Stop-DroverVM -TurnOff).State 'Completed'
Assert-Like 'start' (Get-DroverVM | Where-Object Desired -eq Off | Start-DroverVM).Vm 'vm2'

# Adding, changing and removing VMs. The object has the properties of Get-VM's.
$hyperV = [pscustomobject] @{ Name = 'vm2'; VMName = 'vm2'; ComputerName = 'NODE1'; Id = [guid]::NewGuid() }
$null = Connect-DroverCluster $agents -CredentialFile "$Folder/admin.pem"
Assert-Like 'VM of Get-VM' ($hyperV | Get-DroverVM).Name 'vm2'
Assert-Like 'setting' ($hyperV | Set-DroverVM -Setting @{ priority = 'high'; preferredOwners = 'node1', 'node3' }).Priority 'High'
Assert-Like 'present value' (Get-DroverSetting preferredOwners -VM vm2).Value 'node1,node3'
$hyperV.ComputerName = (Get-DroverVM vm2).Node.ToUpper()
$hyperV | Remove-DroverVM
Assert-Like 'outside' (Find-DroverVM | Where-Object Clustered -eq $false | Out-String -Width 200) '*BestCare*vm2*Running*False*'
Assert-Like 'added' ($hyperV | Add-DroverVM -Care protected).Name 'vm2'

# Rules, racks and settings. A dry run says what the cluster would do.
Add-DroverRule pair separate vm1, vm2
Assert-Like 'replacement' (Add-DroverRule pair Together vm1, vm2 -WhatIf 6>&1) '*in place of*'
Assert-Like 'rules' (Get-DroverRule | Out-String -Width 200) '*pair*Separate*vm1, vm2*'
Get-DroverRule | Remove-DroverRule
Set-DroverRack r1 node1, node2, node3 -Site north
Assert-Like 'racks' (Get-DroverRack | Out-String -Width 200) '*r1*north*node1, node2*'
Get-DroverRack | Remove-DroverRack

# Integrations. A dry run of a notification target contacts nobody.
$secret = [System.Net.NetworkCredential]::new('', 'https://127.0.0.1/hook').SecurePassword
Assert-Like 'webhook' (Set-DroverIntegration Webhook chat @{ card = $false } -Secret @{ url = $secret } -WhatIf 6>&1) '*webhook chat is added*'
$mail = @{ server = '127.0.0.1:25'; from = 'a@corp.example'; to = 'b@corp.example', 'c@corp.example' }
Assert-Like 'email' (Set-DroverIntegration Email ops $mail -Credential ([pscredential]::new('a', $secret)) -WhatIf 6>&1) '*email ops is added*'
Assert-Like 'no integrations' @(Get-DroverIntegration).Count '0'
Assert-Like 'test of nothing' (Get-Failure { Test-DroverIntegration Email ops }) '*not set up*'
Assert-Like 'removal of nothing' (Get-Failure { Remove-DroverIntegration Email ops }) '*not set up*'
Set-DroverCluster @{ migrationBandwidth = '1GiB' }
Assert-Like 'settings' (Get-DroverSetting migrationB*).Value '1GiB'
Assert-Like 'backup' (Backup-DroverCluster "$Folder/lab.backup" | Get-Content) '# Drover backup*migrationBandwidth*'

# The cluster as a whole.
Disable-DroverFailover -For 0:30
Assert-Like 'advice' (Get-DroverCluster).ToDo '*: Enable-DroverFailover'
Enable-DroverFailover
Assert-Like 'capacity' (Get-DroverCapacity).ToleratedByQuorum '1'
Assert-Like 'no incident' @(Get-DroverIncident -Before (Get-Date).AddDays(-1)).Count '0'
Assert-Like 'availability' (Get-DroverAvailability)[0].Months[0].Month '2*-*'
Assert-Like 'no run' @(Get-DroverMaintenance).Count '0'
Assert-Like 'pause' (Get-Failure { Suspend-DroverMaintenance }) '*no rolling update*'
Assert-Like 'start' (Get-Failure { Start-DroverMaintenance -At (Get-Date).AddHours(1) -Limit 02:00:00 }) '*no rolling update was started*'
Assert-Like 'past start' (Get-Failure { Start-DroverMaintenance -At (Get-Date).AddHours(-1) }) 'DroverUsage*has passed*'
Assert-Like 'past text' (Get-Failure { Start-DroverMaintenance -At 'yesterday 2am' }) 'DroverUsage*has passed*'
Assert-Like 'overnight' (Get-Failure { Start-DroverMaintenance -At 10pm -Until 04:00 -Limit 2h }) '*no update command*'
Assert-Like 'go on' (Get-Failure { Resume-DroverMaintenance }) '*no rolling update is in progress*'
Assert-Like 'cancel' (Get-Failure { Stop-DroverMaintenance }) '*no rolling update*'
Assert-Like 'keep' (Get-Failure { Select-DroverVMCopy vm1 -Node node1 }) '*no conflicting copy*'
Assert-Like 'dismiss' (Get-Failure { Clear-DroverMissedUpdate -Node nowhere }) '*no node*'
Assert-Like 'evacuation' (Clear-DroverNode (Get-DroverVM vm1).Node -WhatIf).Vm '*vm1*'
$null = Optimize-DroverCluster -WhatIf
foreach ($clear in 'Clear-DroverQuarantine', 'Clear-DroverFault') {
    Assert-Like $clear (Get-Failure { & $clear node9 }) '*node9*'
}
Assert-Like 'cancellation' (Get-Failure { Stop-DroverOperation 9-9 }) '*9-9*'

# Hyper-V Replica, which these VMs do not use.
Assert-Like 'no replicas' @(Get-DroverReplica).Count '0'
Assert-Like 'replica preview' (Start-DroverReplicaFailover vm1 -WhatIf).Obstacles '*highly available*'
Assert-Like 'replica test' (Get-Failure { Get-DroverVM | Test-DroverReplica }) 'DroverRefused*vm1*replica*vm2*'
Assert-Like 'preparation' (Set-DroverVM vm1 @{ prepareReplica = $true }).Spec.prepareReplica 'True'

# History.
Assert-Like 'operations' (Get-DroverOperation | Out-String -Width 200) '*Start*vm2*Completed*Drain*node1*'
$events = Get-DroverEvent -Newest 200
Assert-Like 'events' ($events | Out-String -Width 200) '*Time*Severity*operator*'
Assert-Like 'times' $events[0].At.Kind 'Local'
Assert-Like 'events of a VM' (Get-DroverEvent 1 -VM vm1 -After (Get-Date).AddHours(-1)).Subject 'vm1'
Assert-Like 'search' @(Get-DroverEvent 1 -Search 'VM1').Count '1'
Assert-Like 'search for all words' @(Get-DroverEvent -Search 'vm1 nowhere-written').Count '0'
Assert-Like 'age' (Get-DroverEvent 1 -VM vm1 -After 2d).Subject 'vm1'
Assert-Like 'future events' @(Get-DroverEvent -After (Get-Date).AddHours(1)).Count '0'
Assert-Like 'severity' @(Get-DroverEvent -Severity warning | Where-Object Severity -eq Info).Count '0'
'all passed'
