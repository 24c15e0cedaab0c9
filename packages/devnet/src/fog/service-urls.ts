import { freePorts, isFree } from "@mobilecoin-ts/service/ports";

/** The URLs of the services that have a dedicated port. */
interface OwnPorts {
  /**
   * The URL that is embedded in Fog addresses. It publishes the key that senders use to encrypt hints. It also serves Fog
   * view and Fog ledger, because the official Android and iOS SDKs take one URL.
   */
  readonly fogReport: string;
  readonly fogView: string;
  readonly fogLedger: string;
  /** A second URL with the services of `fogReport`, for apps that are already configured with it. */
  readonly fogCombined: string;
  /** The ingest server's operator API. */
  readonly fogIngest: string;
  /** The gateway, which serves the network description and the faucet. */
  readonly app: string;
  /** The wallet service for exchanges and merchants, or undefined if the network has none. */
  readonly walletService: string | undefined;
  /** The checkout pages of the wallet service's invoices. */
  readonly checkout?: string | undefined;
}

/** The URLs of a local network's services. */
export interface ServiceUrls extends OwnPorts {
  /** The faucet endpoint, or undefined in a data directory written by an earlier version. */
  readonly faucet: string | undefined;
  /** The URLs of the web wallet and the explorer, if the network serves them. */
  readonly wallet: string | undefined;
  readonly explorer: string | undefined;
}

/**
 * The default ports. They match the reference implementation's local network. That network has no gateway, so the
 * gateway uses the port that apps expect.
 */
export const DEFAULT_PORTS: Readonly<Record<keyof OwnPorts, number>> = {
  fogReport: 6200,
  fogView: 5200,
  fogLedger: 7200,
  fogCombined: 8200,
  fogIngest: 4200,
  app: 3100,
  walletService: 9090,
  checkout: 9092,
};

/** Each service's distance from the base port, if the network has one. */
export const SERVICE_PORT_OFFSETS: typeof DEFAULT_PORTS = {
  app: 0,
  fogReport: 2,
  fogView: 3,
  fogLedger: 4,
  fogCombined: 5,
  fogIngest: 6,
  walletService: 7,
  checkout: 8,
};

/** The gateway URL assumed for networks created before the gateway existed. */
export const DEFAULT_APP_URL = `http://localhost:${DEFAULT_PORTS.app}`;

/** The combined Fog URL assumed for networks created before it existed. */
export const DEFAULT_COMBINED_FOG_URL = `http://localhost:${DEFAULT_PORTS.fogCombined}`;

export function portOf(url: string): number {
  return Number(new URL(url).port);
}

/** Returns a service's URL in the form that Fog addresses contain. */
export function formatFogUrl(url: string): string {
  return `insecure-fog://${new URL(url).host}`;
}

/** Returns the `insecure-fog://` URLs that serve reports, Fog view and Fog ledger together. */
export function listPublicFogUrls({ fogReport, fogCombined }: ServiceUrls): string[] {
  return [fogReport, fogCombined].map(formatFogUrl);
}

export interface WantedServices {
  /** The base port, which takes precedence over the default and previous ports. */
  readonly basePort: number | undefined;
  /** Whether to choose arbitrary free ports for services that have not been assigned a port before. */
  readonly anyPorts: boolean;
  /** Whether to run a wallet service. Defaults to the previous setting. */
  readonly walletService: boolean | undefined;
  /** Whether the network serves the web apps. */
  readonly webApps: boolean;
}

/**
 * Returns the service URLs that the network used before, or the defaults. If a service's port is in use, or assigned to
 * another service, the service moves to a free port.
 */
export async function settledUrls(
  before: ServiceUrls | undefined,
  { basePort, anyPorts, walletService = before?.walletService !== undefined, webApps }: WantedServices,
): Promise<ServiceUrls> {
  // No service is listening yet, so a probe cannot detect these ports.
  const assigned = new Set<number>();
  const settled = async (name: keyof OwnPorts): Promise<string> => {
    const previousUrl = before?.[name];
    const usualPort = previousUrl === undefined ? DEFAULT_PORTS[name] : portOf(previousUrl);
    // Fog addresses contain the report port, so a base port never moves it.
    const isPinned = name === "fogReport" && previousUrl !== undefined;
    const preferredPort =
      basePort === undefined || isPinned ? usualPort : basePort + SERVICE_PORT_OFFSETS[name];
    const hasPreference = previousUrl !== undefined || basePort !== undefined || !anyPorts;
    const isWanted = hasPreference && !assigned.has(preferredPort) && (await isFree(preferredPort));
    const [port = 0] = isWanted ? [preferredPort] : await freePorts(1, assigned);
    assigned.add(port);
    return `http://localhost:${port}`;
  };
  // The report server comes first, so that no other service can displace it.
  const fogReport = await settled("fogReport");
  const app = await settled("app");
  return {
    fogReport,
    fogView: await settled("fogView"),
    fogLedger: await settled("fogLedger"),
    fogCombined: await settled("fogCombined"),
    fogIngest: await settled("fogIngest"),
    app,
    faucet: `${app}/faucet`,
    wallet: webApps ? `${app}/wallet/` : undefined,
    explorer: webApps ? `${app}/explorer/` : undefined,
    walletService: walletService ? await settled("walletService") : undefined,
    checkout: walletService ? await settled("checkout") : undefined,
  };
}
