import type { RestorableOutputs } from "@mobilecoin-ts/sdk";
import { createIdempotencyKey } from "@mobilecoin-ts/sdk/worker";
import { Button, Notice, number, Section } from "@mobilecoin-ts/ui";
import { useEffect, useRef, useState } from "preact/hooks";
import { useMaskableAmount } from "../../masking/hidden-amounts.ts";
import { tokenOf, useAccount, useSession } from "../../session/index.ts";
import { paymentSpend } from "../../spend/payment-spend.ts";
import { SpendSheet } from "../../spend/spend-sheet.tsx";
import { useSpender } from "../../spend/use-spend-review.ts";
import { messages as syncMessages } from "../../sync/messages.ts";
import { messages } from "./messages.ts";
import { type Move, type MovePlan, planMoves } from "./plan-moves.ts";

/** Offers to pay the funds that a scan of `scannedCount` blocks has recovered to the account's Fog address. */
export function MoveFunds({ scannedCount }: { readonly scannedCount: bigint }) {
  const { vault, network } = useSession();
  const { id, wallet, view } = useAccount();
  const restorable = useRef<Promise<RestorableOutputs> | undefined>(undefined);
  // A new balance repeats the plan with these responses, even failed ones. A request would show that a payment arrived.
  const fees = useRef(new Map<bigint, Promise<bigint>>());
  const fetchFee = (tokenId: bigint) => {
    const fee = fees.current.get(tokenId) ?? wallet.minimumFee(tokenId);
    fees.current.set(tokenId, fee);
    return fee;
  };
  const [plan, setPlan] = useState<MovePlan | "failed">();
  const [attempt, setAttempt] = useState(0);
  const [reviewed, setReviewed] = useState<Move>();
  const totals = [...view.value.balances.values()].map(({ total }) => total).join();
  const check = async () => {
    restorable.current ??= vault.listRestorableOutputs(id, network);
    const found = await restorable.current;
    if (found.blockCount < scannedCount) throw new Error("Fog is behind the recovery scan");
    return planMoves(await wallet.snapshot.unspent, found, fetchFee);
  };
  useEffect(() => {
    let isCurrent = true;
    setPlan(undefined);
    check().then(
      (next) => isCurrent && setPlan(next),
      () => isCurrent && setPlan("failed"),
    );
    return () => {
      isCurrent = false;
    };
  }, [totals, attempt]);
  const checkAgain = () => {
    if (plan === "failed") restorable.current = undefined;
    fees.current.clear();
    setReviewed(undefined);
    setAttempt(attempt + 1);
  };
  const text = messages.move;
  return (
    <>
      {plan === undefined && (
        <p class="quiet" role="status">
          {text.checking}
        </p>
      )}
      {plan === "failed" && (
        <Notice
          tone="warning"
          title={text.failed}
          action={<Button onClick={checkAgain}>{syncMessages.scanStart.retry}</Button>}
        />
      )}
      {typeof plan === "object" && <MoveOffer plan={plan} onReview={setReviewed} />}
      {reviewed && <MoveReview move={reviewed} onClose={checkAgain} />}
    </>
  );
}

function MoveOffer({ plan, onReview }: { readonly plan: MovePlan; readonly onReview: (move: Move) => void }) {
  const { network } = useSession();
  const { wallet } = useAccount();
  const amount = useMaskableAmount();
  const text = messages.move;
  const [move] = plan.moves;
  if (move === undefined) return <p role="status">{plan.leavesDust ? text.dust : text.done}</p>;
  // A pending payment, such as the previous move, may be spending the same outputs.
  const isWaiting = wallet.openPayments.some(({ status }) => status.state === "underWay");
  return (
    <Section title={text.title}>
      <p>{text.intro}</p>
      {plan.moves.length > 1 && <p>{text.several(number(plan.moves.length))}</p>}
      {isWaiting ? (
        <Notice title={text.waiting} />
      ) : (
        <Button kind="main" full onClick={() => onReview(move)}>
          {text.action(amount(move.value, tokenOf(network, move.tokenId)))}
        </Button>
      )}
    </Section>
  );
}

function MoveReview({ move, onClose }: { readonly move: Move; readonly onClose: () => void }) {
  const { value, tokenId, inputs } = move;
  const order = {
    id: createIdempotencyKey(),
    to: useAccount().code,
    amount: value,
    tokenId,
    options: { inputs },
  };
  return (
    <SpendSheet
      title={messages.move.title}
      label={messages.move.hold}
      amount={move}
      pays={{ value, tokenId, isToSelf: true }}
      spend={paymentSpend(useSpender(), order)}
      onClose={onClose}
    >
      <p class="quiet small">{messages.move.otherWallet}</p>
    </SpendSheet>
  );
}
