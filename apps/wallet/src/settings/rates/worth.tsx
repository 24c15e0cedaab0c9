import { useSession } from "../../session/index.ts";
import { words } from "./words.ts";
import { worthOf } from "./worth-text.ts";

export interface WorthProps {
  /** The amount in the token's smallest unit. */
  readonly value: bigint;
  readonly tokenId?: bigint;
}

/** Shows an amount's approximate fiat value. Renders nothing unless the user has set an exchange rate source. */
export function Worth({ value, tokenId = 0n }: WorthProps) {
  const rate = useSession().rate.value;
  if (rate === undefined || tokenId !== 0n) return null;
  return <span class="quiet small">{words.about(worthOf(value, rate))}</span>;
}
