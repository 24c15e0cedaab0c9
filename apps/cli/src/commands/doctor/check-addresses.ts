import type { Network } from "@mobilecoin-ts/sdk";
import { SERVICES, type ServiceKind, ServiceUri } from "@mobilecoin-ts/wire";
import { CliError } from "../../core/cli-error.ts";
import { checkDatabase } from "./check-database.ts";
import { checkServers, type Server } from "./check-servers.ts";
import type { Findings } from "./findings.ts";

/** Matches both formats of a PostgreSQL connection string. */
const DATABASE_URL = /^(?:postgres(?:ql)?:\/\/|\s*\w+\s*=)/;
const KINDS = Object.keys(SERVICES) as readonly ServiceKind[];

export interface AddressOptions {
  readonly chainId?: string;
  readonly network?: string;
  /** The deadline for each call, in seconds. */
  readonly timeout: number;
}

/** Checks the running servers at the given addresses. If there are none, checks the servers of the network description. */
export async function checkAddresses(
  findings: Findings,
  given: readonly string[],
  options: AddressOptions,
): Promise<void> {
  const network =
    options.network === undefined
      ? undefined
      : await (await import("../../network/named-network.ts")).networkNamed(options.network);
  const addresses = given.length === 0 && network !== undefined ? addressesOf(network) : given;
  if (addresses.length === 0) {
    throw new CliError("no server was specified", {
      advice: "pass the URIs of running servers, or --network",
      exitCode: 2,
    });
  }
  const settings = {
    network,
    chainId: options.chainId ?? (network?.chainId || undefined),
    timeoutMs: options.timeout * 1000,
  };
  const servers = addresses.filter((text) => !DATABASE_URL.test(text)).map(parseServer);
  const databases = addresses.filter((text) => DATABASE_URL.test(text));
  await Promise.all([
    checkServers(findings, servers, settings),
    ...databases.map((url) => checkDatabase(findings, url, settings.timeoutMs)),
  ]);
}

function addressesOf({ consensus, fogView, fogLedger, fog }: Network): string[] {
  return [...consensus, ...fogView, ...fogLedger, ...(fog === undefined ? [] : [fog.reportUrl])];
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
  throw new CliError(
    url === null ? "an address is not a valid URI" : `unknown URI scheme ${url.protocol}//`,
    {
      advice: "pass a service URI such as mc://HOST:PORT/, an http:// or https:// URL, or a postgres:// URL",
      exitCode: 2,
    },
  );
}
