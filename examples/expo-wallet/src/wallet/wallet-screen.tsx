import { useBalance, useHistory, usePayment } from "@mobilecoin-ts/client/react";
import {
  type Chat,
  describeError,
  formatAmount,
  formatAmountParts,
  type HistoryEntry,
  type NativeWallet,
} from "@mobilecoin-ts/client/react-native";
import { useState } from "react";
import { View } from "react-native";
import { DEVNET_URL } from "../config";
import {
  Button,
  Caption,
  Columns,
  Figure,
  formatDate,
  Heading,
  Note,
  Problem,
  Row,
  Screen,
  useAction,
} from "../ui";
import { type PaymentReview, Transfer } from "./payment-views";
import { Receive } from "./receive";
import { SendToAddress } from "./send-to-address";
import { Backup, RemoveWallet } from "./setup";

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

export function WalletScreen(props: {
  wallet: NativeWallet;
  contacts: Chat["contacts"] | undefined;
  onRemoved: () => void;
  onBack: () => void;
}) {
  const { wallet, contacts, onRemoved, onBack } = props;
  const { balance, isLagging, error } = useBalance(wallet);
  const history = useHistory(wallet, { contacts });
  const [page, setPage] = useState<"send" | "receive" | "backup" | "remove" | PaymentReview>();
  const faucet = useAction();
  const address = String(wallet.address);
  const close = () => setPage(undefined);
  // A slow review must not replace a page that the user has opened since.
  const openRetry = (review: PaymentReview) => setPage((current) => current ?? review);

  async function getTestFunds() {
    const response = await fetch(`${DEVNET_URL}/faucet`, {
      method: "POST",
      body: JSON.stringify({ address }),
    });
    if (!response.ok) throw new Error(`The faucet failed: ${await response.text()}`);
    await wallet.sync();
  }

  if (page === "send") return <SendToAddress wallet={wallet} onBack={close} />;
  if (typeof page === "object") return <SendToAddress wallet={wallet} retry={page} onBack={close} />;
  if (page === "receive") return <Receive address={address} onBack={close} />;
  if (page === "backup") return <Backup onBack={close} />;
  if (page === "remove") return <RemoveWallet onRemoved={onRemoved} onBack={close} />;
  return (
    <Screen
      title="Wallet"
      onBack={onBack}
      footer={
        <Columns>
          <Button wide label="Recovery phrase" onPress={() => setPage("backup")} />
          <Button
            wide
            label="Get test MOB"
            disabled={faucet.isBusy}
            onPress={() => faucet.run(getTestFunds)}
          />
        </Columns>
      }
    >
      <View style={{ paddingVertical: 16, gap: 4 }}>
        <Caption>Devnet balance</Caption>
        {balance ? <Figure size={40} {...formatAmountParts(balance.total)} /> : <Note>Syncing…</Note>}
        {balance && balance.spendable.value < balance.total.value && (
          <Note>{formatAmount(balance.spendable)} available to send</Note>
        )}
        {error && <Note tone="amber">The balance may be out of date. {describeError(error)}</Note>}
        {isLagging && <Note tone="amber">Catching up. Recent payments may be missing.</Note>}
      </View>
      <Columns>
        <Button wide primary label="Send" onPress={() => setPage("send")} />
        <Button wide label="Receive" onPress={() => setPage("receive")} />
      </Columns>
      <Problem error={faucet.error ?? history.error} />
      {history.unfinished.map((id) => (
        <UnfinishedPayment key={id} wallet={wallet} id={id} onReview={openRetry} />
      ))}
      <View style={{ marginTop: 8 }}>
        <Heading>Activity</Heading>
        {history.entries?.length === 0 && <Note>No payments yet. Get test MOB to start.</Note>}
        {history.entries?.map((entry) => (
          <Row
            key={entry.id}
            label={describeEntry(entry)}
            detail={entry.time === undefined ? `Block ${entry.blockIndex}` : formatDate(entry.time)}
            value={entry.balanceChanges
              .map((change) => `${change.value > 0n ? "+" : ""}${formatAmount(change)}`)
              .join(", ")}
            tone={!entry.isIncomplete && entry.kind === "received" ? "green" : "ink"}
          />
        ))}
      </View>
      {history.hasMore && <Button label="Show more" onPress={history.loadMore} />}
      <Button label="Replace wallet" onPress={() => setPage("remove")} />
    </Screen>
  );
}

function UnfinishedPayment(props: {
  wallet: NativeWallet;
  id: string;
  onReview: (review: PaymentReview) => void;
}) {
  const payment = usePayment(props.wallet, props.id);
  return payment ? <Transfer payment={payment} onReview={props.onReview} /> : null;
}

function describeEntry({ kind, amount, counterparties, isIncomplete }: HistoryEntry): string {
  const contact = counterparties[0]?.contact;
  if (isIncomplete) return "Balance changed";
  if (kind === "selfTransfer" && amount.value === 0n) return "Cancellation fee";
  if (contact === undefined) return LABELS[kind];
  return `${kind === "received" ? "From" : "To"} ${contact}`;
}
