import { AccountKey } from "@mobilecoin-ts/account";
import { bytesToHex, cryptoBoxOpen, KexRng } from "@mobilecoin-ts/crypto";
import { Point } from "@mobilecoin-ts/curve";
import {
  type EncryptedTxOutRecord,
  type RngRecord,
  SEARCH_CODES,
  viewAnswerCodec,
  viewQueryCodec,
} from "@mobilecoin-ts/fog";
import { StrictPhone } from "@mobilecoin-ts/fog/testing";
import {
  blockVersion,
  createTxOut,
  encryptFogHint,
  fakeFogHint,
  recoverTxOutFromRecord,
  type TxOut,
  txOutRecordCodec,
} from "@mobilecoin-ts/transaction";

/** Creates an output for a random recipient who does not use Fog. */
export function outputToNobody(value = 1n, version = 4): TxOut {
  const recipient = AccountKey.random().defaultSubaddress;
  const options = { blockVersion: blockVersion(version), amount: { value, tokenId: 0n }, recipient };
  return createTxOut({ ...options, eFogHint: fakeFogHint() }).txOut;
}

/** A minimal Fog wallet for ingest tests. */
export class FogUser {
  readonly account: AccountKey = AccountKey.random();
  readonly #phone = new StrictPhone(this.account);

  /** Creates an output addressed to this user. */
  output(value: bigint, ingressPublicKey: Uint8Array, version = 4): TxOut {
    const recipient = this.account.defaultSubaddress;
    return createTxOut({
      blockVersion: blockVersion(version),
      amount: { value, tokenId: 0n },
      recipient,
      eFogHint: encryptFogHint(Point.decode(ingressPublicKey), recipient),
    }).txOut;
  }

  /** Serves records to this user's phone, which keeps its state between calls, and returns all values it has found. */
  async syncPhone(records: readonly EncryptedTxOutRecord[], rngs: readonly RngRecord[]): Promise<bigint[]> {
    const byKey = new Map(records.map(({ searchKey, payload }) => [bytesToHex(searchKey), payload]));
    const empty = new Uint8Array(0);
    await this.#phone.syncView(async ({ plaintext }) => {
      const formerResults = viewQueryCodec.decode(plaintext).searchKeys.map((searchKey) => {
        const payload = byKey.get(bytesToHex(searchKey));
        const code = payload === undefined ? SEARCH_CODES.notFound : SEARCH_CODES.found;
        return { searchKey, code, ciphertext: payload ?? empty, padding: empty };
      });
      return viewAnswerCodec.encode({ ...viewAnswerCodec.decode(empty), rngs, formerResults });
    });
    return [...this.#phone.received];
  }

  /** Returns the values of this user's outputs. Like a wallet, it tries successive search keys until one is missing. */
  find(records: readonly EncryptedTxOutRecord[], egressPublicKey: Uint8Array): bigint[] {
    const byKey = new Map(records.map(({ searchKey, payload }) => [bytesToHex(searchKey), payload]));
    const viewPrivateKey = this.account.subaddressViewPrivateKey(0n);
    const rng = KexRng.fromKeyExchange(viewPrivateKey, Point.decode(egressPublicKey));
    const found: bigint[] = [];
    for (;;) {
      const payload = byKey.get(bytesToHex(rng.next()));
      if (payload === undefined) return found;
      const record = txOutRecordCodec.decode(cryptoBoxOpen(viewPrivateKey, payload));
      found.push(recoverTxOutFromRecord(record, this.account.viewPrivateKey).amount.value);
    }
  }
}
