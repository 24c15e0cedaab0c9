import { AccountKey, type FogInfo } from "@mobilecoin-ts/account";
import { bytesToHex } from "@mobilecoin-ts/crypto";
import { Point } from "@mobilecoin-ts/curve";
import type { LedgerStore } from "@mobilecoin-ts/ledger-store";
import type { StoredReport } from "@mobilecoin-ts/recovery";
import { blockVersion, createTxOut, encryptFogHint } from "@mobilecoin-ts/transaction";
import { TestChain } from "../../../../packages/fog/ingest/src/testing/test-chain.ts";
import type { SeededRandom } from "../../../../packages/protocol/scp/src/simulator/random.ts";

export const BLOCK_VERSION = 2;
const ACCOUNT_COUNT = 2;

export type PublishedKey = Pick<StoredReport, "ingressPublicKey" | "publicKeyExpiry">;

export interface Payment {
  readonly account: AccountKey;
  readonly blockIndex: bigint;
  /** The amount, which no other payment has. */
  readonly value: bigint;
  /** The ingress key that the sender used, in hex. */
  readonly ingressKey: string;
}

/** A scripted chain on which senders pay Fog accounts. Its record of the payments does not depend on Fog. */
export class PayingChain implements AsyncDisposable {
  readonly accounts: readonly AccountKey[];
  readonly payments: Payment[] = [];
  readonly #chain: TestChain;
  readonly #random: SeededRandom;
  /** The published report with the latest expiry, for each ingress key. */
  readonly #reports = new Map<string, PublishedKey>();

  constructor(directory: string, fog: FogInfo, random: SeededRandom) {
    this.accounts = Array.from({ length: ACCOUNT_COUNT }, () => AccountKey.random().withFog(fog));
    this.#chain = new TestChain(directory);
    this.#random = random;
    this.#chain.addEmpty(2);
  }

  get ledger(): LedgerStore {
    return this.#chain.ledger;
  }

  get blockCount(): bigint {
    return this.ledger.blockCount();
  }

  /** The latest expiry of any report that the senders have received. */
  get latestExpiry(): bigint {
    return BigInt(
      Math.max(0, ...Array.from(this.#reports.values(), ({ publicKeyExpiry }) => Number(publicKeyExpiry))),
    );
  }

  /** Gives the senders a published report. They may use it until it expires, even if another has replaced it. */
  learnReport(report: PublishedKey): void {
    const key = bytesToHex(report.ingressPublicKey);
    if (report.publicKeyExpiry > (this.#reports.get(key)?.publicKeyExpiry ?? 0n))
      this.#reports.set(key, report);
  }

  /** Adds a block with one payment for each key that has a valid report. */
  addBlock(): void {
    const blockIndex = this.blockCount;
    const outputs = [...this.#reports]
      .filter(([, { publicKeyExpiry }]) => blockIndex < publicKeyExpiry)
      .map(([ingressKey, { ingressPublicKey }]) => {
        const account = this.#random.pick(this.accounts);
        const recipient = account.defaultSubaddress;
        const value = BigInt(this.payments.length + 1);
        this.payments.push({ account, blockIndex, value, ingressKey });
        return createTxOut({
          blockVersion: blockVersion(BLOCK_VERSION),
          amount: { value, tokenId: 0n },
          recipient,
          eFogHint: encryptFogHint(Point.decode(ingressPublicKey), recipient),
        }).txOut;
      });
    if (outputs.length === 0) this.#chain.addEmpty(1);
    else this.#chain.add(...outputs);
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.#chain[Symbol.asyncDispose]();
  }
}
