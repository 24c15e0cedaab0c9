import { Point, Scalar } from "@mobilecoin-ts/curve";
import { expect, test } from "vitest";
import { signFogAuthority, verifyFogAuthority } from "./fog-authority.ts";

const spki = new Uint8Array(40).fill(0x30);
const privateKey = Scalar.fromBigInt(77n);
const viewPublicKey = Point.multiplyBase(privateKey).encode();
const signature = signFogAuthority(privateKey, spki);

function rejection(fogAuthoritySig: Uint8Array, authority: Uint8Array, code: string): void {
  expect(() => verifyFogAuthority({ viewPublicKey, fogAuthoritySig }, authority)).toThrow(
    expect.objectContaining({ code }),
  );
}

test("an address verifies against its own authority", () => {
  expect(() => verifyFogAuthority({ viewPublicKey, fogAuthoritySig: signature }, spki)).not.toThrow();
});

test("each kind of failure has its own error code", () => {
  rejection(new Uint8Array(0), spki, "NoSignature");
  rejection(signature.slice(1), spki, "SignatureParse");
  const unmarked = signature.slice();
  unmarked[63]! &= 0x7f;
  rejection(unmarked, spki, "SignatureParse");
  rejection(signature, spki.slice(1), "Authority");
  rejection(signature, new Uint8Array(0), "Authority");
  rejection(signFogAuthority(Scalar.ONE, spki), spki, "Authority");
});
