import { mainnet, type Token, testnet } from "@mobilecoin-ts/sdk/worker";

/** The number of decimal places in MOB. The limit is stored in MOB's smallest unit. */
const MOB_DECIMALS = 12;

/**
 * Returns whether a payment is large enough to require the password. The limit applies to the same number of whole
 * units of any token. Network files can be changed without the password, so a token never counts as having more
 * decimals than it has on the public networks, and an unknown token counts as having none.
 */
export function needsPassword(
  { amount }: { readonly amount: bigint },
  token: Pick<Token, "id" | "decimals">,
  passwordThreshold: bigint | undefined,
): boolean {
  if (passwordThreshold === undefined) return false;
  const known = [...mainnet.tokens, ...testnet.tokens].find(({ id }) => id === token.id);
  const decimals = Math.min(token.decimals, known?.decimals ?? 0);
  return amount * 10n ** BigInt(MOB_DECIMALS) >= passwordThreshold * 10n ** BigInt(decimals);
}
