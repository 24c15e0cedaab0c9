import { Button, Notice, toast } from "@mobilecoin-ts/ui";
import { useAccount, useSession } from "../session/index.ts";
import { messages } from "./messages.ts";

/** Asks the user whether to resync. It replaces the offline notice if the chain was replaced or reverted. */
export function ResyncNotice() {
  const { resync } = useSession();
  const { id } = useAccount();
  const start = () => void resync(id).catch(() => toast(messages.saveFailed));
  return (
    <Notice
      tone="warning"
      title={messages.chainChanged}
      action={<Button onClick={start}>{messages.resync}</Button>}
    >
      {messages.chainChangedAdvice}
    </Notice>
  );
}
