import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import {
  evidenceVerifier,
  parseSigStruct,
  referenceSimulationAuthority,
  simulatedSigStruct,
} from "@mobilecoin-ts/attestation";
import { ConsensusConnection, openWallet } from "@mobilecoin-ts/sdk";
import { grpcTransport } from "@mobilecoin-ts/service";
import { ServiceUri } from "@mobilecoin-ts/wire";
import { expect, test } from "vitest";
import { Devnet } from "./devnet.ts";
import { devnetAccount } from "./ledger/devnet-accounts.ts";
import { clientResponderId } from "./plan/network-plan.ts";

/**
 * The SIGSTRUCT of an enclave that reference binaries were built with. Both its code and its signer differ from ours.
 */
const css = simulatedSigStruct({
  mrEnclave: new Uint8Array(32).fill(0xab),
  productId: 1,
  securityVersion: 10,
});
css.fill(0xcd, 128, 512);

/** Opens a session with a node as a client that trusts only what those binaries have built in. */
async function attestAsReference({ plan }: Devnet): Promise<void> {
  const { mrSigner, isvProdId, isvSvn } = parseSigStruct(css);
  const build = new Date(Date.now() - 24 * 3_600_000);
  const verify = evidenceVerifier({
    identities: [
      {
        kind: "mrSigner",
        mrSigner,
        productId: isvProdId,
        minimumSvn: isvSvn,
        configAdvisories: [],
        hardeningAdvisories: [],
      },
    ],
    root: referenceSimulationAuthority({ now: build }).root,
    time: () => new Date(),
  });
  const [node] = plan.nodes;
  const responderId = clientResponderId(node!);
  const transport = grpcTransport(new ServiceUri("consensusClient", `insecure-mc://${responderId}/`));
  try {
    await new ConsensusConnection({ transport, responderId, verify }).attest();
  } finally {
    transport.close();
  }
}

test("clients that trust the reference's simulation root and enclave connect unmodified", async () => {
  const dataDir = mkdtempSync(join(tmpdir(), "devnet-reference-"));
  try {
    {
      await using ownDevnet = await Devnet.start(dataDir, { topology: "single" });
      await expect(attestAsReference(ownDevnet)).rejects.toThrow("Attestation Report Signing CA");
    }
    {
      const simulationRoot = referenceSimulationAuthority({ now: new Date() });
      await using _ = await Devnet.start(dataDir, { simulationRoot, enclaveSigStruct: css });
    }
    // The setting persists across restarts.
    await using devnet = await Devnet.start(dataDir);
    await attestAsReference(devnet);
    await using wallet = await openWallet({ account: devnetAccount(0), network: devnet.ledger });
    const payment = await wallet.pay({ to: devnetAccount(1).defaultSubaddress, amount: 1n });
    expect(await payment.confirmed()).toBe(1n);
  } finally {
    rmSync(dataDir, { recursive: true, force: true });
  }
});
