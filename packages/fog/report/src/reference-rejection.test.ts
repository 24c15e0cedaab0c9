import { createDevelopmentReportSigner, verifyReportChain } from "@mobilecoin-ts/fog";
import { expect, test } from "vitest";
import { referenceRejection } from "./reference-rejection.ts";
import verdicts from "./reference-verdicts.json" with { type: "json" };

/** The explanation that corresponds to each of the reference's errors. */
const REASONS: Readonly<Record<string, RegExp>> = {
  Ok: /^accepted$/,
  Empty: /the chain is empty/,
  UnsupportedCertVersion: /not an X.509 version 3 certificate/,
  BadDER: /serial number|unique identifier|empty list of extensions/,
  BadDERTime: /invalid date/,
  CertExpired: /expired on/,
  CertNotValidYet: /not valid until/,
  UnknownIssuer: /is not signed by/,
  UnsupportedSignatureAlgorithm: /unsupported signature algorithm/,
  UnsupportedSignatureAlgorithmForPublicKey: /unsupported key/,
  InvalidSignatureForPublicKey: /is not signed by|unsupported key/,
  AlgorithmMismatch: /not an Ed25519 key/,
};

test.each(verdicts.chains)("agrees with the reference on a chain with $name", ({ chain, verdict }) => {
  const certificates = chain.map((text) => new Uint8Array(Buffer.from(text, "base64")));
  expect(referenceRejection(certificates, new Date(verdicts.time)) ?? "accepted").toMatch(REASONS[verdict]!);
});

test("reports an unreadable certificate", () => {
  expect(referenceRejection([Uint8Array.of(1)], new Date())).toContain("certificate 1");
});

test("accepts the chains that the devnet generates", async () => {
  const { chain } = await createDevelopmentReportSigner(new Date());
  expect(referenceRejection(chain, new Date())).toBeUndefined();
});

test.each(verdicts.chains.filter(({ verdict }) => verdict === "Ok"))(
  "wallets accept a chain with $name, unless a signature is altered",
  ({ chain }) => {
    const [leaf = new Uint8Array(), ...issuers] = chain.map(
      (text) => new Uint8Array(Buffer.from(text, "base64")),
    );
    const time = new Date(verdicts.time);
    expect(verifyReportChain([leaf, ...issuers], time).leafPublicKey).toHaveLength(32);
    const altered = leaf.with(-9, (leaf.at(-9) ?? 0) ^ 1);
    expect(() => verifyReportChain([altered, ...issuers], time)).toThrow("certificate chain is invalid");
  },
);
