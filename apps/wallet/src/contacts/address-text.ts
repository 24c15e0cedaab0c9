import type { PageWallet } from "@mobilecoin-ts/sdk/worker";
import { type CodeProblem, understand } from "../recipients/payee.ts";

/** The result of parsing address input. */
export type AddressText =
  | { readonly kind: "nothing" }
  /** `addressHash` is the short address hash in hex, which identifies the address in payments. */
  | { readonly kind: "address"; readonly code: string; readonly addressHash: string }
  | { readonly kind: "problem"; readonly problem: CodeProblem | "noCode" | "gift" };

/** Finds the address in pasted, scanned or dropped text. @throws SdkError if the wallet's worker does not respond */
export async function readAddressText(
  text: string,
  wallet: Pick<PageWallet, "readCode" | "encodePrintable">,
): Promise<AddressText> {
  const understood = await understand(text, wallet, []);
  switch (understood.kind) {
    case "nothing":
    case "problem":
      return understood;
    case "payee":
      return { kind: "address", ...understood.payee };
    case "gift":
      return { kind: "problem", problem: "gift" };
    default:
      return { kind: "problem", problem: "noCode" };
  }
}
