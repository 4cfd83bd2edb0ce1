# Uses the module as an administrator would, on the cluster of SecuredClusterIT: dc01 and files run on node1.
param([string] $Folder, [string] $Pages, [string] $Webhook, [string] $MailServer)
$ErrorActionPreference = 'Stop'
Set-StrictMode -Version 3.0
$hasFailed = $false

function Assert-Like {
    param([string] $What, [object] $Actual, [string] $Pattern)

    if ("$Actual" -notlike $Pattern) {
        "${What}: '$Actual' (expected: $Pattern)"
        $script:hasFailed = $true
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
Assert-Like 'viewer' (Get-Failure { Stop-DroverVM dc01 }) '*operator*'
# Plain HTTP to a TLS port stands for an agent that does not answer.
$cluster = Connect-DroverCluster "http://$($agents[0])", $agents[1] -CredentialFile "$Folder/operator.pem"
Assert-Like 'second agent' ($cluster | Out-String) '*Name*: local*Coordinator*: node?*'

# Reading.
Assert-Like 'nodes' (Get-DroverNode | Out-String -Width 200) '*Name*State*Free(GB)*node1 Up*node3 Up*'
Assert-Like 'VMs of a node' (Get-DroverNode NODE1 | Get-DroverVM d*, f*).Name 'dc01 files'
Assert-Like 'VMs of an empty node' @(Get-DroverVM -Node node2).Count '0'
Assert-Like 'VM table' (Get-DroverVM dc01 | Out-String -Width 200) '*Memory(M)*dc01*Running*node1*1024*'
Assert-Like 'unknown name' (Get-Failure { Get-DroverVM vm9 }) "DroverUsage*'vm9' was not found*"

# A drain.
Assert-Like 'no -Drain' (Get-Failure { Suspend-DroverNode node1 }) '*Add -Drain*'
Assert-Like 'dry run' (Suspend-DroverNode node1 -Drain -WhatIf | Out-String -Width 200) '*From*dc01*Live*node1*files*'
Assert-Like 'options' (Suspend-DroverNode node1 -Drain -Immovable shutdown -Deadline 00:10:00 -WhatIf).Count '2'
Assert-Like 'after the dry run' (Get-DroverNode node1).State 'Up'
$drain = Get-DroverNode node1 | Suspend-DroverNode -Drain -Wait -Reason "f$([char] 0xfc)r Updates"
Assert-Like 'drain' "$($drain.State) $($drain.Actor) $($drain.Reason)" "Completed operator f$([char] 0xfc)r Updates"
Assert-Like 'drained' @(Get-DroverVM -Node node1).Count '0'
Assert-Like 'refusal' (Get-Failure { Move-DroverVM dc01 node1 }) 'DroverRefused*node1*'
Assert-Like 'resume' (Resume-DroverNode node1 -Failback immediate | Get-DroverOperation -Wait).State 'Completed'
Assert-Like 'failback' (Get-DroverVM).Node 'node1 node1'

# VMs. One bad name does not stop the pipeline.
$moves = 'vm9', 'dc01' | Move-DroverVM -Node node2 -ErrorAction SilentlyContinue -ErrorVariable refused
Assert-Like 'move' "$($moves.State) $((Get-DroverVM dc01).Node) $refused" 'Completed node2 *vm9*'
$null = Stop-DroverVM files -TurnOff -WhatIf
Assert-Like 'after the dry run' (Get-DroverVM files).Desired 'Running'
$null = Restart-DroverVM files -WhatIf
Assert-Like 'dry run of a restart' (Get-DroverVM files).State 'Running'
Assert-Like 'stop' (Get-DroverVM files | Stop-DroverVM -TurnOff).State 'Completed'
Assert-Like 'start' (Get-DroverVM | Where-Object Desired -eq Off | Start-DroverVM).Vm 'files'
Assert-Like 'stop of several' (Get-DroverVM | Stop-DroverVM -TurnOff).State 'Completed Completed'
Assert-Like 'start of several' (Get-DroverVM | Start-DroverVM).Vm 'dc01 files'

# Adding, changing and removing VMs. The object has the properties of Get-VM's.
$hyperV = [pscustomobject] @{ Name = 'files'; VMName = 'files'; ComputerName = 'NODE1'; Id = [guid]::NewGuid() }
$null = Connect-DroverCluster $agents -CredentialFile "$Folder/cluster/admin.pem"
Assert-Like 'setting of several' (Get-DroverVM | Set-DroverVM -Setting @{ maxRestarts = 2 }).Spec.maxRestarts '2 2'
Assert-Like 'VM of Get-VM' ($hyperV | Get-DroverVM).Name 'files'
Assert-Like 'setting' ($hyperV | Set-DroverVM -Setting @{ priority = 'high'; preferredOwners = 'node1', 'node3' }).Priority 'High'
Assert-Like 'present value' (Get-DroverSetting preferredOwners -VM files).Value 'node1,node3'
$hyperV.ComputerName = (Get-DroverVM files).Node.ToUpper()
$hyperV | Remove-DroverVM
Assert-Like 'outside' (Find-DroverVM | Where-Object Clustered -eq $false | Out-String -Width 200) '*BestCare*files*Running*False*'
Assert-Like 'added' ($hyperV | Add-DroverVM -Care protected).Name 'files'

# Rules, racks and settings. A dry run says what the cluster would do.
Add-DroverRule pair separate dc01, files
Assert-Like 'replacement' (Add-DroverRule pair Together dc01, files -WhatIf 6>&1) '*in place of*'
Assert-Like 'rules' (Get-DroverRule | Out-String -Width 200) '*pair*Separate*dc01, files*'
Get-DroverRule | Remove-DroverRule
Set-DroverRack r1 node1, node2, node3 -Site north
Assert-Like 'racks' (Get-DroverRack | Out-String -Width 200) '*r1*north*node1, node2*'
Get-DroverRack | Remove-DroverRack

# Integrations. A dry run of a notification target contacts nobody.
$secret = [System.Net.NetworkCredential]::new('', $Webhook).SecurePassword
Assert-Like 'webhook' (Set-DroverIntegration Webhook chat @{ card = $false } -Secret @{ url = $secret } -WhatIf 6>&1) '*webhook chat is added*'
$mail = @{ server = $MailServer; from = 'a@corp.example'; to = 'b@corp.example', 'c@corp.example' }
Assert-Like 'email' (Set-DroverIntegration Email ops $mail -Credential ([pscredential]::new('a', $secret)) -WhatIf 6>&1) '*email ops is added*'
Assert-Like 'no integrations' @(Get-DroverIntegration).Count '0'
Assert-Like 'test of nothing' (Get-Failure { Test-DroverIntegration Email ops }) '*not set up*'
Assert-Like 'removal of nothing' (Get-Failure { Remove-DroverIntegration Email ops }) '*not set up*'
Set-DroverCluster @{ migrationBandwidth = '1GiB' }
Assert-Like 'settings' (Get-DroverSetting migrationB*).Value '1GiB'
Assert-Like 'backup' (Backup-DroverCluster "$Folder/lab.backup" | Get-Content) '# Drover backup*migrationBandwidth*'

# The cluster as a whole.
Disable-DroverFailover -For 0:30
Assert-Like 'advice' (Get-DroverCluster).ToDo '*: Enable-DroverFailover*'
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
Assert-Like 'keep' (Get-Failure { Select-DroverVMCopy dc01 -Node node1 }) '*no conflicting copy*'
Assert-Like 'dismiss' (Get-Failure { Clear-DroverMissedUpdate -Node nowhere }) '*no node*'
Assert-Like 'evacuation' (Clear-DroverNode (Get-DroverVM dc01).Node -WhatIf).Vm '*dc01*'
$null = Optimize-DroverCluster -WhatIf
foreach ($clear in 'Clear-DroverQuarantine', 'Clear-DroverFault') {
    Assert-Like $clear (Get-Failure { & $clear node9 }) '*node9*'
}
Assert-Like 'cancellation' (Get-Failure { Stop-DroverOperation 9-9 }) '*9-9*'

# Hyper-V Replica, which these VMs do not use.
Assert-Like 'no replicas' @(Get-DroverReplica).Count '0'
Assert-Like 'replica preview' (Start-DroverReplicaFailover dc01 -WhatIf).Obstacles '*highly available*'
Assert-Like 'replica test' (Get-Failure { Get-DroverVM | Test-DroverReplica }) 'DroverRefused*dc01*replica*files*'
Assert-Like 'preparation' (Set-DroverVM dc01 @{ prepareReplica = $true }).Spec.prepareReplica 'True'

# History.
Assert-Like 'operations' (Get-DroverOperation | Out-String -Width 200) '*Start*files*Completed*Drain*node1*'
$events = Get-DroverEvent -Newest 200
Assert-Like 'events' ($events | Out-String -Width 200) '*Time*Severity*operator*'
Assert-Like 'times' $events[0].At.Kind 'Local'
Assert-Like 'events of a VM' (Get-DroverEvent 1 -VM dc01 -After (Get-Date).AddHours(-1)).Subject 'dc01'
Assert-Like 'search' @(Get-DroverEvent 1 -Search 'DC01').Count '1'
Assert-Like 'search for all words' @(Get-DroverEvent -Search 'dc01 nowhere-written').Count '0'
Assert-Like 'age' (Get-DroverEvent 1 -VM dc01 -After 2d).Subject 'dc01'
Assert-Like 'future events' @(Get-DroverEvent -After (Get-Date).AddHours(1)).Count '0'
Assert-Like 'severity' @(Get-DroverEvent -Severity warning | Where-Object Severity -eq Info).Count '0'
if ($hasFailed) { exit 1 }
'all passed'
