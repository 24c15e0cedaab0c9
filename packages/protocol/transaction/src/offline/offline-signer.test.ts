import { AccountKey } from "@mobilecoin-ts/account";
import { Point } from "@mobilecoin-ts/curve";
import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { rejections, thrown } from "../builder/testing-rejection.ts";
import { seededRandom } from "../builder/testing-world.ts";
import { TransactionBuilder } from "../builder/transaction-builder.ts";
import { outputSecretsOf, signUnsignedTx } from "../builder/unsigned-tx.ts";
import { DEFAULT_FEE_MAP, feeMapDigest } from "../tx/fee-map.ts";
import { LocalRingSigner } from "../tx/ring-signer.ts";
import { txCodec } from "../tx/tx.ts";
import { blockVersion } from "../tx-out/block-version.ts";
import { recoverOnetimePrivateKey } from "../tx-out/onetime-keys.ts";
import {
  createSignerSecrets,
  importSignerSecrets,
  signerAccount,
  signerAccountInfo,
  signTransaction,
  syncTxos,
} from "./offline-signer.ts";
import {
  accountInfoFile,
  signerSecretsFile,
  type TxSignRequest,
  txoSyncRequestFile,
  txoSyncResponseFile,
  txSignRequestFile,
  txSignResponseFile,
} from "./signer-messages.ts";
import { code, FEE, ID, payment, V3, withOffer } from "./testing/offline-payment.ts";
import { acceptSignedTx, acceptSyncedTxos, txSignRequest } from "./view-only-signing.ts";

const PHRASE =
  "abandon abandon abandon abandon abandon abandon abandon abandon abandon abandon abandon abandon " +
  "abandon abandon abandon abandon abandon abandon abandon abandon abandon abandon abandon art";

describe("the account", () => {
  test("is created, stored and imported as a 24-word mnemonic", () => {
    const secrets = createSignerSecrets(seededRandom("secrets"));
    expect(secrets.mnemonic.split(" ").length).toBe(24);
    expect(importSignerSecrets(secrets.mnemonic)).toEqual(secrets);
    const text = signerSecretsFile.format(secrets);
    expect(JSON.parse(text)).toEqual({ mnemonic: secrets.mnemonic });
    expect(signerSecretsFile.parse(text)).toEqual(secrets);
    expect(rejections(() => importSignerSecrets("no phrase"))).toEqual(code("InvalidMnemonic"));
    expect(rejections(() => signerAccount({ mnemonic: "no phrase" }))).toEqual(code("InvalidMnemonic"));
  });

  test("is exported without its spend private key", () => {
    const info = signerAccountInfo({ mnemonic: PHRASE }, 3);
    const account = AccountKey.fromMnemonic(PHRASE, 3);
    expect(info).toEqual({
      viewPrivate: account.viewPrivateKey.toBytes(),
      spendPublic: Point.multiplyBase(account.spendPrivateKey).encode(),
      accountIndex: 3,
    });
    const json = JSON.parse(accountInfoFile.format(info));
    expect(json).toEqual({
      view_private: expect.stringMatching(/^[0-9a-f]{64}$/),
      spend_public: expect.stringMatching(/^[0-9a-f]{64}$/),
      account_index: 3,
    });
    expect(accountInfoFile.parse(accountInfoFile.format(info))).toEqual(info);
  });
});

describe("key images", () => {
  test("match the key images of later spends, for any subaddress", () => {
    const { account, unsigned } = payment();
    const real = unsigned.rings.map((ring) => {
      if (ring.kind !== "signable") throw new Error("unexpected ring");
      return ring.ring.members[ring.ring.realInputIndex]!.publicKey;
    });
    const request = {
      accountId: ID,
      txos: real.map((txOutPublicKey) => ({ subaddress: 7n, txOutPublicKey })),
    };
    const text = txoSyncRequestFile.format(request);
    expect(JSON.parse(text)).toMatchObject({ txos: [{ subaddress: "7" }, { subaddress: "7" }] });
    const response = syncTxos(account, txoSyncRequestFile.parse(text));
    const received = txoSyncResponseFile.parse(txoSyncResponseFile.format(response));
    const tx = signUnsignedTx(unsigned, { signer: new LocalRingSigner(account) });
    expect(acceptSyncedTxos(request, received).map(({ keyImage }) => keyImage)).toEqual(
      tx.signature.ringSignatures.map(({ keyImage }) => keyImage),
    );
    expect(
      rejections(() => acceptSyncedTxos(request, { ...received, accountId: new Uint8Array(32) })),
    ).toEqual(code("AccountMismatch"));
    for (const txos of [received.txos.slice(1), received.txos.toReversed()]) {
      expect(rejections(() => acceptSyncedTxos(request, { ...received, txos }))).toEqual(
        code("TxosMismatch"),
      );
    }
  });

  test("use decimal strings for subaddress indices across the full u64 range", async () => {
    await fc.assert(
      fc.property(fc.bigInt({ min: 0n, max: (1n << 64n) - 1n }), (subaddress) => {
        const request = { accountId: ID, txos: [{ subaddress, txOutPublicKey: ID }] };
        expect(txoSyncRequestFile.parse(txoSyncRequestFile.format(request))).toEqual(request);
      }),
    );
  });

  test("throw InvalidField for a public key that is not a valid point", () => {
    const { account } = payment();
    const txos = [{ subaddress: 0n, txOutPublicKey: new Uint8Array(32).fill(255) }];
    expect(thrown(() => syncTxos(account, { accountId: ID, txos }))).toMatchObject({
      code: "InvalidField",
      data: { field: "txos[0].tx_out_public_key" },
    });
  });
});

