/** The statements about money that a wallet screen makes at one moment. Amounts are plain decimals, such as `-12.5`. */
export interface WalletView {
  /** The current account's name. Only Home shows it. */
  readonly account: string | null;
  /** The balances by token symbol. Only Home shows them. */
  readonly balances: Readonly<Record<string, string>>;
  /** Whether the screen warns that another device has spent from the account. */
  readonly hasAlarm: boolean;
  /** Whether Home warns that another device has spent from an unselected account. */
  readonly hasOtherAlarm: boolean;
  readonly payments: readonly { readonly id: string; readonly status: string; readonly amount: string }[];
  /** The listed amounts. A swap's row has two. */
  readonly activity: readonly {
    readonly blockIndex: number;
    readonly title: string;
    readonly amount: string;
    readonly token: string;
  }[];
}

/** Reads the current screen. It runs in the page, so it cannot use anything outside of its body. */
export function readWalletView(alarmTitle: string): WalletView {
  const all = (css: string) => [...document.querySelectorAll(css)];
  const moneyOf = (element: Element | null | undefined) => {
    const [figure = "", token = ""] = (element?.textContent ?? "").trim().split(/\s+/);
    return { amount: figure.replace("−", "-").replaceAll(",", ""), token };
  };
  return {
    account: document.querySelector(".account-switch-name")?.textContent ?? null,
    balances: Object.fromEntries(
      all(".balances .money-balance, .balances-others .money")
        .map(moneyOf)
        .map(({ token, amount }) => [token, amount]),
    ),
    hasAlarm: all("[role=alert], [role=status]").some((notice) => notice.textContent.includes(alarmTitle)),
    hasOtherAlarm: all(".other-account-alert").length > 0,
    payments: all("[data-payment-id]").map((element) => ({
      id: element.getAttribute("data-payment-id") ?? "",
      status: element.getAttribute("data-status") ?? "",
      amount: moneyOf(element.closest("li, main")?.querySelector(".money")).amount,
    })),
    activity: all("a[href^='#/history/'] .money").map((money) => ({
      blockIndex: Number(/\d+/.exec(money.closest("a")?.getAttribute("href") ?? "")?.[0]),
      title: money.closest("a")?.querySelector(".row-title")?.textContent ?? "",
      ...moneyOf(money),
    })),
  };
}
