import type { VerifierMutation } from "./mutations/define.ts";
import { DIGESTS } from "./mutations/digests.ts";
import { OFFERS } from "./mutations/offers.ts";
import { PROOFS } from "./mutations/proofs.ts";
import { VALIDATION } from "./mutations/validation.ts";

/** The mutations of the transaction verifier. See docs/internals/forgery-testing.md. */
export const MUTATIONS: readonly VerifierMutation[] = [...PROOFS, ...DIGESTS, ...OFFERS, ...VALIDATION];
