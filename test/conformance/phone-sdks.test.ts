import { fileURLToPath } from "node:url";
import { AccountKey, encodePrintable, mnemonicEntropy, readPrintable } from "@mobilecoin-ts/account";
import { bytesToHex, hexToBytes } from "@mobilecoin-ts/crypto";
import { checkKeyImagesRequestCodec, viewQueryAadCodec, viewQueryCodec } from "@mobilecoin-ts/fog";
import {
  blockVersion,
  checkReceipt,
  decryptMemo,
  impliedMerkleRoot,
  isMembershipProofValid,
  keyImageOf,
  keyImagesOf,
  matchViewKey,
  parseMemo,
  receiptCodec,
  receiptMatchesTxOut,
  recoverOnetimePrivateKey,
  sciBalance,
  sciKeyImage,
  signedContingentInputCodec,
  type TxOut,
  txCodec,
  validateSenderMemo,
  validateSignedContingentInput,
  validateTransaction,
  verifyRingCt,
} from "@mobilecoin-ts/transaction";
import { describe, expect, test } from "vitest";
import { VectorSet } from "./vector-sets.ts";

/** A message that an SDK produced, or one of its inputs. */
interface MessageRow {
  readonly name: string;
  readonly value: string;
}

const MOB = 10n ** 12n;

function loadMessages(directory: string) {
  const path = fileURLToPath(new URL(directory, import.meta.url));
  const rows = new VectorSet(path).rows<MessageRow>("messages.jsonl");
  const readText = (name: string) => {
    const row = rows.find((candidate) => candidate.name === name);
    if (row === undefined) throw new Error(`no row of ${directory} is named ${name}`);
    return row.value;
  };
  const readBytes = (name: string) => hexToBytes(readText(name));
  const address = AccountKey.fromMnemonic(readText("mnemonic"), 0, {
    reportUrl: readText("report_url"),
    reportId: "",
    authoritySpki: readBytes("authority_spki"),
  }).defaultSubaddress;
  return { readText, readBytes, address, recipient: AccountKey.fromMnemonic(readText("recipient_mnemonic")) };
}

const android = loadMessages("android-sdk");
const swift = loadMessages("swift-sdk");

describe.each([
  {
    sdk: "Android SDK 6.1.3",
    messages: android,
    requested: { value: 2_500_000n, memo: "Coffee" },
    offerBalance: [
      { tokenId: 0n, value: 6n * MOB },
      { tokenId: 1n, value: -3_000_000n },
    ],
    paid: 2n * MOB,
  },
  {
    sdk: "Swift SDK 6.0.5",
    messages: swift,
    requested: { value: 1_250_000n, memo: "Two coffees" },
    offerBalance: [
      { tokenId: 0n, value: -4n * MOB },
      { tokenId: 1n, value: 1_000_000n },
    ],
    paid: 3n * MOB,
  },
])("$sdk", ({ messages, requested, offerBalance, paid }) => {
  const { readText, readBytes, address, recipient } = messages;

  test("derives the same Fog address from a recovery phrase", () => {
    expect(encodePrintable({ kind: "publicAddress", address })).toBe(readText("address"));
  });

  test("encodes the same payment request", () => {
    const request = { address, ...requested, tokenId: 1n, paymentId: 2n ** 64n - 2n };
    const code = encodePrintable({ kind: "paymentRequest", request });
    expect(`mob:///b58/${code}`).toBe(readText("payment_request"));
  });

  test("its offer is valid, and proves every ring member", () => {
    const offer = signedContingentInputCodec.decode(readBytes("offer"));
    validateSignedContingentInput(offer);
    expect(sciBalance(offer, 0n)).toEqual(offerBalance);
    const { ring, proofs } = offer.txIn;
    const { hash } = impliedMerkleRoot(proofs[0]!);
    expect(proofs.filter((proof, i) => isMembershipProofValid(ring[i]!, proof, hash))).toHaveLength(11);
  });

  test.each(["payment", "swap"])("its %s transaction has a valid signature", (name) => {
    const tx = txCodec.decode(readBytes(name));
    verifyRingCt({ blockVersion: blockVersion(4), prefix: tx.prefix, signature: tx.signature });
  });

  test("its receipt proves the payment to the recipient", () => {
    const receipt = receiptCodec.decode(readBytes("receipt"), { form: "wire" });
    const { outputs } = txCodec.decode(readBytes("payment")).prefix;
    expect(outputs.filter((output) => receiptMatchesTxOut(receipt, output))).toHaveLength(1);
    expect(checkReceipt(receipt, recipient.viewPrivateKey)).toMatchObject({
      valid: true,
      amount: { tokenId: 0n, value: paid },
    });
  });
});

