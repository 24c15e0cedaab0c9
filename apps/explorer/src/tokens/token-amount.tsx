import { responses } from "@mobilecoin-ts/explorer-api/schemas";
import type * as Api from "@mobilecoin-ts/explorer-api/types";
import { Money, type Token } from "@mobilecoin-ts/ui";
import { useAnswer } from "../source/explorer.ts";
import { tokenNamed } from "./known-tokens.ts";

export function useToken(tokenId: string): Token {
  const answer = useAnswer("/tokens", responses.tokenList);
  return tokenNamed(tokenId, answer.state === "here" ? answer.value.tokens : []);
}

export interface TokenAmountProps {
  readonly amount: Api.Amount;
  readonly size?: "text" | "large" | undefined;
}

/** Renders an amount in its token's display format. */
export function TokenAmount({ amount, size }: TokenAmountProps) {
  return <Money value={BigInt(amount.value)} token={useToken(amount.tokenId)} size={size} />;
}
