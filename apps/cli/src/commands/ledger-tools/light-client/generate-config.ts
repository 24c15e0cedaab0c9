import { bytesToHex } from "@mobilecoin-ts/crypto";
import { decodeText } from "@mobilecoin-ts/documents";
import {
  formatLightClientConfig,
  type LightClientConfig,
  parseLightClientConfig,
} from "@mobilecoin-ts/ledger";
import { defaultQuorumSize, fetchNodeIdentity, grpcBlockSource } from "@mobilecoin-ts/ledger-sync";
import { UserError } from "@mobilecoin-ts/operations";
import { readNodeUri } from "@mobilecoin-ts/operations/chain";
import { grpcTransport } from "@mobilecoin-ts/service/client";

/** Returns whether a configuration is exactly as generated, with no manual edits. */
export function isGeneratedConfig(content: Uint8Array): boolean {
  const text = decodeText(content);
  const config = parseLightClientConfig(text);
  const { threshold, members } = config.trustedValidatorSet;
  return (
    text === `${formatLightClientConfig(config)}\n` &&
    // A file that an earlier release generated requires the signatures of all nodes, and is not a manual edit.
    [defaultQuorumSize(members.length), members.length].includes(threshold) &&
    config.historicalValidatorSets.length === 0
  );
}

/**
 * Builds a configuration that requires signatures from the default quorum of the nodes.
 *
 * @throws UserError if a node does not respond or is listed twice
 */
export async function configOfNodes(
  options: {
    readonly node: readonly string[];
    readonly knownValidBlockId?: readonly Uint8Array[];
    readonly startBlock?: bigint;
  },
  signal: AbortSignal,
): Promise<LightClientConfig> {
  const { node: uris, knownValidBlockId = [], startBlock } = options;
  const responses = await Promise.all(
    uris.map(readNodeUri).map(async (uri) => {
      const transport = grpcTransport(uri);
      try {
        const node = await fetchNodeIdentity(transport, signal);
        const { index } = await grpcBlockSource(node.responderId, transport).lastBlockInfo(signal);
        return { node, index };
      } catch (cause) {
        signal.throwIfAborted();
        throw new UserError(`cannot get the key and last block of ${uri}`, {
          cause,
          advice: "check that this is the client URI of a consensus node",
        });
      } finally {
        transport.close();
      }
    }),
  );
  const keys = new Set(responses.map(({ node }) => bytesToHex(node.publicKey)));
  if (keys.size !== responses.length) {
    throw new UserError("two of the URIs point to nodes with the same key, which would be counted twice", {
      advice: "list each node only once",
    });
  }
  const highest = responses.map(({ index }) => index).sort((a, b) => (a < b ? 1 : -1))[0]!;
  return {
    trustedValidatorSet: {
      threshold: defaultQuorumSize(responses.length),
      members: responses.map(({ node }) => ({ kind: "node", node })),
    },
    trustedValidatorSetStartBlock: startBlock ?? highest,
    historicalValidatorSets: [],
    knownValidBlockIds: knownValidBlockId,
  };
}
