interface ServiceScheme {
  readonly scheme: string;
  readonly securePort: number;
  readonly insecurePort: number;
}

function service(scheme: string, securePort: number, insecurePort: number): ServiceScheme {
  return { scheme, securePort, insecurePort };
}

/** The scheme and default ports of each service. The insecure scheme adds the prefix `insecure-` (01 section 2.16). */
export const SERVICES = {
  consensusClient: service("mc", 443, 3223),
  consensusPeer: service("mcp", 8443, 8080),
  admin: service("mca", 9443, 9090),
  fogReport: service("fog", 443, 3225),
  fogView: service("fog-view", 443, 3225),
  fogViewRouter: service("fog-view-router", 443, 3225),
  fogViewStore: service("fog-view-store", 443, 3225),
  fogLedger: service("fog-ledger", 443, 3223),
  keyImageStore: service("key-image-store", 443, 3223),
  fogIngest: service("fog-ingest", 443, 3221),
  ingestPeer: service("igp", 8453, 8090),
  watcher: service("watcher", 443, 3226),
  mobilecoind: service("mobilecoind", 4443, 4444),
  t3: service("t3", 443, 8080),
  remoteWallet: service("remote-wallet", 9443, 9090),
} as const;

export type ServiceKind = keyof typeof SERVICES;
