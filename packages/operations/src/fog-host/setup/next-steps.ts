import { existsSync } from "node:fs";
import { resolve } from "node:path";
import { formatAddress, isLoopback, isWildcard, LOOPBACK, parsePublicUrl } from "../config/addresses.ts";
import type { SiteSettings } from "../config/site-settings.ts";
import { describeRequirements } from "./requirements.ts";
import { findTlsWarning } from "./tls-warning.ts";

/** The directory of mobilecoin-fog.service, whose user could not read the files of a host that root has run. */
const SERVICE_DIRECTORY = "/var/lib/mobilecoin-fog";

export interface SetupResult {
  /** The sentences that report what the command did. */
  readonly outcome: string;
  readonly site: SiteSettings;
}

/** Returns the text that `init` and `join` print. */
export async function describeSetup({ outcome, site }: SetupResult): Promise<string> {
  return [outcome, await describeRequirements(site), describeNextSteps(site)].join("\n\n");
}

function describeNextSteps({ files, url, listen, admin, peerAddress, database }: SiteSettings): string {
  const { useTls, host, port, address } = parsePublicUrl(url);
  const paragraphs = [
    `  Configuration  ${files.config}
  For wallets    ${files.wallets}
  Public port    ${formatAddress(listen)}
  Admin port     ${formatAddress(admin)}${database === undefined ? "" : `\n  Private port   ${peerAddress}`}`,
    database === undefined
      ? "This is a trial with an embedded database, so it cannot have a second host. Back it up with mobilecoin fog backup-host FILE."
      : `Back up the PostgreSQL database continuously. After the first start and each rotation, run mobilecoin fog backup-host FILE.
Keep ${files.token} secret, and store a copy elsewhere. Every new or replacement host needs it for mobilecoin fog join.`,
  ];
  if (existsSync(files.rootKey)) {
    paragraphs.push(`Before you have real users, copy ${files.rootKey} to two offline drives, and delete it here.
No backup has it, it cannot be replaced, and you need it only once a year: mobilecoin fog renew --root-key FILE`);
  }
  if (useTls && listen.tls === undefined) {
    const upstream = `${isWildcard(listen.host) ? LOOPBACK : listen.host}:${listen.port}`;
    paragraphs.push(
      "The public port has no TLS certificate, so run Caddy in front of it with this Caddyfile:",
      formatCaddyfile(port === 443 ? host : address, upstream),
    );
  }
  const tlsWarning = listen.tls && findTlsWarning(listen.tls.chainFile, host);
  if (tlsWarning !== undefined) paragraphs.push(tlsWarning);
  if (database !== undefined && !isLoopback(host) && peerAddress.startsWith(`${LOOPBACK}:`)) {
    paragraphs.push(
      "Other machines cannot reach the private port. To add hosts later, set peer_address before the first start.",
    );
  }
  if (!isLoopback(host) && url !== `fog://${host}`)
    paragraphs.push(
      `Warning: some phone wallets need TLS on port 443, with a URL of exactly this form: fog://${host}`,
    );

  return [...paragraphs, `Next: ${formatStartCommand(files.directory)}`].join("\n\n");
}

/** Returns an indented Caddyfile that terminates TLS for `site`, and forwards all protocols to the public port. */
export function formatCaddyfile(site: string, upstream: string): string {
  return `  ${site} {
    reverse_proxy h2c://${upstream}
  }`;
}

function formatStartCommand(directory: string): string {
  if (directory === SERVICE_DIRECTORY)
    return `chown -R mobilecoin: ${directory} && systemctl enable --now mobilecoin-fog`;
  if (directory === resolve("fog")) return "mobilecoin fog run";
  return `mobilecoin fog run --dir ${/^[\w/.-]+$/.test(directory) ? directory : `"${directory}"`}`;
}
