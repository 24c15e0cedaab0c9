import { AccountKey } from "@mobilecoin-ts/account";
import { bytesToHex } from "@mobilecoin-ts/crypto";
import { Point, Scalar, systemRandom } from "@mobilecoin-ts/curve";
import { encryptFogHint, fakeFogHint } from "@mobilecoin-ts/transaction";
import { expect, test } from "vitest";
import { recipientsOf } from "./recipients.ts";

// An operator who could predict a substitute key could decrypt its record, and so learn which outputs pay Fog users.
test("every hint that is not for a user gets a fresh random recipient (T10, T11)", () => {
  const ingressKey = Scalar.random();
  const address = AccountKey.random().defaultSubaddress;
  const forOthers = [fakeFogHint(), encryptFogHint(Point.BASE, address), new Uint8Array(84)];
  const hints = [encryptFogHint(Point.multiplyBase(ingressKey), address), ...forOthers, ...forOthers];
  const findRecipients = () =>
    recipientsOf(ingressKey, hints, systemRandom).map((key) => key && bytesToHex(key.encode()));
  const [[user, ...first], [sameUser, ...second]] = [findRecipients(), findRecipients()];
  expect([user, sameUser]).toEqual(Array(2).fill(bytesToHex(address.viewPublicKey)));
  expect(new Set([user, ...first, ...second]).size).toBe(1 + 4 * forOthers.length);
});
