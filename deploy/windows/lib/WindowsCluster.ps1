# Reads this host's Windows failover cluster for the installer, the uninstaller and the host test. It needs no
# FailoverClusters module, which a node may lack.

# Does not ask the cluster, which may be silent. The feature alone leaves its service disabled. An administrator may
# have disabled the service of a node too, but that node still has its cluster's name.
function Test-WindowsClusterNode {
    $service = Get-Service -Name 'ClusSvc' -ErrorAction SilentlyContinue
    if ($null -eq $service) {
        return $false
    }
    $joined = Get-ItemProperty -Path 'HKLM:\SYSTEM\CurrentControlSet\Services\ClusSvc\Parameters' -Name 'ClusterName' -ErrorAction SilentlyContinue
    "$($service.StartType)" -ne 'Disabled' -or ($null -ne $joined -and [bool] $joined.ClusterName)
}

# Returns false if the cluster does not answer.
function Test-WindowsNodePaused {
    if (-not (Test-WindowsClusterNode)) {
        return $false
    }
    $paused = 2
    try {
        $nodes = @(Get-CimInstance -Namespace 'root\MSCluster' -ClassName 'MSCluster_Node' -OperationTimeoutSec 30)
        @($nodes | Where-Object { $_.Name -eq $env:COMPUTERNAME -and $_.State -eq $paused }).Count -gt 0
    } catch {
        Write-Verbose "The Windows cluster does not answer. $_"
        $false
    }
}

# Returns nothing if this host is in no cluster. Otherwise it returns the cluster's Name and the computer names of its
# OtherNodes, including those that are down, or the Trouble that kept it from answering.
function Get-WindowsCluster {
    if (-not (Test-WindowsClusterNode)) {
        return
    }
    try {
        $clusters = @(Get-CimInstance -Namespace 'root\MSCluster' -ClassName 'MSCluster_Cluster' -OperationTimeoutSec 30)
        $nodes = @(Get-CimInstance -Namespace 'root\MSCluster' -ClassName 'MSCluster_Node' -OperationTimeoutSec 30 | ForEach-Object { $_.Name })
        if ($clusters.Count -eq 0 -or $env:COMPUTERNAME -notin $nodes) {
            throw "It does not list $env:COMPUTERNAME as a node."
        }
        @{ Name = $clusters[0].Name; OtherNodes = @($nodes -ne $env:COMPUTERNAME | Sort-Object); Trouble = $null }
    } catch {
        @{ Name = $null; OtherNodes = @(); Trouble = "This host is a node of a Windows failover cluster, but that cluster does not answer: $("$_".Trim())" }
    }
}
