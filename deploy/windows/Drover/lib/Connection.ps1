# The session's way to its cluster.

$script:connection = $null

function Get-DefaultCredentialFile {
    $own = "$env:ProgramData\Drover\data\tls\admin.pem"
    if ($env:DROVER_CREDENTIALS) {
        $env:DROVER_CREDENTIALS
    } elseif (Test-Path -LiteralPath $own -ErrorAction SilentlyContinue) {
        $own
    }
}

function Connect-DroverCluster {
    <#
    .SYNOPSIS
    Selects the cluster that the other Drover cmdlets in this session connect to.

    .DESCRIPTION
    By default, the cmdlets connect to the local agent on port 7480. They use the credentials file in
    DROVER_CREDENTIALS, or else this host's administrator credentials. An agent accepts remote connections only if the
    "http" address in its configuration allows them.

    .PARAMETER Agent
    The agents, as NAME, NAME:PORT or a URL. PORT is the HTTP port, by default 7480. If an agent is unreachable, the
    next agent is tried.

    .PARAMETER CredentialFile
    For a secured cluster: a credentials file from "drover certs issue". Default: DROVER_CREDENTIALS, or this host's
    admin.pem if you have permission to read it.

    .PARAMETER Certificate
    A certificate with its private key, for example from Cert:\CurrentUser\My, to use instead of -CredentialFile.

    .PARAMETER AuthorityFile
    With -Certificate: the cluster's ca.pem.

    .PARAMETER TimeoutSec
    How many seconds to wait for an agent's response, and for the election of a coordinator.

    .EXAMPLE
    Connect-DroverCluster hv1, hv2, hv3 -CredentialFile ~\night-shift.pem
    #>
    [CmdletBinding(DefaultParameterSetName = 'File')]
    [OutputType('Drover.Cluster')]
    param(
        [Parameter(Position = 0)] [ValidateNotNullOrEmpty()] [string[]] $Agent = @('127.0.0.1', [Net.Dns]::GetHostName()),
        [Parameter(ParameterSetName = 'File')] [string] $CredentialFile = (Get-DefaultCredentialFile),
        [Parameter(ParameterSetName = 'Store', Mandatory)]
        [System.Security.Cryptography.X509Certificates.X509Certificate2] $Certificate,
        [Parameter(ParameterSetName = 'Store', Mandatory)] [string] $AuthorityFile,
        [ValidateRange(1, 3600)] [int] $TimeoutSec = 30
    )

    # If this fails, later commands must not go on with the former cluster.
    $script:connection = @{ Agents = @() }
    if ($null -eq $Certificate -and $CredentialFile) {
        $Certificate = Read-ClientCertificate -Path $CredentialFile
        $AuthorityFile = $CredentialFile
    }
    $trust = if ($AuthorityFile) { Read-AgentTrust -Path $AuthorityFile }
    # Windows PowerShell may offer only protocols that agents refuse. With 0, the system chooses.
    $protocols = [int] [System.Net.ServicePointManager]::SecurityProtocol
    if ($AuthorityFile -and $protocols -ne 0) {
        [System.Net.ServicePointManager]::SecurityProtocol = $protocols -bor [int] [System.Net.SecurityProtocolType]::Tls12
    }
    $scheme = if ($AuthorityFile) { 'https' } else { 'http' }
    $urls = foreach ($name in $Agent) {
        if ($name -match '^https?://') {
            $name.TrimEnd('/')
        } elseif ($name -match ':\d+$') {
            "${scheme}://$name"
        } else {
            "${scheme}://${name}:7480"
        }
    }
    $script:connection = @{ Agents = @($urls); Certificate = $Certificate; Trust = $trust; TimeoutSec = $TimeoutSec }
    Get-DroverCluster
}

