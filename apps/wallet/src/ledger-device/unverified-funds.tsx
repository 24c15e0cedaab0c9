import { Button, list, Notice } from "@mobilecoin-ts/ui";
import { ledgerDevice } from "../device-access/this-browser.ts";
import { useTask } from "../errors/use-task.ts";
import { useHiddenAmounts, useMaskableAmount } from "../masking/hidden-amounts.ts";
import { tokenOf, useAccount, useSession } from "../session/index.ts";
import { DevicePrompt } from "./device-prompt.tsx";
import { explainDeviceError } from "./explain-device-error.ts";
import { messages } from "./messages.ts";

/** Lists the funds that a Ledger account's balance omits until the device has supplied their key images. */
export function UnverifiedFunds() {
  const { network } = useSession();
  const { id, isLedgerDevice, view } = useAccount();
  const amount = useMaskableAmount();
  const amounts = [...view.value.balances]
    .filter(([, { unverified }]) => unverified > 0n)
    .map(([tokenId, { unverified }]) => amount(unverified, tokenOf(network, tokenId)));
  return isLedgerDevice && amounts.length > 0 ? <VerifyFunds key={id} amounts={amounts} /> : null;
}

function VerifyFunds({ amounts }: { readonly amounts: readonly string[] }) {
  const { refresh } = useAccount();
  const { areHidden } = useHiddenAmounts();
  const { isBusy, run, error } = useTask(explainDeviceError);
  return (
    <div class="stack stack-close">
      <Notice
        tone="warning"
        title={messages.unverifiedTitle}
        action={
          <Button busy={isBusy} onClick={() => void run(() => ledgerDevice.use(refresh))}>
            {messages.verify}
          </Button>
        }
      >
        {areHidden ? messages.unverifiedHidden : messages.unverified(list(amounts))}
      </Notice>
      <DevicePrompt />
      {error !== undefined && (
        <Notice tone="failed" title={messages.verifyFailed}>
          {error}
        </Notice>
      )}
    </div>
  );
}
