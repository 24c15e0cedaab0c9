import { activeMintConfigsToApi, signerSetToApi } from "../to-api.ts";
import type { ClientRpc, ClientServiceOptions } from "./options.ts";

/**
 * Handles `GetNodeConfig`, which returns the node's keys and ids, and each token's fee, governors and mint
 * configurations.
 */
export function getNodeConfig({
  config,
  identity,
  store,
}: Pick<ClientServiceOptions, "config" | "identity" | "store">): ClientRpc<"getNodeConfig"> {
  const tokens = [...config.fees].sort(([a], [b]) => (a < b ? -1 : 1));
  const tokenConfig = (tokenId: bigint, minimumFee: bigint) => {
    const governors = config.governors.get(tokenId);
    const active = store.activeMintConfigs(tokenId);
    return {
      tokenId,
      minimumFee,
      ...(governors === undefined ? {} : { governors: signerSetToApi(governors) }),
      ...(active === undefined ? {} : { activeMintConfigs: activeMintConfigsToApi(active) }),
    };
  };
  return () => ({
    mintingTrustRoot: { data: identity.mintingTrustRoot },
    tokenConfigMap: Object.fromEntries(
      tokens.map(([tokenId, minimumFee]) => [`${tokenId}`, tokenConfig(tokenId, minimumFee)]),
    ),
    ...(config.governorsSignature === undefined
      ? {}
      : { governorsSignature: { data: config.governorsSignature } }),
    peerResponderId: identity.peerResponderId,
    clientResponderId: identity.clientResponderId,
    blockSigningKey: { data: identity.blockSigningKey },
    blockVersion: config.blockVersion,
    scpMessageSigningKey: { data: identity.messageSigningKey },
  });
}
