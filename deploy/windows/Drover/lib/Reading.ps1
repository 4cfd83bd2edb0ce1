# The commands that only read.

# Disarms terminal codes.
function ConvertTo-Harmless {
    param([string] $Text)

    $Text -replace '\p{Cc}', ' '
}

# Makes a call whose failure ends the caller.
function Invoke-Query {
    param([System.Management.Automation.PSCmdlet] $Caller, [string] $Method, [hashtable] $Request = @{})

    try {
        Invoke-Method -Method $Method -Request $Request
    } catch {
        $Caller.ThrowTerminatingError($_)
    }
}

# Makes one object of messages of the API, with the names, times and type that PowerShell expects.
function ConvertTo-DroverObject {
    param([object[]] $Message, [string] $Type)

    $fields = [ordered] @{ PSTypeName = "Drover.$Type" }
    # This runs for each field of thousands of VMs, where a pipeline or a call costs more than the rest.
    foreach ($part in $Message) {
        foreach ($property in $part.PSObject.Properties) {
            $name = $property.Name
            $value = $property.Value
            if ($name -cmatch '^(at|since|deadline)$|(At|Until)$') {
                $value = ([datetime] $value).ToLocalTime()
            } elseif ($value -is [string] -and $value -match '\p{Cc}') {
                $value = ConvertTo-Harmless -Text $value
            }
            $fields[$name.Substring(0, 1).ToUpperInvariant() + $name.Substring(1)] = $value
        }
    }
    [pscustomobject] $fields
}

# Returns the items of one list, from all pages of an answer.
function Get-Listed {
    param([string] $Method, [string] $List, [hashtable] $Request = @{})

    $request.pageSize = 2000
    do {
        $page = Invoke-Method -Method $Method -Request $request
        if ($page.health -eq 'NoCoordinator' -and -not $request.pageToken) {
            Write-Warning -Message 'The cluster has no coordinator, so this may be out of date.'
        }
        $page.$List
        $request.pageToken = $page.nextPageToken
    } while ($request.pageToken)
}

# Returns the items that match any pattern. As with Get-VM, a plain name that matches nothing is an error.
function Select-Named {
    param([object[]] $Item, [string[]] $Pattern, [string] $Type, [System.Management.Automation.PSCmdlet] $Caller)

    foreach ($each in $Pattern) {
        $found = @($Item | Where-Object { $_.name -eq $each -or $_.name -like $each })
        if ($found.Count -eq 0 -and -not [WildcardPattern]::ContainsWildcardCharacters($each)) {
            $Caller.WriteError((New-Failure -Message "'$each' was not found. Run $($Caller.MyInvocation.MyCommand.Name) without a name to list all." -Kind 'Usage'))
        }
        foreach ($one in $found) {
            ConvertTo-DroverObject -Message $one -Type $Type
        }
    }
}

function Get-DroverCluster {
    <#
    .SYNOPSIS
    Shows the cluster's health, coordinator, quorum and problems, and what to do about them.

    .EXAMPLE
    (Get-DroverCluster).Health -eq 'Healthy'
    #>
    [CmdletBinding()]
    [OutputType('Drover.Cluster')]
    param()

    $status = Invoke-Query -Caller $PSCmdlet -Method 'GetStatus' -Request @{ pageSize = 1; only = @{} }
    $toDo = for ($at = 0; $at -lt @($status.toDo).Count; $at++) {
        ConvertTo-RemedyText -Steps $status.problemDetails[$at].remedySteps -Text $status.toDo[$at]
    }
    [pscustomobject] @{
        PSTypeName  = 'Drover.Cluster'
        Name        = $status.cluster
        Health      = $status.health
        Coordinator = $status.coordinator
        Quorum      = $status.quorum.text
        Problems    = @($status.problems -replace '\p{Cc}', ' ')
        ToDo        = @($toDo | Where-Object { $_ })
    }
}

function Get-DroverNode {
    <#
    .SYNOPSIS
    Lists nodes.

    .PARAMETER Name
    Names, with or without wildcards. Default: all.

    .EXAMPLE
    Get-DroverNode | Where-Object State -ne Up
    #>
    [CmdletBinding()]
    [OutputType('Drover.Node')]
    param([Parameter(Position = 0, ValueFromPipeline)] [SupportsWildcards()] [string[]] $Name = '*')

    begin {
        try {
            $nodes = @(Get-Listed -Method 'GetStatus' -List 'nodes' -Request @{ only = @{} })
        } catch {
            $PSCmdlet.ThrowTerminatingError($_)
        }
    }
    process {
        Select-Named -Item $nodes -Pattern $Name -Type 'Node' -Caller $PSCmdlet
    }
}