describe("offline transaction signing", () => {
  test.each([0, 1, 2, 3, 4].map(blockVersion))(
    "produces a valid transaction at block version %i",
    (version) => {
      const { world, account, unsigned } = payment(version);
      const request = txSignRequest(unsigned, ID);
      const outgoing = txSignRequestFile.format(request);
      const response = signTransaction(account, txSignRequestFile.parse(outgoing), world.random);
      expect(response.tx.feeMapDigest.length).toBe(0);
      const incoming = txSignResponseFile.parse(txSignResponseFile.format(response));
      expect(txCodec.encode(incoming.tx)).toEqual(txCodec.encode(response.tx));
      const tx = acceptSignedTx(request, incoming, { feeMap: DEFAULT_FEE_MAP });
      expect(tx.feeMapDigest).toEqual(feeMapDigest(DEFAULT_FEE_MAP));
      world.validate(tx);
    },
  );

  test("accepts output secrets instead of unblinding data", () => {
    const { world, account, unsigned } = payment();
    const request: TxSignRequest = {
      ...txSignRequest(unsigned, ID),
      disclosure: { kind: "secrets", outputs: outputSecretsOf(unsigned.txOutUnblindingData) },
    };
    const parsed = txSignRequestFile.parse(txSignRequestFile.format(request));
    expect(parsed.disclosure.kind).toBe("secrets");
    world.validate(acceptSignedTx(request, signTransaction(account, parsed)));
  });

  test("signs inputs that include their one-time key", () => {
    const { world, account } = payment();
    const owned = world.fund(account, { value: 400_000_001n, tokenId: 0n });
    const privateKey = recoverOnetimePrivateKey(owned.sharedSecret, account.subaddressSpendPrivateKey(0n));
    const builder = new TransactionBuilder({ blockVersion: V3, fee: FEE });
    builder.addInput({
      ...world.credentials(owned),
      onetimeKeyDeriveData: { kind: "onetimeKey", privateKey },
    });
    builder.addOutput({ value: 1n, tokenId: 0n }, account.defaultSubaddress);
    builder.setTombstoneBlock(150n);
    const request = txSignRequest(builder.buildUnsigned(), ID);
    const text = txSignRequestFile.format(request);
    expect(JSON.parse(text)).toMatchObject({
      rings: [
        {
          Signable: { input_secret: { onetime_key_derive_data: { OneTimeKey: [...privateKey.toBytes()] } } },
        },
      ],
    });
    expect(txSignRequestFile.parse(text)).toEqual(request);
    world.validate(acceptSignedTx(request, signTransaction(account, txSignRequestFile.parse(text))));
  });

  test("throws RingSignatureFailed for the wrong account", () => {
    const { world, unsigned } = payment();
    expect(rejections(() => signTransaction(world.account(), txSignRequest(unsigned, ID)))).toEqual([
      "builder: RingSignatureFailed",
      "ringCt: Signer",
      "ringSigner: TrueInputNotOwned",
    ]);
  });

  test("parses a request with a presigned ring, but throws PresignedRing when signing it", () => {
    const { account } = payment();
    const request = txSignRequest(withOffer(), ID);
    const parsed = txSignRequestFile.parse(txSignRequestFile.format(request));
    expect(parsed).toEqual(request);
    expect(thrown(() => signTransaction(account, parsed))).toMatchObject({
      code: "PresignedRing",
      data: { field: "rings[2]" },
    });
  });

  test("throws BlockVersion for an unknown version", () => {
    const { account, unsigned } = payment();
    expect(
      rejections(() => signTransaction(account, txSignRequest({ ...unsigned, blockVersion: 5 }, ID))),
    ).toEqual(["unsignedTx: BlockVersion", "blockVersion: UnsupportedBlockVersion"]);
  });
});
