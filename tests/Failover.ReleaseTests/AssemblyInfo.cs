// Port reservations and signals require Linux or macOS.
[assembly: System.Runtime.Versioning.UnsupportedOSPlatform("windows")]
