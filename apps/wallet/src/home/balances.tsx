import { Button, Initial, Link, List, Row, toast, Verbatim } from "@mobilecoin-ts/ui";
import type { ComponentChildren } from "preact";
import { useHiddenAmounts, useMaskableAmount } from "../masking/hidden-amounts.ts";
import { MaskableMoney } from "../masking/maskable-money.tsx";
import { messages as maskingMessages } from "../masking/messages.ts";
import { FiatValue } from "../prices/fiat-value.tsx";
import { type AccountView, type Session, tokenOf, useAccount, useSession } from "../session/index.ts";
import { BalanceNote } from "./balance-note.tsx";
import { messages } from "./messages.ts";
import "./balances.css";

export interface BalancesProps {
  readonly view: AccountView;
  /** The sync status, shown below the main balance. */
  readonly children: ComponentChildren;
}

/** Shows the main token's balance prominently. */
export function Balances({ view: { balances }, children }: BalancesProps) {
  const { network } = useSession();
  const { isLedgerDevice } = useAccount();
  const { areHidden } = useHiddenAmounts();
  const amount = useMaskableAmount();
  const [main] = listHeldTokens(network, balances);
  const { total = 0n, spendable = 0n, unverified = 0n } = balances.get(main) ?? {};
  const token = tokenOf(network, main);
  return (
    <div class="balances">
      <MaskableMoney value={total} token={token} size="balance" />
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
    </div>
  );
}

/** Lists the balance of every token other than the main one. */
export function OtherBalances({ view: { balances } }: Pick<BalancesProps, "view">) {
  const { network } = useSession();
  const { areHidden } = useHiddenAmounts();
  const amount = useMaskableAmount();
  const [, ...others] = listHeldTokens(network, balances);
  if (others.length === 0) return null;
  return (
    <div class="balances-others">
      <List label={messages.otherTokens}>
        {others.map((id) => {
          const token = tokenOf(network, id);
          const { total = 0n, spendable = 0n, unverified = 0n } = balances.get(id) ?? {};
          return (
            <Row
              key={id}
              leading={<Initial name={token.symbol} />}
              title={<Verbatim>{token.symbol}</Verbatim>}
              detail={
                unverified > 0n && !areHidden ? messages.unchecked(amount(unverified, token)) : undefined
              }
              trailing={<MaskableMoney value={total} token={token} />}
              trailingDetail={
                spendable < total && !areHidden ? messages.available(amount(spendable, token)) : undefined
              }
            />
          );
        })}
      </List>
    </div>
  );
}

/** Returns the ids of the tokens to show. The main one is the network's first token, unless the user holds only others. */
export function listHeldTokens(
  { tokens }: Session["network"],
  balances: AccountView["balances"],
): readonly [main: bigint, ...others: bigint[]] {
  const held = [...balances].filter(([, { total, unverified }]) => total + unverified > 0n).map(([id]) => id);
  const first = tokens[0]?.id ?? 0n;
  const main = held.includes(first) ? first : (held[0] ?? first);
  return [main, ...held.filter((id) => id !== main)];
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
      label={areHidden ? maskingMessages.show : messages.hide}
      onClick={() => (areHidden ? show() : void hideWithUndo())}
    />
  );
}
