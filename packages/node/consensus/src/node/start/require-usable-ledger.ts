import { NodeError } from "../error.ts";
import type { ConsensusNodeOptions } from "../node-options.ts";

/**
 * Checks that the node can build on its ledger.
 *
 * @throws NodeError `Configuration` if the ledger is empty or has a later block version than the node.
 */
export function requireUsableLedger({ store, config }: Pick<ConsensusNodeOptions, "store" | "config">): void {
  if (store.blockCount() === 0n) {
    throw new NodeError(
      "Configuration",
      "the ledger is empty, but a node needs at least the origin block; for a new node, pass another node's ledger or an archive as --origin-block-path; a node that has run before may have lost its votes too, so follow docs/operators/restarts.md#restore-a-node",
    );
  }
  const { version } = store.latestBlock();
  if (version > config.blockVersion) {
    throw new NodeError(
      "Configuration",
      `the ledger has blocks of version ${version}, which blocks of version ${config.blockVersion} cannot follow; configure block version ${version} or higher`,
    );
  }
}
