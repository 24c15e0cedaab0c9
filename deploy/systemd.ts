import { SERVERS, type ServerKind } from "./servers.ts";

/** Returns the contents of the systemd files, keyed by file name. */
export function systemdFiles(): ReadonlyMap<string, string> {
  return new Map([
    ["mobilecoin.sysusers.conf", 'u mobilecoin - "MobileCoin servers" /var/lib/mobilecoin\n'],
    ["sgx.conf", SGX],
    ...SERVERS.map((server) => [`mobilecoin-${server.unit}@.service`, renderUnit(server)] as const),
  ]);
}

/** The drop-in for units whose enclave runs on SGX hardware. */
const SGX = `# On SGX machines, install this in /etc/systemd/system/mobilecoin-KIND@.service.d/ to give the enclave access to the SGX devices.
[Service]
PrivateDevices=no
DevicePolicy=closed
DeviceAllow=/dev/sgx_enclave rw
DeviceAllow=/dev/sgx_provision rw
SupplementaryGroups=sgx sgx_prv
BindReadOnlyPaths=-/var/run/aesmd
`;

function renderUnit({ unit, command, description, hasEnclave }: ServerKind): string {
  const devices = hasEnclave ? "# On SGX hardware, override this with the sgx.conf drop-in.\n" : "";
  return `[Unit]
Description=${description} %i
Wants=network-online.target
After=network-online.target

[Service]
Type=exec
ExecStart=mobilecoin ${command}
EnvironmentFile=/etc/mobilecoin/%i.env
# Optional settings for this server only, if several servers share the name and its directory.
EnvironmentFile=-/etc/mobilecoin/%i.${unit}.env
User=mobilecoin
Group=mobilecoin
StateDirectory=mobilecoin/%i
StateDirectoryMode=0700
WorkingDirectory=/var/lib/mobilecoin/%i
UMask=0077
LimitNOFILE=65536

Restart=always
RestartSec=5
# The server stops its own enclave after in-flight requests have finished.
KillMode=mixed
TimeoutStopSec=60

${devices}PrivateDevices=yes
PrivateTmp=yes
ProtectSystem=strict
ProtectHome=yes
ProtectClock=yes
ProtectHostname=yes
ProtectControlGroups=yes
ProtectKernelLogs=yes
ProtectKernelModules=yes
ProtectKernelTunables=yes
ProtectProc=invisible
NoNewPrivileges=yes
CapabilityBoundingSet=
AmbientCapabilities=
LockPersonality=yes
RestrictNamespaces=yes
RestrictRealtime=yes
RestrictSUIDSGID=yes
RestrictAddressFamilies=AF_INET AF_INET6 AF_UNIX
RemoveIPC=yes
SystemCallArchitectures=native
SystemCallFilter=@system-service
SystemCallFilter=~@privileged @resources
SystemCallErrorNumber=EPERM
# MemoryDenyWriteExecute is omitted because Node.js uses a JIT compiler.

[Install]
WantedBy=multi-user.target
`;
}
