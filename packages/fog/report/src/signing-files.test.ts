import { encodeEd25519PrivateDer, encodePem } from "@mobilecoin-ts/crypto";
import { createDevelopmentReportSigner, type ReportSigner } from "@mobilecoin-ts/fog";
import { expect, test } from "vitest";
import { parseReportSigner } from "./signing-files.ts";

const NOW = new Date("2026-12-01T00:00:00Z");
const signer = await createDevelopmentReportSigner(NOW);
const other = await createDevelopmentReportSigner(NOW);
const chainOf = ({ chain }: Pick<ReportSigner, "chain">) =>
  chain.map((certificate) => encodePem("CERTIFICATE", certificate)).join("");
const keyOf = ({ privateKey }: ReportSigner) => encodePem("PRIVATE KEY", encodeEd25519PrivateDer(privateKey));

test("reads a chain and its leaf key regardless of file formatting", () => {
  expect(parseReportSigner(chainOf(signer), keyOf(signer), NOW)).toEqual(signer);
  const written = `subject=CN=leaf\r\n${chainOf(signer).replaceAll("\n", "\r\n")}`;
  expect(parseReportSigner(written, keyOf(signer), NOW)).toEqual(signer);
});

test.each([
  ["no certificates", "Pem", "", keyOf(signer), NOW],
  ["no key", "Key", chainOf(signer), chainOf(signer), NOW],
  ["the root first", "Chain", chainOf({ chain: signer.chain.toReversed() }), keyOf(signer), NOW],
  ["another leaf's key", "ChainKeyMismatch", chainOf(signer), keyOf(other), NOW],
  ["expired certificates", "Chain", chainOf(signer), keyOf(signer), new Date("2070-01-01")],
])("rejects %s: %s", (_, code, chain, key, time) => {
  expect(() => parseReportSigner(chain, key, time)).toThrow(expect.objectContaining({ code }));
});
