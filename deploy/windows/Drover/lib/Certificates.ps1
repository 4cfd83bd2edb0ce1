# Reads the PEM files that "drover certs issue" writes.

$trustSource = Join-Path -Path $PSScriptRoot -ChildPath 'AgentTrust.cs'

# Returns the Base64 text of each block with this label.
function Read-PemBlock {
    param([string] $Path, [string] $Label)

    $text = [string] (Get-Content -LiteralPath $Path -Raw -ErrorAction Stop)
    $blocks = [regex]::Matches($text, "-----BEGIN $Label-----([^-]+)-----END")
    if ($blocks.Count -eq 0) {
        throw "$Path has no $Label. Use a file that 'drover certs issue' has written."
    }
    foreach ($block in $blocks) {
        $block.Groups[1].Value
    }
}

function Read-Certificate {
    param([string] $Path)

    foreach ($block in (Read-PemBlock -Path $Path -Label 'CERTIFICATE')) {
        [System.Security.Cryptography.X509Certificates.X509Certificate2]::new([Convert]::FromBase64String($block))
    }
}

# Returns the file's first certificate with its key.
function Read-ClientCertificate {
    param([string] $Path)

    $key = @(Read-PemBlock -Path $Path -Label 'PRIVATE KEY')[0]
    if ($PSVersionTable.PSEdition -eq 'Core') {
        $text = Get-Content -LiteralPath $Path -Raw
        $joined = [System.Security.Cryptography.X509Certificates.X509Certificate2]::CreateFromPem($text, $text)
    } else {
        $extensions = [System.Security.Cryptography.X509Certificates.ECDsaCertificateExtensions]
        if ($null -eq $extensions.GetMethod('CopyWithPrivateKey')) {
            throw "Reading the key in $Path needs .NET Framework 4.7.2 or PowerShell 7. Install one, or use -Certificate."
        }
        $format = [System.Security.Cryptography.CngKeyBlobFormat]::Pkcs8PrivateBlob
        $imported = [System.Security.Cryptography.CngKey]::Import([Convert]::FromBase64String($key), $format)
        $exportable = [BitConverter]::GetBytes(3)
        $imported.SetProperty([System.Security.Cryptography.CngProperty]::new('Export Policy', $exportable, 'Persist'))
        $signer = [System.Security.Cryptography.ECDsaCng]::new($imported)
        $public = @(Read-Certificate -Path $Path)[0]
        $joined = $extensions::CopyWithPrivateKey($public, $signer)
    }
    # TLS on Windows cannot use a key that is only in memory. An import from PKCS #12 gives it one that it can.
    [System.Security.Cryptography.X509Certificates.X509Certificate2]::new($joined.Export('Pkcs12'))
}

# Returns the check of a server's certificate against the authorities in the file.
function Read-AgentTrust {
    param([string] $Path)

    if ($null -eq ('Drover.AgentTrust' -as [type])) {
        Add-Type -LiteralPath $trustSource -IgnoreWarnings -WarningAction SilentlyContinue -ErrorAction Stop
    }
    $authorities = [System.Security.Cryptography.X509Certificates.X509Certificate2Collection]::new()
    foreach ($certificate in (Read-Certificate -Path $Path)) {
        if ($certificate.Subject -eq $certificate.Issuer) {
            $null = $authorities.Add($certificate)
        }
    }
    [Drover.AgentTrust]::Of($authorities)
}
