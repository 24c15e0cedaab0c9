import { CHAIN_SHOTS } from "./chain.ts";
import { CREDENTIAL_SHOTS } from "./credentials.ts";
import { PEER_SHOTS } from "./peers.ts";
import { SESSION_SHOTS } from "./sessions.ts";
import type { ShotKind } from "./shot.ts";
import { TRANSPORT_SHOTS } from "./transport.ts";

/**
 * All kinds of hostile request that are sent over a shared connection. Reordering this list changes the requests that a
 * seed produces.
 */
export const SHOT_KINDS: readonly ShotKind[] = [
  ...TRANSPORT_SHOTS,
  ...SESSION_SHOTS,
  ...PEER_SHOTS,
  ...CHAIN_SHOTS,
  ...CREDENTIAL_SHOTS,
];
