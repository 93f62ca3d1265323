// Ports that are reserved for a process, and signals to it, need Linux or macOS.
[assembly: System.Runtime.Versioning.UnsupportedOSPlatform("windows")]