# Makes one request, and returns its status and text. Throws if there is no answer.
function Send-Request {
    param([string] $Url, [byte[]] $Body, [string] $Key)

    # Invoke-RestMethod cannot trust an authority that the system does not know.
    $request = [System.Net.WebRequest]::CreateHttp($Url)
    $request.Method = 'POST'
    $request.ContentType = 'application/json'
    $request.Timeout = $script:connection.TimeoutSec * 1000
    $request.ReadWriteTimeout = $request.Timeout
    $request.AllowAutoRedirect = $false
    $request.Proxy = $null
    $request.Headers.Add('Idempotency-Key', $Key)
    if ($null -ne $script:connection.Certificate) {
        $null = $request.ClientCertificates.Add($script:connection.Certificate)
        $request.ServerCertificateValidationCallback = $script:connection.Trust
    }
    try {
        $stream = $request.GetRequestStream()
        $stream.Write($Body, 0, $Body.Length)
        $stream.Dispose()
        $response = $request.GetResponse()
    } catch [System.Net.WebException] {
        $response = $_.Exception.Response
        if ($null -eq $response) {
            throw
        }
    }
    try {
        $reader = [System.IO.StreamReader]::new($response.GetResponseStream(), [System.Text.Encoding]::UTF8)
        @{ Status = [int] $response.StatusCode; Text = $reader.ReadToEnd() }
    } finally {
        $response.Dispose()
    }
}

function New-Failure {
    param([string] $Message, [string] $Kind)

    $exception = [InvalidOperationException]::new(($Message -replace '[\p{Cc}-[\n]]', ' '))
    [System.Management.Automation.ErrorRecord]::new($exception, "Drover$Kind", 'InvalidOperation', $null)
}

function ConvertTo-Failure {
    param([hashtable] $Answer)

    if ($Answer.Text -notmatch '^\s*\{') {
        return (New-Failure -Message "HTTP status $($Answer.Status): $($Answer.Text)" -Kind 'Failed')
    }
    $problem = ConvertFrom-Json -InputObject $Answer.Text
    $lines = @(ConvertTo-LocalText -Text "$($problem.what): $($problem.why)")
    if ($problem.remedies) {
        $lines += 'To do: ' + (ConvertTo-RemedyText -Steps $problem.remedySteps -Text ($problem.remedies -join '; '))
    }
    New-Failure -Message ($lines -join "`n") -Kind $problem.kind
}

# A retry says how long ago the first try was, so that a new coordinator can tell that it may have taken effect.
function ConvertTo-Body {
    param([hashtable] $Request, [timespan] $Elapsed, [bool] $IsRetry)

    if ($IsRetry -and $Request.context) {
        $Request.context.retryAfter = [Math]::Ceiling($Elapsed.TotalSeconds)
    }
    , [System.Text.Encoding]::UTF8.GetBytes((ConvertTo-Json -InputObject $Request -Depth 6 -Compress))
}

# Calls a method of the API on the first agent that can answer. All attempts have one key, so they take effect once.
function Invoke-Method {
    param([string] $Method, [hashtable] $Request, [string] $Key = [guid]::NewGuid().ToString())

    if ($null -eq $script:connection) {
        try {
            $null = Connect-DroverCluster -ErrorAction Stop
        } catch {
            $script:connection = $null
            throw
        }
    }
    $isRetry = $false
    $watch = [System.Diagnostics.Stopwatch]::StartNew()
    while ($true) {
        $busy = $null
        $silent = @()
        foreach ($agent in $script:connection.Agents) {
            if ($Request.secrets.Count -gt 0 -and $agent -notlike 'https://*') {
                $silent += "${agent}: secrets are sent only to a secured cluster"
                continue
            }
            Write-Verbose -Message "$Method at $agent"
            try {
                $body = ConvertTo-Body -Request $Request -Elapsed $watch.Elapsed -IsRetry $isRetry
                $isRetry = $true
                $answer = Send-Request -Url "$agent/api/v1/$Method" -Body $body -Key $Key
            } catch {
                $silent += "${agent}: $($_.Exception.GetBaseException().Message)"
                continue
            }
            if ($answer.Status -eq 200) {
                $script:connection.Agents = @($agent) + @($script:connection.Agents -ne $agent)
                return (ConvertFrom-Json -InputObject $answer.Text)
            }
            if ($answer.Status -ne 503) {
                throw (ConvertTo-Failure -Answer $answer)
            }
            $busy = $answer
        }
        if ($null -eq $busy) {
            $remedy = 'To do: specify the agents with Connect-DroverCluster. For a secured cluster, add -CredentialFile.'
            throw (New-Failure -Message ((@('No agent is reachable.') + $silent + $remedy) -join "`n") -Kind 'Unreachable')
        }
        if ($watch.Elapsed.TotalSeconds -gt $script:connection.TimeoutSec) {
            throw (ConvertTo-Failure -Answer $busy)
        }
        Start-Sleep -Milliseconds 500
    }
}
