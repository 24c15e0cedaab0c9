/** The deliberate breaks since the previous release. Each value is the anchor of its step in the newest entry of CHANGELOG.md. */

/** The programs that no longer work, by the path of their page or example file. */
export const EXCUSED_PROGRAMS: Readonly<Record<string, string>> = {
  // These programs send payments with `usePayment`.
  "docs/sdk/api/tasks/react.md/block-4.tsx": "upgrade-usepayment",
  "docs/sdk/react.md/block-1.tsx": "upgrade-usepayment",
  "examples/expo-wallet/src/wallet/payment-views.tsx": "upgrade-usepayment",
  "examples/expo-wallet/src/wallet/send-to-address.tsx": "upgrade-usepayment",
  "examples/react-wallet/src/send.tsx": "upgrade-usepayment",
};

/** The incompatible changes to the wallet service's routes, as `findOpenApiBreaks` reports them. */
export const EXCUSED_ROUTES: Readonly<Record<string, string>> = {};

/** The CLI's removed commands and options, as lines of the release's `flags.txt`. */
export const EXCUSED_FLAGS: Readonly<Record<string, string>> = {};
