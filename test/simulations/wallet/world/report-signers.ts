/** The Fog authorities. They are the same in every run, because the account's addresses depend on its authority. */
import { parseCertificate } from "@mobilecoin-ts/attestation";
import { createDevelopmentReportSigner } from "@mobilecoin-ts/fog";
import { FuzzRandom } from "../../fuzz/random.ts";
import { START_DATE } from "./deterministic-globals.ts";

const stream = new FuzzRandom(0, 1);
const createSigner = () =>
  createDevelopmentReportSigner(new Date(START_DATE), (length) => stream.bytes(length));

export const CHAIN_ID = "simulation";
export const REPORT_SIGNER = await createSigner();
export const AUTHORITY_SPKI = parseCertificate(REPORT_SIGNER.chain.at(-1)!).spki;
/** A signer with a valid certificate chain, whose root the account does not endorse. */
export const OTHER_SIGNER = await createSigner();
