import type { Network } from "@mobilecoin-ts/sdk";
import { SERVICES, type ServiceKind, ServiceUri } from "@mobilecoin-ts/wire";
import { DEFAULT_TIMEOUT_SECONDS, NETWORK_TIMEOUT_SECONDS } from "../defaults.ts";
import { UserError } from "../user-error.ts";
import { checkDatabase } from "./check-database.ts";
import { checkServers } from "./check-servers.ts";
import type { Findings } from "./findings.ts";
import type { NetworkCheck } from "./network-step.ts";
import { Secrets } from "./secrets.ts";
import type { Server } from "./server-check.ts";

/** Matches both formats of a PostgreSQL connection string. */
const DATABASE_URL = /^(?:postgres(?:ql)?:\/\/|\s*\w+\s*=)/;
const KINDS = Object.keys(SERVICES) as readonly ServiceKind[];

interface AddressOptions {
  readonly chainId?: string;
  readonly network?: Network | undefined;
  /** The deadline for each call, in seconds. */
  readonly timeout?: number;
}

/** Runs the check of a whole network, which takes long enough to show its `steps` and to be interrupted. */
export type WatchCheck = (
  steps: NetworkCheck["steps"],
  check: (signal: AbortSignal) => Promise<void>,
) => Promise<void>;

/**
 * Checks the running servers at the given addresses. If there are none, checks everything in the network description.
 * If `watch` interrupts that check, `findings` has the results so far.
 *
 * @throws UserError if an address is invalid, or if there is nothing to check
 */
export async function checkAddresses(
  findings: Findings,
  addresses: readonly string[],
  options: AddressOptions,
  watch: WatchCheck = (_, check) => check(new AbortController().signal),
): Promise<void> {
  const { network } = options;
  const isWholeNetwork = addresses.length === 0;
  if (isWholeNetwork && network === undefined) {
    throw new UserError("no server was specified", {
      advice: "pass the URIs of running servers, or --network",
      exitCode: 2,
    });
  }
  const settings = {
    network,
    chainId: options.chainId ?? (network?.chainId || undefined),
    timeoutMs:
      (options.timeout ?? (isWholeNetwork ? NETWORK_TIMEOUT_SECONDS : DEFAULT_TIMEOUT_SECONDS)) * 1000,
    secrets: new Secrets(),
  };
  if (isWholeNetwork && network !== undefined) {
    const { checkNetwork } = await import("./check-network.ts");
    const steps: NetworkCheck["steps"] = { finished: 0, running: new Set() };
    await watch(steps, async (signal) => {
      await checkNetwork(findings, { ...settings, network, signal, steps });
      findings.isInterrupted = signal.aborted;
    });
  } else {
    const servers = addresses.filter((text) => !DATABASE_URL.test(text)).map(parseServer);
    const databases = addresses.filter((text) => DATABASE_URL.test(text));
    for (const { href } of servers) settings.secrets.addUrl(href);
    await Promise.all([
      checkServers(findings, servers, settings),
      ...databases.map((url) => checkDatabase(findings, url, settings.timeoutMs)),
    ]);
    if (network !== undefined)
      findings.skip("the HTTP transport and the rest of the network description, because URIs were passed");
  }
  findings.redact((message) => settings.secrets.hide(message));
}

/** Parses an address. Errors do not repeat it, because it may contain a password. */
function parseServer(text: string): Server {
  const url = URL.parse(text);
  if (url?.protocol === "http:" || url?.protocol === "https:") {
    // Accept the URL of an endpoint in place of the server's.
    return new URL(url.origin + url.pathname.replace(/(\/(wallet(\/v2)?|health|ready|metrics))?\/?$/, "/"));
  }
  const kind = KINDS.find((kind) => `${SERVICES[kind].scheme}:` === url?.protocol.replace(/^insecure-/, ""));
  if (kind !== undefined) return new ServiceUri(kind, text);
  throw new UserError(
    url === null ? "an address is not a valid URI" : `unknown URI scheme ${url.protocol}//`,
    {
      advice: "pass a service URI such as mc://HOST:PORT/, an http:// or https:// URL, or a postgres:// URL",
      exitCode: 2,
    },
  );
}
