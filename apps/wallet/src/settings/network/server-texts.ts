import type { Network } from "@mobilecoin-ts/sdk";

/** Service URLs as the user enters them, one per line. */
export type ServerTexts = Readonly<Record<"consensus" | "fogView" | "fogLedger", string>>;

export function serverTextsOf({ consensus, fogView, fogLedger }: Network): ServerTexts {
  return {
    consensus: consensus.join("\n"),
    fogView: fogView.join("\n"),
    fogLedger: fogLedger.join("\n"),
  };
}
