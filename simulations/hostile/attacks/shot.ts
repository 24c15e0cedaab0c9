import type { FuzzRandom } from "../../fuzz/random.ts";
import type { RawAnswer, RawRequest } from "../pipeline.ts";

export type PortName = "client" | "peer" | "admin" | "secured";

/** What an attacker has overheard of the honest wallet. */
export interface Overheard {
  /** Attested messages that the node has answered, the last few. */
  readonly messages: readonly { readonly channelId: Uint8Array; readonly data: Uint8Array }[];
  /** Serialised transactions that are in the ledger. */
  readonly txs: readonly Uint8Array[];
  /** The last block, which anybody may ask for. */
  tip(): { readonly index: bigint; readonly id: Uint8Array };
}

export interface Shot {
  readonly port: PortName;
  readonly request: RawRequest;
  /** What is wrong with an answer; undefined where it may be. */
  readonly judge?: (answer: RawAnswer) => string | undefined;
}

export interface ShotKind {
  readonly name: string;
  /** How often among all, in parts of the sum of weights. */
  readonly weight: number;
  readonly make: (random: FuzzRandom, overheard: Overheard) => Shot;
}
