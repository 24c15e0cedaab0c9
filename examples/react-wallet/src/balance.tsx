import { useBalance } from "@mobilecoin-ts/client/react";
import { describeError, formatAmount, type PageWallet } from "@mobilecoin-ts/client/worker";

export function Balance({ wallet }: { wallet: PageWallet }) {
  const { balance, isLagging, error } = useBalance(wallet);
  return (
    <header>
      <small>Devnet balance</small>
      {balance ? (
        <h1 key="amount" translate="no">
          {formatAmount(balance.total)}
        </h1>
      ) : (
        <h1>Syncing…</h1>
      )}
      {balance && balance.spendable.value < balance.total.value && (
        <small>
          <span translate="no">{formatAmount(balance.spendable)}</span> available to send
        </small>
      )}
      {isLagging && !error && <p className="lagging">Catching up. Recent payments may be missing.</p>}
      {error && (
        <p role="status" className="lagging">{`The balance may be out of date. ${describeError(error)}`}</p>
      )}
    </header>
  );
}
