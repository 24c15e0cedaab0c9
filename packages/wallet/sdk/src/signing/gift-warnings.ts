/** The warnings for an exported view key, if the account has made a gift without a hashed key, or may have. */
export const GIFT_WARNINGS = {
  certain:
    "this account has made a gift whose code, together with this view key, reveals the spend key, even after the gift is claimed or cancelled; move the funds to a new account before you share the view key",
  possible:
    "if this account has made a gift with release 0.11 or earlier or with other software, its code and this view key together reveal the spend key; in that case, move the funds to a new account before you share the view key",
} as const;
