import { cpSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { nodeLedgerFolder, topologyOf } from "@mobilecoin-ts/devnet";
import { type Tx, txCodec } from "@mobilecoin-ts/transaction";

/** A payment that is built and signed. */
export interface Payment {
  readonly tx: Tx;
  /** 32 bytes: finds its output in a ledger. */
  readonly outputPublicKey: Uint8Array;
}

/**
 * A ledger of one block, and payments of the money in it. Networks of any size can begin with it, those of other commits too, and
 * then all take the same payments.
 */
export class PreparedLedger {
  /** With a ledger in `ledger`, and payments in `payments.json`. */
  readonly folder: string;

  constructor(folder: string) {
    this.folder = folder;
  }

  /** Gives it to all nodes of a network that is to be started in an empty folder. */
  giveTo(dataDir: string, topology: string): void {
    // What the folder of a local network is known by.
    writeFileSync(join(dataDir, ".mobilecoin-devnet"), "");
    for (const { name } of topologyOf(topology)) {
      const ledger = nodeLedgerFolder({ folder: join(dataDir, "nodes", name) });
      mkdirSync(ledger, { recursive: true });
      cpSync(join(this.folder, "ledger"), ledger, { recursive: true });
    }
  }

  /** All its payments, of two inputs and two outputs each. */
  payments(): Payment[] {
    const stored: readonly (readonly [string, string])[] = JSON.parse(
      readFileSync(join(this.folder, "payments.json"), "utf8"),
    );
    return stored.map(([key, tx]) => ({
      outputPublicKey: Buffer.from(key, "base64"),
      // Nodes of all commits take one that is made for no particular fees.
      tx: { ...txCodec.decode(Buffer.from(tx, "base64")), feeMapDigest: new Uint8Array(0) },
    }));
  }

  store(payments: readonly Payment[]): void {
    const stored = payments.map(({ outputPublicKey, tx }) =>
      [outputPublicKey, txCodec.encode(tx)].map((bytes) => Buffer.from(bytes).toString("base64")),
    );
    writeFileSync(join(this.folder, "payments.json"), JSON.stringify(stored));
  }
}
