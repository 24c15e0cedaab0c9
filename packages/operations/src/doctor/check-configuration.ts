import { type EnclaveOptions, findManifest } from "../enclaves/enclave-site.ts";
import type { NodeSettings } from "../validator/node-settings.ts";
import { checkNodeRelease } from "./check-node-release.ts";
import { checkOptions, type ServerOption } from "./check-options.ts";
import type { Findings } from "./findings.ts";

/** A server's parsed command line. */
export interface ServerConfiguration {
  /** The server's command, such as `consensus-node`. */
  readonly name: string;
  readonly options: readonly ServerOption[];
  /** The options' values by their camel-case names, for the checks of particular servers. */
  readonly values: Partial<NodeSettings> & { readonly signingChain?: string; readonly signingKey?: string };
}

/** Checks a server's configuration without starting the server. */
export async function checkConfiguration(
  findings: Findings,
  { name, options, values }: ServerConfiguration,
): Promise<void> {
  checkNodeRelease(findings, name, process.versions.node);
  await checkOptions(findings, name, options);
  checkGramineManifest(findings, values);

  const { signingChain, signingKey } = values;
  if (name === "fog-report-server" && signingChain !== undefined && signingKey !== undefined) {
    const { checkSigningFiles } = await import("./check-report.ts");
    checkSigningFiles(findings, signingChain, signingKey);
  }
  if (name === "consensus-node") {
    const { checkNode } = await import("./check-node.ts");
    await checkNode(findings, values);
  }
}

function checkGramineManifest(
  findings: Findings,
  { enclaveMode, gramineManifest }: Partial<EnclaveOptions>,
): void {
  if (enclaveMode !== "gramine" && enclaveMode !== "gramine-direct") return;
  const found = findings.trying(
    "--gramine-manifest",
    () => findManifest(enclaveMode, gramineManifest),
    "pass the path, without its extension, of a manifest from mobilecoin enclave manifest",
  );
  if (found !== undefined)
    findings.skip(
      `the contents of ${found.manifestFile}, which the server compares with its options at startup`,
    );
}
