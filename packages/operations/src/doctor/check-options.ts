import { createServer } from "node:net";
import { reasonOf } from "@mobilecoin-ts/runtime";
import { readAdminToken, requireAdminToken } from "@mobilecoin-ts/service/internal";
import { ServiceUri } from "@mobilecoin-ts/wire";
import { DEFAULT_TIMEOUT_SECONDS } from "../defaults.ts";
import { userPath } from "../user-path.ts";
import { checkDirectory, checkFile, checkLinks, checkTlsFiles } from "./check-files.ts";
import type { Findings } from "./findings.ts";

/** The options that specify a file that the server creates if it is missing. */
const CREATED_BY_SERVERS = new Set(["--sealed-block-signing-key", "--state-file"]);
/** The options that point to a read-only ledger. The server never writes to these ledgers. */
const READ_ONLY_LEDGERS = new Set(["--ledger-db", "--origin-block-path"]);

/** One of a server's options, with its parsed value. */
export interface ServerOption {
  /** The long flag, such as `--tokens`. */
  readonly name: string;
  /** The flag as the help shows it, such as `--tokens <file>`. The placeholder says whether the value is a path. */
  readonly flags: string;
  readonly value: unknown;
  /** The advice to show if the option is required, but has no value. */
  readonly adviceIfMissing?: string | undefined;
}

/** Checks the files, directories, certificates, ports and databases that a server's options refer to. */
export async function checkOptions(
  findings: Findings,
  server: string,
  options: readonly ServerOption[],
): Promise<void> {
  for (const { name, flags, value, adviceIfMissing } of options) {
    if (value === undefined && adviceIfMissing !== undefined)
      findings.problem(name, "the option is missing", adviceIfMissing);
    if (value instanceof ServiceUri && name.endsWith("listen-uri"))
      await checkListening(findings, name, value);
    if (typeof value !== "string") continue;
    if (name.endsWith("database-url")) {
      const { checkDatabase } = await import("./check-database.ts");
      await checkDatabase(findings, value, DEFAULT_TIMEOUT_SECONDS * 1000, server);
    } else await checkPath(findings, flags, name, value, server);
  }
}

async function checkPath(
  findings: Findings,
  flags: string,
  name: string,
  value: string,
  server: string,
): Promise<void> {
  const { checkLedger } = await import("./check-ledger.ts");
  const kind = /<(file|folder|path)>/.exec(flags)?.[1];
  if (kind === undefined) return;
  const path = userPath(value);
  findings.checked(`${name} ${path}`);
  if (!checkLinks(findings, name, path)) return;
  const isLedger = name === "--ledger-path" || READ_ONLY_LEDGERS.has(name);
  if (isLedger) {
    const isWriter = name === "--ledger-path" && server === "consensus-node";
    const state = await checkLedger(findings, name, path, isWriter);
    if (state === undefined && !isWriter && findings.all.every(({ about }) => about !== name)) {
      findings.problem(
        name,
        `${path} contains no blocks`,
        "specify a node's ledger, or start that node first",
      );
    }
  } else if (kind === "folder") checkDirectory(findings, name, path);
  else checkFile(findings, name, path, CREATED_BY_SERVERS.has(name));
}

/** Checks a listen URI by briefly binding to it. */
async function checkListening(findings: Findings, name: string, uri: ServiceUri): Promise<void> {
  findings.checked(`${name} ${uri}`);
  if (uri.kind === "fogIngest" || uri.kind === "ingestPeer")
    findings.trying(name, () => requireAdminToken(readAdminToken(), [uri.host]), "set MC_ADMIN_TOKEN");
  if (uri.useTls) {
    const [chain, key] = [uri.parameter("tls-chain"), uri.parameter("tls-key")];
    if (chain !== undefined && key !== undefined) checkTlsFiles(findings, name, chain, key);
    else {
      findings.problem(
        name,
        "the URI requires TLS but specifies no certificate",
        "add ?tls-chain=chain.pem&tls-key=key.pem to the URI",
      );
    }
  }
  const { promise, resolve } = Promise.withResolvers<void>();
  const server = createServer();
  server.once("error", (error) => {
    const isTaken = "code" in error && error.code === "EADDRINUSE";
    findings.problem(
      name,
      isTaken
        ? `another process is listening on port ${uri.port}`
        : `cannot listen on this address: ${reasonOf(error)}`,
      isTaken
        ? `if that process is this server, check the running server by its URI; otherwise find the process with: ss -ltnp sport = :${uri.port}`
        : "use an address of this machine (or 0.0.0.0 for all) and a port that this user may bind",
    );
    resolve();
  });
  server.listen(uri.port, uri.host, () => server.close(() => resolve()));
  await promise;
}