function Get-DroverVM {
    <#
    .SYNOPSIS
    Lists clustered VMs.

    .PARAMETER Name
    Names, with or without wildcards. Default: all.

    .PARAMETER Node
    Lists only the VMs on this node. Accepts nodes from the pipeline. If you pipe in VMs from Get-VM instead, those VMs
    are listed.

    .EXAMPLE
    Get-DroverNode hv1 | Get-DroverVM sql*
    #>
    [CmdletBinding()]
    [OutputType('Drover.VM')]
    param(
        [Parameter(Position = 0)] [SupportsWildcards()] [string[]] $Name = '*',
        [Parameter(ValueFromPipeline)] [ValidateNotNullOrEmpty()] [object] $Node
    )

    begin {
        $hasPattern = $Name | Where-Object { [WildcardPattern]::ContainsWildcardCharacters($_) -or $_.Contains('`') }
        $request = if ($hasPattern) { @{} } else { @{ only = @{ names = $Name } } }
        try {
            $all = @(Get-Listed -Method 'GetStatus' -List 'vms' -Request $request)
        } catch {
            $PSCmdlet.ThrowTerminatingError($_)
        }
        $vms = @(Select-Named -Item $all -Pattern $Name -Type 'VM' -Caller $PSCmdlet)
    }
    process {
        if ($Node.VMName) {
            return $vms | Where-Object { $_.Name -eq $Node.VMName }
        }
        $owner = @($Node | ForEach-Object { if ($_ -is [string]) { $_ } else { $_.Name } })
        $vms | Where-Object { $null -eq $Node -or $owner -contains $_.Node }
    }
}

function Get-DroverOperation {
    <#
    .SYNOPSIS
    Lists operations, such as drains, migrations, starts and stops, newest first.

    .PARAMETER Id
    The IDs of the operations to show. Default: all.

    .PARAMETER Wait
    Waits until the operations end. Reports an error if an operation does not complete.

    .EXAMPLE
    Get-DroverOperation | Where-Object State -eq Running | Get-DroverOperation -Wait
    #>
    [CmdletBinding(DefaultParameterSetName = 'All')]
    [OutputType('Drover.Operation')]
    param(
        [Parameter(ParameterSetName = 'Id', Mandatory, Position = 0, ValueFromPipelineByPropertyName)] [string[]] $Id,
        [Parameter(ParameterSetName = 'Id')] [switch] $Wait
    )

    process {
        try {
            if (-not $Id) {
                foreach ($operation in (Get-Listed -Method 'ListOperations' -List 'operations')) {
                    ConvertTo-DroverObject -Message $operation -Type 'Operation'
                }
            }
            foreach ($each in $Id) {
                $answer = Invoke-Method -Method 'GetOperation' -Request @{ id = $each }
                Write-Operation -Operation $answer.operation -Wait $Wait
            }
        } catch {
            $PSCmdlet.WriteError($_)
        }
    }
}

function Get-DroverEvent {
    <#
    .SYNOPSIS
    Lists the latest events of all nodes, the oldest first.

    .PARAMETER Newest
    The maximum number of events to return, after filtering.

    .PARAMETER VM
    Only events about this VM.

    .PARAMETER Node
    Only events about this node.

    .PARAMETER After
    Only events from this time on.

    .PARAMETER Severity
    The minimum severity to show.

    .PARAMETER Search
    Only events with all of these words in their subject, text or user. Ignores case.

    .EXAMPLE
    Get-DroverEvent -Node hv1 -Severity Warning -After (Get-Date).AddHours(-8)
    #>
    [CmdletBinding()]
    [OutputType('Drover.Event')]
    param(
        [Parameter(Position = 0)] [ValidateRange(1, 10000)] [int] $Newest = 100,
        [string] $VM,
        [string] $Node,
        [ValidateNotNullOrEmpty()] [object] $After,
        [ValidateSet('Info', 'Warning', 'Error')] [string] $Severity,
        [string] $Search
    )

    $request = @{ limit = $Newest; vm = $VM; node = $Node }
    if ($After) {
        $request.since = Resolve-Time -Caller $PSCmdlet -Value $After
    }
    if ($Severity) {
        $request.leastSeverity = @{ Info = 'Info'; Warning = 'Warning'; Error = 'Error' }[$Severity]
    }
    if ($Search) {
        $request.words = $Search
    }
    $answer = Invoke-Query -Caller $PSCmdlet -Method 'ListEvents' -Request $request
    if ($answer.silentNodes) {
        Write-Warning -Message "The latest events of these nodes may be missing: $($answer.silentNodes -join ', ')"
    }
    foreach ($each in $answer.events) {
        ConvertTo-DroverObject -Message $each -Type 'Event'
    }
}
