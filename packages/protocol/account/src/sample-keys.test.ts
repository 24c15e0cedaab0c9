import { Hc128Rng } from "@mobilecoin-ts/crypto";
import { expect, test } from "vitest";
import { mnemonicFromEntropy } from "./mnemonic.ts";
import { compareKeyFileNames, sampleKeys } from "./sample-keys.ts";

test("the first sample account matches the published one", () => {
  const [first] = sampleKeys(1);
  expect(first?.name).toBe("account_keys_0");
  expect(first?.file.mnemonic).toMatch(/^action sphere soft mercy .* execute grass palace$/);
});

test("each account uses the next 32 bytes of the HC-128 stream, and account index 0", () => {
  const seed = new Uint8Array(32).fill(7);
  const stream = new Hc128Rng(seed).bytes(3 * 32);
  expect(sampleKeys(3, undefined, seed)).toEqual(
    [0, 1, 2].map((i) => ({
      name: `account_keys_${i}`,
      file: {
        kind: "mnemonic",
        mnemonic: mnemonicFromEntropy(stream.slice(32 * i, 32 * (i + 1))),
        accountIndex: 0,
      },
    })),
  );
});

test("a longer set starts with the shorter set, and a different seed produces different accounts", () => {
  expect(sampleKeys(3).slice(0, 2)).toEqual(sampleKeys(2));
  expect(sampleKeys(1, undefined, new Uint8Array(32).fill(2))).not.toEqual(sampleKeys(1));
});

test("files are sorted by name length, then bytewise", () => {
  const names = ["account_keys_10", "account_keys_2", "account_keys_0", "account_keys_10"];
  expect(names.sort(compareKeyFileNames)).toEqual([
    "account_keys_0",
    "account_keys_2",
    "account_keys_10",
    "account_keys_10",
  ]);
});
