import { formatAmount, type NativeWallet } from "@mobilecoin-ts/client/react-native";
import { useState } from "react";
import { getTestFunds } from "./devnet";
import { PaymentDetails, STATUSES } from "./payment";
import { Receive } from "./receive";
import { Send } from "./send";
import { Balance, Button, Heading, Note, Problem, Row, Screen, useAction } from "./ui";
import { type HistoryEntry, type Payment, useHistory, useWallet } from "./use-wallet";

const PAGE_SIZE = 10;

const LABELS = {
  received: "Received",
  sent: "Sent",
  selfTransfer: "Sent to yourself",
  burn: "Burned",
  merge: "Merged funds",
  swap: "Swapped",
  swapCancelled: "Offer canceled",
  giftFunded: "Gift created",
  giftClaimed: "Gift claimed",
  giftCancelled: "Gift canceled",
  giftReceived: "Gift received",
};

export function Home({ wallet }: { wallet: NativeWallet }) {
  const { snapshot, payments, isOffline, error } = useWallet(wallet);
  const [page, setPage] = useState<"home" | "send" | "receive" | Payment>("home");
  const [rowCount, setRowCount] = useState(PAGE_SIZE);
  const history = useHistory(wallet, snapshot, rowCount);
  const faucet = useAction();
  const goHome = () => setPage("home");

  if (page === "send") return <Send wallet={wallet} onPrepared={setPage} onBack={goHome} />;
  if (page === "receive") return <Receive wallet={wallet} onBack={goHome} />;
  if (page !== "home") {
    return <PaymentDetails wallet={wallet} payment={payments.get(page.id) ?? page} onBack={goHome} />;
  }

  const fund = () =>
    faucet.run(async () => {
      await getTestFunds(await wallet.encodePrintable({ kind: "publicAddress", address: wallet.address }));
      await wallet.sync();
    });
  const { total, spendable } = snapshot.amounts();
  const isSynced = snapshot.blockCount > 0n;
  // A cancellation is not a payment of its own. It changes the status of the payment that it cancels.
  const unfinished = [...payments.values()].filter(
    ({ outcome, cancels }) => outcome !== "paid" && cancels === undefined,
  );

  return (
    <Screen
      title="Devnet wallet"
      actions={
        <>
          <Button primary label="Send" onPress={() => setPage("send")} />
          <Button label="Receive" onPress={() => setPage("receive")} />
          <Button label="Get test MOB" disabled={faucet.isBusy} onPress={fund} />
        </>
      }
    >
      {isSynced ? <Balance>{formatAmount(total)}</Balance> : <Note>Syncing…</Note>}
      {spendable.value < total.value && <Note>{formatAmount(spendable)} available to send</Note>}
      {isOffline && <Note tone="amber">Offline. The balance may be out of date. Retrying.</Note>}
      {snapshot.freshness.isLagging && <Note tone="amber">Catching up. Recent payments may be missing.</Note>}
      <Problem error={error ?? faucet.error} />

      {unfinished.map((payment) => (
        <Row
          key={payment.id}
          label={STATUSES[payment.status.state].title}
          value={formatAmount(payment)}
          tone="amber"
          onPress={() => setPage(payment)}
        />
      ))}

      <Heading>Activity</Heading>
      {isSynced && history?.entries.length === 0 && (
        <Note>No payments yet. Get test MOB to try the wallet.</Note>
      )}
      {history && <History entries={history.entries} />}
      {history?.cursor !== undefined && (
        <Button label="Show more" onPress={() => setRowCount(rowCount + PAGE_SIZE)} />
      )}
    </Screen>
  );
}

function History({ entries }: { entries: readonly HistoryEntry[] }) {
  return entries.map(({ id, kind, balanceChanges, isIncomplete, time, blockIndex }) => (
    <Row
      key={id}
      label={isIncomplete ? "Balance changed" : LABELS[kind]}
      detail={time === undefined ? `Block ${blockIndex}` : new Date(Number(time) * 1000).toLocaleString()}
      value={balanceChanges
        .map((change) => `${change.value > 0n ? "+" : ""}${formatAmount(change)}`)
        .join(", ")}
      tone={!isIncomplete && (kind === "received" || kind === "giftReceived") ? "green" : "ink"}
    />
  ));
}
