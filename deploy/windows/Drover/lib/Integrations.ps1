# The BMCs, notification targets and domain that all hosts use.

function Get-DroverIntegration {
    <#
    .SYNOPSIS
    Lists the BMCs, notification targets and the domain in the cluster's settings, without their secrets.

    .EXAMPLE
    Get-DroverIntegration
    #>
    [CmdletBinding()]
    [OutputType('Drover.Integration')]
    param()

    foreach ($each in (Invoke-Query -Caller $PSCmdlet -Method 'GetConfig').integrations) {
        $settings = [ordered] @{}
        foreach ($entry in $each.values) {
            $settings[$entry.key] = ConvertTo-Harmless -Text $entry.value
        }
        [pscustomobject] @{ PSTypeName = 'Drover.Integration'; Type = $each.type; Name = $each.name; Secrets = $each.secretNames; Settings = [pscustomobject] $settings }
    }
}

function Set-DroverIntegration {
    <#
    .SYNOPSIS
    Tests a BMC, a notification target or a domain, and adds or changes it if the test passes.

    .DESCRIPTION
    For a new BMC, -WhatIf shows the fingerprint of its certificate. Compare it, and add it as the setting 'fingerprint'.

    .PARAMETER Type
    Bmc, Email, Webhook or Domain.

    .PARAMETER Name
    The host of a BMC, a name for a notification target, or the DNS name of a domain.

    .PARAMETER Setting
    The settings to change. An empty value removes one.

    .PARAMETER Credential
    The user and password for a BMC or a mail server. A new address requires it again.

    .PARAMETER Secret
    Secrets as secure strings: 'password', or a webhook's 'url' and 'token'.

    .PARAMETER Reason
    The reason for the change, which is recorded in the events.

    .EXAMPLE
    Set-DroverIntegration Bmc hv1 @{ url = 'https://hv1-bmc' } -Credential (Get-Credential) -WhatIf

    .EXAMPLE
    Set-DroverIntegration Webhook teams -Secret @{ url = Read-Host -AsSecureString }
    #>
    [CmdletBinding(SupportsShouldProcess)]
    param(
        [Parameter(Mandatory, Position = 0)] [ValidateSet('Bmc', 'Email', 'Webhook', 'Domain')] [string] $Type,
        [Parameter(Mandatory, Position = 1)] [string] $Name,
        [Parameter(Position = 2)] [hashtable] $Setting = @{},
        [pscredential] $Credential,
        [hashtable] $Secret = @{},
        [string] $Reason
    )

    $values = @{}
    $secrets = @{}
    foreach ($key in $Setting.Keys) {
        $values[$key] = $Setting[$key] -join ','
    }
    foreach ($key in $Secret.Keys) {
        $secrets[$key] = [System.Net.NetworkCredential]::new('', $Secret[$key]).Password
    }
    if ($Credential) {
        $values.user = $Credential.UserName
        $secrets.password = $Credential.GetNetworkCredential().Password
    }
    $request = @{ type = $Type; name = $Name; values = $values; secrets = $secrets }
    Invoke-Change -Caller $PSCmdlet -Target "$Type $Name" -Action 'set the integration' -Method 'SetIntegration' -Request $request -Reason $Reason
}

function Test-DroverIntegration {
    <#
    .SYNOPSIS
    Tests integrations from the coordinator. It sends test messages, and never switches a host's power.

    .PARAMETER Type
    Bmc, Email, Webhook or Domain. Accepts pipeline input.

    .PARAMETER Name
    The name of the integration. Accepts pipeline input.

    .EXAMPLE
    Get-DroverIntegration | Test-DroverIntegration
    #>
    [CmdletBinding(SupportsShouldProcess)]
    param(
        [Parameter(Mandatory, Position = 0, ValueFromPipelineByPropertyName)] [string] $Type,
        [Parameter(Mandatory, Position = 1, ValueFromPipelineByPropertyName)] [string] $Name
    )

    process {
        Invoke-Change -Caller $PSCmdlet -Target "$Type $Name" -Action 'test the integration' -Method 'SetIntegration' -Request @{ type = $Type; name = $Name }
    }
}

function Remove-DroverIntegration {
    <#
    .SYNOPSIS
    Removes integrations from all hosts.

    .PARAMETER Type
    Bmc, Email, Webhook or Domain. Accepts pipeline input.

    .PARAMETER Name
    The name of the integration. Accepts pipeline input.

    .PARAMETER Reason
    The reason for the change, which is recorded in the events.

    .EXAMPLE
    Remove-DroverIntegration Email ops
    #>
    [CmdletBinding(SupportsShouldProcess)]
    param(
        [Parameter(Mandatory, Position = 0, ValueFromPipelineByPropertyName)] [string] $Type,
        [Parameter(Mandatory, Position = 1, ValueFromPipelineByPropertyName)] [string] $Name,
        [string] $Reason
    )

    process {
        Invoke-Change -Caller $PSCmdlet -Target "$Type $Name" -Action 'remove the integration' -Method 'RemoveIntegration' -Request @{ type = $Type; name = $Name } -Reason $Reason
    }
}
