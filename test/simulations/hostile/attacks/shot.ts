import type { FuzzRandom } from "../../fuzz/random.ts";
import type { RawAnswer, RawRequest } from "../pipeline.ts";

export type PortName = "client" | "peer" | "admin" | "secured";

/** The honest wallet's traffic that an attacker has observed. */
export interface Overheard {
  /** The most recent attested messages that the node responded to. */
  readonly messages: readonly { readonly channelId: Uint8Array; readonly data: Uint8Array }[];
  /** Serialized transactions that are in the ledger. */
  readonly txs: readonly Uint8Array[];
  /** Returns the latest block, which is public. */
  tip(): { readonly index: bigint; readonly id: Uint8Array };
}

export interface Shot {
  readonly port: PortName;
  readonly request: RawRequest;
  /** Checks the response. Returns a description of the problem, or undefined if the response is acceptable. */
  readonly judge?: (response: RawAnswer) => string | undefined;
}

export interface ShotKind {
  readonly name: string;
  /** The relative frequency of this kind of request. */
  readonly weight: number;
  readonly make: (random: FuzzRandom, overheard: Overheard) => Shot;
}
