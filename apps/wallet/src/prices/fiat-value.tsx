import { mainnet } from "@mobilecoin-ts/sdk/worker";
import { useSession } from "../session/index.ts";
import { fiatTextOf } from "./fiat-text.ts";
import { messages } from "./messages.ts";

export interface FiatValueProps {
  /** The amount in the token's smallest unit. */
  readonly value: bigint;
  readonly tokenId?: bigint;
}

/** Shows a MOB amount's approximate fiat value. Renders nothing for other tokens, or without a recent price. */
export function FiatValue({ value, tokenId = 0n }: FiatValueProps) {
  const rate = useSession().rate.value;
  if (rate === undefined || tokenId !== 0n) return null;
  return (
    <span class="quiet small">
      {messages.approximately(fiatTextOf(value, rate))} <TestFundsNote />
    </span>
  );
}

/** Marks a fiat value as fictitious on any network but the main one. */
export function TestFundsNote() {
  return useSession().network.chainId === mainnet.chainId ? null : messages.testFunds;
}
