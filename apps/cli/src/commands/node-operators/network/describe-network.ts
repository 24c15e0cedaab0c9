import { UserError, userPath } from "@mobilecoin-ts/operations";
import { describeFog, readIdentities, readRoot } from "@mobilecoin-ts/operations/trust";
import { formatNetwork, type Network, parseNetwork, type Token } from "@mobilecoin-ts/sdk";
import type { Terminal } from "../../../terminal/terminal.ts";

export interface DescribeOptions {
  readonly name: string;
  readonly chainId: string;
  readonly node: readonly string[];
  readonly archives?: readonly string[];
  readonly quorumNodes?: readonly string[];
  readonly quorumThreshold?: number;
  readonly fogView: readonly string[];
  readonly fogLedger: readonly string[];
  readonly fogReport?: string;
  readonly fogAuthority?: string;
  readonly token: readonly Token[];
  readonly trustedIdentities: string;
  readonly developmentRoot?: string;
}

/**
 * Prints the network description that wallets use, built from the operators' files.
 *
 * @throws UserError; SdkError if wallets would reject the description
 */
export async function describeNetwork(terminal: Terminal, options: DescribeOptions): Promise<void> {
  const { fogReport, fogAuthority, trustedIdentities, developmentRoot } = options;
  if ((fogReport === undefined) !== (fogAuthority === undefined)) {
    throw new UserError("--fog-report and --fog-authority must be used together", {
      advice: "pass both options or neither, because a Fog address needs the report server and its authority",
      exitCode: 2,
    });
  }
  const trusted = (enclave: string) => readIdentities(trustedIdentities, enclave);
  const network: Network = {
    name: options.name,
    chainId: options.chainId,
    asOf: new Date().toISOString().slice(0, 10),
    consensus: options.node,
    ...(options.archives && { archives: options.archives }),
    ...describeQuorum(options),
    fogView: options.fogView,
    fogLedger: options.fogLedger,
    ...(fogReport === undefined || fogAuthority === undefined
      ? {}
      : { fog: describeFog(fogReport, fogAuthority) }),
    tokens: options.token,
    trust: {
      consensus: trusted("consensus"),
      fogIngest: trusted("fog-ingest"),
      fogView: trusted("fog-view"),
      fogLedger: trusted("fog-ledger"),
    },
    ...(developmentRoot === undefined
      ? {}
      : { developmentRoot: (await readRoot(userPath(developmentRoot))).der }),
  };
  const text = formatNetwork(network);
  parseNetwork(text, { name: "the network" });
  terminal.out.write(text);
}

function describeQuorum({ node, quorumNodes, quorumThreshold }: DescribeOptions): Pick<Network, "quorum"> {
  if (quorumThreshold !== undefined)
    return { quorum: { threshold: quorumThreshold, nodes: quorumNodes ?? node } };
  if (quorumNodes === undefined) return {};
  throw new UserError("--quorum-nodes requires --quorum-threshold", {
    advice: "pass the number of those nodes that must agree on a block",
    exitCode: 2,
  });
}
