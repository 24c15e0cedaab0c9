import { amount, Button, Link, toast } from "@mobilecoin-ts/ui";
import { useSignal } from "@preact/signals";
import type { ComponentChildren } from "preact";
import { type AccountView, tokenOf, useAccount, useSession } from "../session/index.ts";
import { FiatValue } from "../settings/rates/fiat-value.tsx";
import { BalanceNote } from "./balance-note.tsx";
import { useHiddenAmounts } from "./hidden-amounts.ts";
import { MaskableMoney } from "./maskable-money.tsx";
import { messages } from "./messages.ts";
import "./balances.css";

export interface BalancesProps {
  readonly view: AccountView;
  /** The sync status, shown below the main balance. */
  readonly children: ComponentChildren;
}

/** Shows the selected token's balance prominently, followed by the other tokens. */
export function Balances({ view: { balances }, children }: BalancesProps) {
  const { network } = useSession();
  const { isLedgerDevice } = useAccount();
  const { areHidden, show } = useHiddenAmounts();
  const chosen = useSignal<bigint | undefined>(undefined);
  const held = [...balances].filter(([, { total }]) => total > 0n).map(([id]) => id);
  // Default to the network's first token, unless the user holds none of it.
  const first = network.tokens[0]?.id ?? 0n;
  const main = chosen.value ?? (held.includes(first) ? first : (held[0] ?? first));
  const { total = 0n, spendable = 0n, unverified = 0n } = balances.get(main) ?? {};
  const token = tokenOf(network, main);
  const others = held.filter((id) => id !== main);
  const large = <MaskableMoney value={total} token={token} size="balance" />;
  return (
    <div class="balances">
      {areHidden ? (
        <button type="button" class="balances-hidden" onClick={show} title={messages.show}>
          {large}
        </button>
      ) : (
        large
      )}
      {!areHidden && <FiatValue value={total} tokenId={main} />}
      {children}
      {unverified > 0n && !areHidden && !isLedgerDevice && (
        <p class="quiet">
          {messages.unverified(amount(unverified, token))}{" "}
          <Link to="/settings/signing">{messages.openSigning}</Link>
        </p>
      )}
      {spendable < total && !areHidden && (
        <BalanceNote summary={messages.available(amount(spendable, token))}>
          <p>{messages.availableExplanation}</p>
        </BalanceNote>
      )}
      {others.length > 0 && (
        <ul class="balances-others" aria-label={messages.otherTokens}>
          {others.map((id) => (
            <li key={id}>
              <button
                type="button"
                class="balances-other"
                title={messages.showToken(tokenOf(network, id).symbol)}
                onClick={() => {
                  chosen.value = id;
                }}
              >
                <MaskableMoney value={balances.get(id)?.total ?? 0n} token={tokenOf(network, id)} />
              </button>
            </li>
          ))}
        </ul>
      )}
    </div>
  );
}

/** Renders the button next to the account name that hides or reveals all amounts. */
export function HideButton() {
  const { areHidden, show, hide, stopHiding } = useHiddenAmounts();
  const hideWithUndo = async () => {
    await hide();
    toast(messages.hiddenToast, { label: messages.undo, onClick: () => void stopHiding() });
  };
  return (
    <Button
      kind="quiet"
      icon={areHidden ? "hidden" : "eye"}
      label={areHidden ? messages.show : messages.hide}
      onClick={() => (areHidden ? show() : void hideWithUndo())}
    />
  );
}
