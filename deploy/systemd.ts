import { SERVERS, type ServerKind } from "./servers.ts";

/** Returns the contents of the systemd files, keyed by file name. */
export function systemdFiles(): ReadonlyMap<string, string> {
  return new Map([
    ["mobilecoin.sysusers.conf", 'u mobilecoin - "MobileCoin servers" /var/lib/mobilecoin\n'],
    ["sgx.conf", SGX],
    ["mobilecoin-fog.service", renderUnit(FOG)],
    ...SERVERS.map((server) => [`mobilecoin-${server.unit}@.service`, renderTemplate(server)] as const),
  ]);
}

/** The drop-in for units whose enclave runs on SGX hardware. */
const SGX = `# On SGX machines, install this in /etc/systemd/system/mobilecoin-KIND@.service.d/ to give the enclave access to the SGX devices.
# For mobilecoin-fog.service, the directory is /etc/systemd/system/mobilecoin-fog.service.d/.
[Service]
PrivateDevices=no
DevicePolicy=closed
DeviceAllow=/dev/sgx_enclave rw
DeviceAllow=/dev/sgx_provision rw
SupplementaryGroups=sgx sgx_prv
BindReadOnlyPaths=-/var/run/aesmd
`;

interface Unit {
  readonly description: string;
  readonly command: string;
  /** The lines that set the unit's variables. */
  readonly environment: string;
  /**
   * The state directory, relative to /var/lib. The server can write only there and to a private /tmp. If root created the
   * directory, systemd gives it to the server's user at the first start.
   */
  readonly directory: string;
  readonly hasEnclave?: boolean | undefined;
  readonly capabilities?: string;
  /** Whether the server restarts its own child processes. */
  readonly isSupervisor?: boolean;
}

const FOG: Unit = {
  description: "MobileCoin Fog",
  command: "fog run",
  environment: `# Create this directory with mobilecoin fog init or mobilecoin fog join.
Environment=MC_FOG_DIR=/var/lib/mobilecoin-fog`,
  directory: "mobilecoin-fog",
  hasEnclave: true,
  capabilities: "CAP_NET_BIND_SERVICE",
  isSupervisor: true,
};

function renderTemplate({ unit, command, description, hasEnclave }: ServerKind): string {
  const environment = `EnvironmentFile=/etc/mobilecoin/%i.env
# Optional settings for this server only, if several servers share the name and its directory.
EnvironmentFile=-/etc/mobilecoin/%i.${unit}.env`;
  return renderUnit({
    description: `${description} %i`,
    command,
    environment,
    directory: "mobilecoin/%i",
    hasEnclave,
  });
}

function renderUnit({
  description,
  command,
  environment,
  directory,
  hasEnclave,
  capabilities = "",
  isSupervisor,
}: Unit): string {
  const devices = hasEnclave ? "# On SGX hardware, override this with the sgx.conf drop-in.\n" : "";
  const oomPolicy = isSupervisor
    ? "# If the kernel kills one part for lack of memory, the others keep running.\nOOMPolicy=continue\n"
    : "";
  return `[Unit]
Description=${description}
Wants=network-online.target
After=network-online.target

[Service]
Type=exec
ExecStart=mobilecoin ${command}
${environment}
User=mobilecoin
Group=mobilecoin
StateDirectory=${directory}
StateDirectoryMode=0700
WorkingDirectory=/var/lib/${directory}
UMask=0077
LimitNOFILE=65536

Restart=always
RestartSec=5
${oomPolicy}# The server stops its own enclave after in-flight requests have finished.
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
CapabilityBoundingSet=${capabilities}
AmbientCapabilities=${capabilities}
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
