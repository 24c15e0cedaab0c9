/** Users' addresses and wallets depend on a Fog's URL, root and chain, so none of them may change once it has a key. */
import { createHash } from "node:crypto";
import { isDeepStrictEqual } from "node:util";
import { readJson, struct, text } from "@mobilecoin-ts/documents";
import { readTextFile } from "@mobilecoin-ts/documents/files";
import { pathExists, writeFileAtomicallySync } from "@mobilecoin-ts/runtime/files";
import type { Network } from "@mobilecoin-ts/sdk";
import { describeFog } from "../../trust/trust-files.ts";
import { UserError } from "../../user-error.ts";
import { SettingError } from "./fog-toml.ts";
import type { SiteFiles } from "./site-files.ts";

interface Identity {
  readonly url: string;
  readonly chainId: string;
  /** The SHA-256 hashes of the root's public key and the development root. A missing one is empty. */
  readonly root: string;
  readonly developmentRoot: string;
}

const IDENTITY = struct<Identity>({
  url: ["url", text],
  chainId: ["chainId", text],
  root: ["root", text],
  developmentRoot: ["developmentRoot", text],
});
const ADVICE = "restore the previous value, or create another Fog with its own directory and database";

/** Checks the permanent settings against the recorded ones. @throws SettingError; UserError; DocumentError */
export function checkIdentity(files: SiteFiles, url: string, network: Network): void {
  if (pathExists(files.firstStart)) return;
  const recorded = readIdentity(files);
  if (recorded === undefined) return;
  const { chainId, root, developmentRoot } = describeIdentity(files, url, network);

  if (url !== recorded.url)
    throw new SettingError(
      "url",
      `differs from ${recorded.url}, which is in your users' addresses; ${ADVICE}; ${describeReset(files)}`,
    );
  if (chainId !== recorded.chainId)
    throw new SettingError(
      "network",
      `differs from this Fog's chain: expected "${recorded.chainId}", got "${chainId}"; ${ADVICE}`,
    );
  if (developmentRoot !== recorded.developmentRoot)
    throw new SettingError("network", `differs from this Fog's network in its development root; ${ADVICE}`);
  // `init` restores a missing certificate, and nothing else runs without it.
  if (root === "" || root === recorded.root) return;
  throw new UserError(`${files.rootCertificate} is not the root that your users' addresses endorse`, {
    advice: `restore the certificates directory from a backup or another host; ${describeReset(files)}`,
  });
}

/** Records the permanent settings. A directory without a record adopts them. @throws the errors of `checkIdentity` */
export function recordIdentity(files: SiteFiles, url: string, network: Network): void {
  checkIdentity(files, url, network);
  const identity = describeIdentity(files, url, network);
  if (identity.root === "" || isDeepStrictEqual(identity, readIdentity(files))) return;
  writeFileAtomicallySync(files.identity, `${JSON.stringify(identity, null, 2)}\n`);
}

function describeReset({ identity }: SiteFiles): string {
  return `delete ${identity} only if it has recorded a value that no address contains`;
}

function readIdentity({ identity }: SiteFiles): Identity | undefined {
  return pathExists(identity) ? readJson(readTextFile(identity), IDENTITY, { name: identity }) : undefined;
}

function describeIdentity({ rootCertificate }: SiteFiles, url: string, network: Network): Identity {
  const hash = (bytes: Uint8Array) => createHash("sha256").update(bytes).digest("hex");
  return {
    url,
    chainId: network.chainId,
    root: pathExists(rootCertificate) ? hash(describeFog(url, rootCertificate).authoritySpki) : "",
    developmentRoot: network.developmentRoot === undefined ? "" : hash(network.developmentRoot),
  };
}