describe("Android SDK 6.1.3 only", () => {
  const { readText, readBytes } = android;

  // The Swift SDK combines the API's field order with packed lists, which is valid but is neither of our two encodings.
  test("our encoding of its offer and transactions has the same bytes", () => {
    const offer = signedContingentInputCodec.decode(readBytes("offer"));
    expect(bytesToHex(signedContingentInputCodec.encode(offer))).toBe(readText("offer"));
    for (const name of ["payment", "swap"]) {
      expect(bytesToHex(txCodec.encode(txCodec.decode(readBytes(name))))).toBe(readText(name));
    }
  });

  test("its transfer payload has the gift's entropy and output", () => {
    expect(readPrintable(readText("transfer_payload"))).toEqual({
      kind: "transferPayload",
      payload: {
        entropy: { kind: "bip39Entropy", bytes: mnemonicEntropy(readText("gift_mnemonic")) },
        txOutPublicKey: readBytes("gift_public_key"),
        memo: "Birthday",
      },
    });
  });

  test("an idle sync requests ten search keys and the unspent output's key image", () => {
    const { searchKeys } = viewQueryCodec.decode(readBytes("view_query"));
    expect(searchKeys.map(({ length }) => length)).toEqual(Array(10).fill(16));
    const { startBlock } = viewQueryAadCodec.decode(readBytes("view_query_aad"));
    expect(startBlock).toBe(BigInt(readText("payment_block_index")));
    expect(checkKeyImagesRequestCodec.decode(readBytes("key_image_query")).queries).toHaveLength(1);
  });
});

describe("Swift SDK 6.0.5 only", () => {
  const { readBytes, address, recipient } = swift;
  const offer = signedContingentInputCodec.decode(readBytes("offer"));
  const swap = txCodec.decode(readBytes("swap"));
  const recipientKeys = recipient.subaddressPrivateKeys(0n);

  function findReceived(outputs: readonly TxOut[]) {
    return outputs.flatMap((output) => {
      const match = matchViewKey(output, recipient.viewPrivateKey);
      return match.matches ? [{ output, amount: match.amount, sharedSecret: match.sharedSecret }] : [];
    });
  }

  test("its swap spends the offer's input and another member of the offer's ring", () => {
    const takerImages = findReceived(offer.txIn.ring).map(({ sharedSecret }) =>
      keyImageOf(recoverOnetimePrivateKey(sharedSecret, recipientKeys.spendPrivateKey)),
    );
    expect(keyImagesOf(swap.signature)).toEqual([...takerImages, sciKeyImage(offer)]);
    expect(swap.prefix.inputs.map(({ ring }) => ring)).toContainEqual(offer.txIn.ring);
  });

  test("its swap passes validation although the rings overlap", () => {
    // The offer's ring contains the ledger's newest output, whose proof is the root proof of every member.
    const proofs = swap.prefix.inputs.flatMap((input) => input.proofs);
    const rootProofs = proofs.map(({ highestIndex }) => proofs.find(({ index }) => index === highestIndex)!);
    const context = {
      blockIndex: swap.prefix.tombstoneBlock - 1n,
      blockVersion: blockVersion(4),
      rootProofs,
      minimumFee: 400_000_000n,
    };
    expect(() => validateTransaction(swap, context)).not.toThrow();
  });

  test("its payment has an authentic memo for request 42", () => {
    const received = findReceived(txCodec.decode(readBytes("payment")).prefix.outputs);
    expect(received).toMatchObject([{ amount: { tokenId: 0n, value: 3n * MOB } }]);
    const { output, sharedSecret } = received[0]!;
    const payload = decryptMemo(output.eMemo, sharedSecret);
    expect(parseMemo(payload)).toMatchObject({
      kind: "authenticatedSenderWithPaymentRequestId",
      paymentRequestId: 42n,
    });
    expect(validateSenderMemo(payload, address, recipientKeys.viewPrivateKey, output.publicKey)).toBe(true);
  });

  test("its proof of reserve is a valid offer of one output that no transaction can accept", () => {
    const proof = signedContingentInputCodec.decode(readBytes("proof_of_reserve"));
    validateSignedContingentInput(proof);
    expect(proof.pseudoOutputAmount).toMatchObject({ tokenId: 1n, value: 1_000_000n });
    expect(proof.txIn.ring).toHaveLength(1);
    expect(proof.txIn.inputRules?.maxTombstoneBlock).toBe(1n);
  });
});
