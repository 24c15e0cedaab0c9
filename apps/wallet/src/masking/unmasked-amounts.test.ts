import { globSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";

/** The paths whose amounts are being entered or reviewed, or are not the user's funds. */
const UNMASKED = [
  "masking/",
  // It omits the amount while balances are hidden.
  "notifications/payment-summary.ts",
  "pay/amount/",
  "pay/gifts/gift-summary.tsx",
  "pay/merge-page.tsx",
  "pay/payee-notices.tsx",
  "pay/review-page.tsx",
  "pay/status-page.tsx",
  "pay/swaps/new-offer-page.tsx",
  "pay/swaps/take-offer-page.tsx",
  "settings/rates/",
  "settings/signing/sign-request.tsx",
  "spend/",
];

const UNMASKED_IMPORT =
  /import \{[^}]*\b(?:Money|amount|figure)\b[^}]*\} from "@mobilecoin-ts\/ui(?:\/format)?"/;

test("only forms and reviews format amounts without MaskableMoney or useMaskableAmount", () => {
  const cwd = join(import.meta.dirname, "..");
  const files = globSync("**/*.{ts,tsx}", { cwd })
    .map((file) => file.replaceAll("\\", "/"))
    .filter((file) => !/\.test\.ts$|stories\.tsx$/.test(file))
    .filter((file) => UNMASKED_IMPORT.test(readFileSync(join(cwd, file), "utf8")));
  expect(files).toContain("masking/maskable-money.tsx");
  expect(files.filter((file) => !UNMASKED.some((path) => file.startsWith(path)))).toEqual([]);
});
