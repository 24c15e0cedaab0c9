import { burnAddress, encodePrintable, shortAddressHash } from "@mobilecoin-ts/account";
import { bytesToHex } from "@mobilecoin-ts/crypto";
import { expect, test } from "vitest";
import { BURN_ADDRESS_HASH, BURN_CODE } from "./burn-address.ts";

test("matches the protocol's burn address", () => {
  const address = burnAddress();
  expect(BURN_CODE).toBe(encodePrintable({ kind: "publicAddress", address }));
  expect(BURN_ADDRESS_HASH).toBe(bytesToHex(shortAddressHash(address)));
});
