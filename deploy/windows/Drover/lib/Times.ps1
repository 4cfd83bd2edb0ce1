# Times and durations. An agent parses text, so that it means the same as in the command and the web UI.

function Get-LocalZoneName {
    $zone = [TimeZoneInfo]::Local
    if ($zone.SupportsDaylightSavingTime) {
        return $zone.Id
    }
    # Windows keeps the zone's name when its daylight saving adjustment is turned off.
    'UTC' + [DateTimeOffset]::Now.ToString('zzz', [cultureinfo]::InvariantCulture)
}

function Format-LocalTime {
    param([datetime] $Time)

    $Time.ToLocalTime().ToString("ddd yyyy-MM-dd HH:mm:ss 'UTC'zzz", [cultureinfo]::InvariantCulture)
}

# Rewrites the UTC timestamps in one of the cluster's messages.
function ConvertTo-LocalText {
    param([string] $Text)

    foreach ($found in [regex]::Matches($Text, '(?<= )\d{4}-\d\d-\d\dT\d\d:\d\d:[\d.]+Z')) {
        $time = $found.Value -as [datetime]
        if ($time) { $Text = $Text.Replace($found.Value, (Format-LocalTime -Time $time)) }
    }
    $Text
}

# PowerShell takes an unquoted 2d for a decimal number.
function ConvertTo-TypedText {
    param([object] $Value)

    if ($Value -is [decimal]) { "$([double] $Value)d" } else { "$Value" }
}

# Returns a DateTime, a DateTimeOffset or text as a timestamp for the API. After is the start of a period that Value ends.
function Resolve-Time {
    param([System.Management.Automation.PSCmdlet] $Caller, [object] $Value, [string] $Kind = 'Past', [string] $After)

    if ($Value -is [DateTimeOffset]) {
        $time = $Value.UtcDateTime
    } elseif ($Value -is [datetime]) {
        $time = $Value
    } else {
        $request = @{ text = ConvertTo-TypedText -Value $Value; kind = $Kind; timeZone = Get-LocalZoneName }
        if ($After) { $request.after = $After }
        try {
            return ([datetime] (Invoke-Method -Method 'ParseTime' -Request $request).time).ToUniversalTime().ToString('o')
        } catch {
            $failure = $_
        }
        # Existing scripts may use PowerShell's own forms, such as 1/9/2027.
        try {
            $time = [datetime] $request.text
        } catch {
            $Caller.ThrowTerminatingError($failure)
        }
        $isDate = $request.text -match '\d{4}|/'
        $isTimeOfDay = $request.text -match '^[\d: ]+([ap]m)?$'
        if (-not ($isDate -or $isTimeOfDay) -or ($Kind -eq 'Future' -and (Get-PlanObstacle -Time $time))) {
            $Caller.ThrowTerminatingError($failure)
        }
        Write-Warning -Message "PowerShell reads '$Value' as $(Format-LocalTime -Time $time.ToUniversalTime())."
    }
    if ($Kind -eq 'Future' -and ($obstacle = Get-PlanObstacle -Time $time)) {
        $Caller.ThrowTerminatingError((New-Failure -Message $obstacle -Kind 'Usage'))
    }
    $time.ToUniversalTime().ToString('o')
}

# Says why nothing can be planned for a time. An older cluster would take a past time for now.
function Get-PlanObstacle {
    param([datetime] $Time)

    if ($Time.Kind -ne 'Utc' -and [TimeZoneInfo]::Local.IsInvalidTime($Time)) {
        "$($Time.ToString('s')) does not exist, because daylight saving time begins. Choose another time."
    } elseif ($Time.ToUniversalTime() -lt [datetime]::UtcNow.AddSeconds(-30)) {
        "$(Format-LocalTime -Time $Time.ToUniversalTime()) has passed. Choose a later time."
    }
}

# Returns the seconds of a TimeSpan, of its text such as 0:30, or of a duration such as 30m.
function Resolve-Duration {
    param([System.Management.Automation.PSCmdlet] $Caller, [object] $Value)

    $span = if ($Value -is [timespan] -or $Value -is [string]) { $Value -as [timespan] }
    if ($null -ne $span) {
        return $span.TotalSeconds
    }
    (Invoke-Query -Caller $Caller -Method 'ParseTime' -Request @{ text = ConvertTo-TypedText -Value $Value; kind = 'Duration' }).duration
}
