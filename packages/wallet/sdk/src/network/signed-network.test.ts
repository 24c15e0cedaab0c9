import { ed25519PublicKey } from "@mobilecoin-ts/crypto";
import { expect, test } from "vitest";
import { SdkError } from "../error.ts";
import { mainnet } from "./mainnet.ts";
import { signNetwork, updatedNetwork } from "./signed-network.ts";
import { testnet } from "./testnet.ts";

const OPERATOR = new Uint8Array(32).fill(1);
const STRANGER = new Uint8Array(32).fill(2);
const PINNED = [ed25519PublicKey(OPERATOR)];

const NEWER = { ...mainnet, asOf: "2099-01-02", consensus: ["mc://new.example.com/"] };
const EXPIRES = "2099-12-31";
const time = new Date("2099-12-31T23:59:59Z");

function reasonOf(file: string, options = { time }): unknown {
  try {
    updatedNetwork(mainnet, file, PINNED, options);
  } catch (error) {
    return error instanceof SdkError ? [error.code, error.data.reason] : error;
  }
  return "taken";
}

test("a newer network signed by a pinned key replaces the app's network", () => {
  const file = signNetwork(NEWER, { privateKeys: [STRANGER, OPERATOR], expires: EXPIRES });
  expect(updatedNetwork(mainnet, file, PINNED, { time })).toEqual(NEWER);
});

test("rejects the store option of the other entries", () => {
  const file = signNetwork(NEWER, { privateKeys: [OPERATOR], expires: EXPIRES });
  const options = { time, store: "network" };
  expect(() => updatedNetwork(mainnet, file, PINNED, options)).toThrow("the store option requires");
});

test("an older network, or one with the same date, does not replace the app's network", () => {
  for (const asOf of ["2025-01-01", mainnet.asOf]) {
    const file = signNetwork({ ...NEWER, asOf }, { privateKeys: [OPERATOR], expires: EXPIRES });
    expect(updatedNetwork(mainnet, file, PINNED, { time })).toBe(mainnet);
  }
});

test("rejects an untrusted signer, a different chain or an expired file, and reports the reason", () => {
  const privateKeys = [OPERATOR];
  const file = signNetwork(NEWER, { privateKeys, expires: EXPIRES });
  const ofStranger = signNetwork(NEWER, { privateKeys: [STRANGER], expires: EXPIRES });
  const ofOtherChain = signNetwork({ ...testnet, asOf: "2099-01-02" }, { privateKeys, expires: EXPIRES });
  expect(reasonOf(ofStranger)).toEqual(["NetworkNotTrusted", "signature"]);
  expect(reasonOf(signNetwork(NEWER, { privateKeys: [], expires: EXPIRES }))).toEqual([
    "NetworkNotTrusted",
    "signature",
  ]);
  expect(reasonOf(file.replace("new.example.com", "evil.example.com"))).toEqual([
    "NetworkNotTrusted",
    "signature",
  ]);
  expect(reasonOf(ofOtherChain)).toEqual(["NetworkNotTrusted", "chain"]);
  expect(reasonOf(file, { time: new Date("2100-01-01T00:00:00Z") })).toEqual([
    "NetworkNotTrusted",
    "expired",
  ]);
  expect(reasonOf(file.slice(0, 100))).toEqual(["InvalidNetwork", undefined]);
  expect(reasonOf("{}")).toEqual(["InvalidNetwork", undefined]);
});

test("does not sign a network that apps could not parse", () => {
  const privateKeys = [OPERATOR];
  expect(() => signNetwork({ ...NEWER, consensus: [] }, { privateKeys, expires: EXPIRES })).toThrow(
    "network.consensus must list at least one node",
  );
  expect(() => signNetwork(NEWER, { privateKeys, expires: "soon" })).toThrow("expires is not a date");
});

test("a missing file is rejected with the remedy", () => {
  // @ts-expect-error Only the worker and React Native entry points have a stored file to fall back on.
  expect(() => updatedNetwork(mainnet, undefined, PINNED)).toThrow("without a file, use the network itself");
});
