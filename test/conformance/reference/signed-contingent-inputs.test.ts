import { bytesToHex, hexToBytes } from "@mobilecoin-ts/crypto";
import {
  type Amount,
  inputRulesDigest,
  keyImagesOf,
  type RevealedTxOut,
  revealAmount,
  type SignedContingentInput,
  sciBalance,
  sciKeyImage,
  signedContingentInputCodec,
  type Tx,
  txInSignedDigest,
  txOutEqualsIgnoringAmount,
  validateSignedContingentInput,
} from "@mobilecoin-ts/transaction";
import { describe, expect, test } from "vitest";
import { referenceVectors } from "../vector-sets.ts";
import { judge, type LedgerRow } from "./judged-tx.ts";
import { type DigestsRow, expectDigests } from "./tx-digests.ts";
import { expectVerdict, type VerdictRow } from "./verdict.ts";

interface AmountRow {
  readonly token_id: string;
  readonly value: string;
}

interface OfferRow extends VerdictRow {
  readonly name: string;
  readonly sci: string;
  readonly api_bytes: string;
  readonly key_image: string;
  readonly signed_digest: string;
  readonly rules_digest: string;
  readonly pseudo_output: AmountRow;
  readonly required_outputs: readonly AmountRow[];
  readonly partial_fill_outputs: readonly AmountRow[];
  readonly partial_fill_change: AmountRow | null;
  readonly balances: readonly (VerdictRow & {
    readonly fill: string;
    readonly changes: readonly AmountRow[] | null;
  })[];
  readonly valid: boolean;
}

const hex = (bytes: Uint8Array | undefined) => (bytes === undefined ? null : bytesToHex(bytes));

const amountRow = ({ tokenId, value }: Amount): AmountRow => ({ token_id: `${tokenId}`, value: `${value}` });

const revealedRow = (output: RevealedTxOut): AmountRow => amountRow(revealAmount(output));

function expectOffer(sci: SignedContingentInput, row: OfferRow): void {
  const rules = sci.txIn.inputRules;
  if (rules === undefined) throw new Error("the offer has no rules");
  expect(hex(sciKeyImage(sci))).toBe(row.key_image);
  expect(hex(txInSignedDigest(sci.txIn))).toBe(row.signed_digest);
  expect(hex(inputRulesDigest(rules))).toBe(row.rules_digest);
  expect(amountRow(sci.pseudoOutputAmount)).toEqual(row.pseudo_output);
  expect(sci.requiredOutputAmounts.map(amountRow)).toEqual(row.required_outputs);
  expect(rules.partialFillOutputs.map(revealedRow)).toEqual(row.partial_fill_outputs);
  expect(rules.partialFillChange === undefined ? null : revealedRow(rules.partialFillChange)).toEqual(
    row.partial_fill_change,
  );
}

/** Checks that the required outputs of a filled offer match the signer's expected balance changes. */
function expectFill(sci: SignedContingentInput, fill: bigint, { prefix, signature }: Tx): void {
  const { inputRules: rules } = sci.txIn;
  if (rules === undefined) throw new Error("the offer has no rules");
  expect(keyImagesOf(signature).map(bytesToHex)).toContain(bytesToHex(sciKeyImage(sci)));
  for (const required of rules.requiredOutputs) expect(prefix.outputs).toContainEqual(required);
  const change = rules.partialFillChange === undefined ? [] : [rules.partialFillChange];
  const filled = [...rules.partialFillOutputs, ...change].map(({ txOut, amountSharedSecret }) => {
    const output = prefix.outputs.find((candidate) => txOutEqualsIgnoringAmount(candidate, txOut));
    if (output === undefined) throw new Error("a required output is missing");
    return revealAmount({ txOut: output, amountSharedSecret });
  });
  const balances = new Map<bigint, bigint>();
  const add = ({ tokenId, value }: Amount) => balances.set(tokenId, (balances.get(tokenId) ?? 0n) + value);
  add({ ...sci.pseudoOutputAmount, value: -sci.pseudoOutputAmount.value });
  for (const amount of [...sci.requiredOutputAmounts, ...filled]) add(amount);
  const expected = sciBalance(sci, fill).map(({ tokenId, value }) => [tokenId, value] as const);
  expect(balances).toEqual(new Map(expected));
}

describe("reference: signed contingent inputs", () => {
  describe("offers", () => {
    test.each(referenceVectors.rows<OfferRow>("signed_contingent_inputs/offers.jsonl"))("$name", (row) => {
      const sci = signedContingentInputCodec.decode(hexToBytes(row.sci));
      expectOffer(sci, row);
      expect(hex(signedContingentInputCodec.encode(sci))).toBe(row.sci);
      expect(hex(signedContingentInputCodec.encode(sci, "wire"))).toBe(row.api_bytes);
      expect(signedContingentInputCodec.decode(hexToBytes(row.api_bytes), { form: "wire" })).toEqual(sci);
      expect(row.errors === null).toBe(row.valid);
      expectVerdict(row, () => validateSignedContingentInput(sci));
      for (const { fill, changes, errors } of row.balances) {
        const balance = expectVerdict({ errors }, () => sciBalance(sci, BigInt(fill)));
        expect(balance?.map(amountRow) ?? null).toEqual(changes);
      }
    });
  });

  describe("altered offers", () => {
    test.each(
      referenceVectors.rows<
        VerdictRow & {
          readonly name: string;
          readonly sci: string;
          readonly decodes: boolean;
          readonly valid: boolean;
        }
      >("signed_contingent_inputs/altered_offers.jsonl"),
    )("$name", (row) => {
      const decode = () => signedContingentInputCodec.decode(hexToBytes(row.sci));
      if (!row.decodes) {
        expect(decode).toThrow();
        return;
      }
      expect(row.errors === null).toBe(row.valid);
      expectVerdict(row, () => validateSignedContingentInput(decode()));
    });
  });

  describe("filled offers", () => {
    test.each(
      referenceVectors.rows<
        DigestsRow &
          LedgerRow & {
            readonly name: string;
            readonly sci: string;
            readonly fill: string | null;
            readonly valid: boolean;
            readonly input_rules_digests: readonly (string | null)[];
            readonly signed_digests: readonly (string | null)[];
          }
      >("signed_contingent_inputs/filled.jsonl"),
    )("$name", (row) => {
      const tx = expectDigests(row);
      const { inputs } = tx.prefix;
      expect(inputs.map(({ inputRules }) => hex(inputRules && inputRulesDigest(inputRules)))).toEqual(
        row.input_rules_digests,
      );
      expect(inputs.map((input) => hex(txInSignedDigest(input)))).toEqual(row.signed_digests);
      expectVerdict({ errors: row.valid ? null : [] }, () => judge(tx, row));
      const sci = signedContingentInputCodec.decode(hexToBytes(row.sci));
      expectFill(sci, BigInt(row.fill ?? 0), tx);
    });
  });
});
