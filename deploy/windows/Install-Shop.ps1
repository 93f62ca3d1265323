#Requires -RunAsAdministrator
<#
.SYNOPSIS
Installs a voter as a Windows service, with its settings, recovery actions and firewall rule.
.PARAMETER AllowFrom
The IP addresses of all members, including replicas. The firewall rule opens the cluster port only to them.
.EXAMPLE
.\Install-Shop.ps1 -Member n1 -Members @{ n1 = 'shop1:7101'; n2 = 'shop2:7101'; n3 = 'shop3:7101' } -AllowFrom 10.0.0.1, 10.0.0.2, 10.0.0.3
#>
param(
    [Parameter(Mandatory)] [string] $Member,
    [Parameter(Mandatory)] [hashtable] $Members,
    # Change this before the first start: data directories and certificates are bound to it.
    [string] $ClusterId = 'failover',
    [string] $Program = 'C:\Program Files\Shop\Web.exe',
    [string] $DataDirectory = "$env:ProgramData\Shop",
    # Not a subnet, because whoever reaches the cluster port can join the cluster and stop its leaders.
    [Parameter(Mandatory, HelpMessage = 'The IP addresses of all members, including replicas')] [ipaddress[]] $AllowFrom
)
$ErrorActionPreference = 'Stop'
$name = 'Shop'
if (-not $Members.ContainsKey($Member)) { throw "Member '$Member' is not in the list of members." }
if ($AllowFrom -contains [ipaddress]::Any -or $AllowFrom -contains [ipaddress]::IPv6Any) {
    throw 'AllowFrom must list the IP addresses of the members, not 0.0.0.0 or ::.'
}
$port = ($Members[$Member] -split ':')[-1]

New-Service -Name $name -BinaryPathName "`"$Program`"" -StartupType Automatic | Out-Null
sc.exe config $name obj= "NT SERVICE\$name" | Out-Null
sc.exe failure $name reset= 3600 actions= restart/1000/restart/1000/restart/5000 | Out-Null

New-Item -ItemType Directory -Force -Path $DataDirectory | Out-Null
# S-1-5-32-544 is the Administrators group, whose name depends on the language of Windows.
icacls $DataDirectory /inheritance:r /grant "NT SERVICE\${name}:(OI)(CI)F" '*S-1-5-32-544:(OI)(CI)F' | Out-Null
if ($LASTEXITCODE -ne 0) { throw "The permissions of $DataDirectory could not be set." }

# These variables apply only to this service.
$environment = @(
    "Failover__ClusterId=$ClusterId"
    "Failover__Member=$Member"
    "Failover__ListenAddress=*:$port"
    "Failover__DataDirectory=$DataDirectory"
    "AuditTrail__File=$DataDirectory\audit.jsonl" # The application passes this to AddAuditFile.
    'Failover__TrustNetwork=true' # The firewall rule below allows only members on the cluster port.
    'ASPNETCORE_URLS=http://127.0.0.1:8080'
) + ($Members.GetEnumerator() | ForEach-Object { "Failover__Members__$($_.Key)=$($_.Value)" })
New-ItemProperty -Path "HKLM:\SYSTEM\CurrentControlSet\Services\$name" -Name Environment -PropertyType MultiString -Value $environment -Force | Out-Null

New-NetFirewallRule -DisplayName "$name members" -Direction Inbound -Protocol TCP -LocalPort $port `
    -RemoteAddress $AllowFrom.IPAddressToString -Action Allow | Out-Null
Start-Service $name
Get-Service $name
