import { Button, toast } from "@mobilecoin-ts/ui";
import { useSignal } from "@preact/signals";
import { useEffect } from "preact/hooks";
import { useAccount } from "../session/index.ts";
import { messages } from "./messages.ts";
import { type FaucetResult, requestTestFunds } from "./request-test-funds.ts";
import "./faucet.css";

/** Renders a button that requests test coins from a faucet. */
export function Faucet({ url }: { readonly url: string }) {
  const { code, refresh, view } = useAccount();
  const busy = useSignal(false);
  const failure = useSignal<FaucetResult | undefined>(undefined);
  const clearFailure = () => {
    failure.value = undefined;
  };
  // A failure describes one account's request over one connection, so it ends when either changes.
  const isOffline = view.value.syncStatus.state === "offline";
  useEffect(clearFailure, [code]);
  useEffect(() => {
    if (!isOffline) clearFailure();
  }, [isOffline]);
  useEffect(() => {
    addEventListener("online", clearFailure);
    return () => removeEventListener("online", clearFailure);
  }, []);
  const request = async () => {
    busy.value = true;
    clearFailure();
    const result = await requestTestFunds(url, code);
    busy.value = false;
    if (result === "sent") {
      toast(messages.faucetResults.sent);
      await refresh();
    } else {
      failure.value = result;
      // A sync finds out whether the whole network is unreachable. The wallet then notices when it returns.
      if (result === "unreachable") await refresh();
    }
  };
  return (
    <div class="faucet">
      <Button busy={busy.value} onClick={() => void request()}>
        {messages.faucetRequest}
      </Button>
      {failure.value !== undefined && (
        <p class="faucet-failure" role="alert">
          {messages.faucetResults[failure.value]}
        </p>
      )}
    </div>
  );
}
