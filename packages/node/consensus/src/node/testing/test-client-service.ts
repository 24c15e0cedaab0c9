import { type Code, createClient, createRouterTransport } from "@connectrpc/connect";
import { MetricsRegistry, requestChecks, silentLogger } from "@mobilecoin-ts/service";
import { blockVersion } from "@mobilecoin-ts/transaction";
import { ConsensusClientAPI } from "@mobilecoin-ts/wire/gen/consensus_client_pb";
import { expect, vi } from "vitest";
import { NodeMetrics } from "../node-metrics.ts";
import { addClientService } from "../services/client/client-service.ts";
import type { ClientServiceOptions } from "../services/client/options.ts";
import { TEST_RULES } from "./test-mints.ts";
import { txContext } from "./tx-context.ts";

const { blockVersion: _, ...tokens } = TEST_RULES;

/** The ledger status that every response from the test node includes. */
export const STANDING = { blockCount: 7n, blockVersion: 3 };

export const refused = (code: Code, rawMessage: string) => expect.objectContaining({ code, rawMessage });

/** Returns a client service that accepts everything, unless `parts` overrides that behavior. */
export function testClientService(parts: Partial<ClientServiceOptions> = {}) {
  const submit = vi.fn<ClientServiceOptions["submit"]>();
  const enclave = {
    clientTxPropose: vi.fn(async () => txContext(1)),
    clientDiscard: vi.fn(async () => ({})),
  };
  const transport = createRouterTransport((router) =>
    addClientService(router, {
      enclave,
      store: { blockCount: () => STANDING.blockCount, activeMintConfigs: () => undefined },
      txManager: { insert: async () => undefined, refusalOf: () => undefined },
      mintManager: { refusalOfMintConfigTx: () => undefined, refusalOfMintTx: () => undefined },
      worker: { pendingValues: 499, acceptsTransactions: true },
      config: { ...tokens, governorsSignature: undefined, blockVersion: blockVersion(3) },
      identity: {
        mintingTrustRoot: new Uint8Array(32).fill(1),
        blockSigningKey: new Uint8Array(32).fill(2),
        messageSigningKey: new Uint8Array(32).fill(3),
        peerResponderId: "a:1",
        clientResponderId: "a:2",
      },
      ...requestChecks({ chainId: "local" }),
      submit,
      trackedSessions: 10,
      log: silentLogger,
      metrics: new NodeMetrics(new MetricsRegistry()),
      ...parts,
    }),
  );
  return { client: createClient(ConsensusClientAPI, transport), enclave, submit };
}
