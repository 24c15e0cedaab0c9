import { useHistory, useWallet } from "@mobilecoin-ts/client/react";
import { LOCAL_NETWORK, openWallet, type PageWallet } from "@mobilecoin-ts/client/worker";
import { useState } from "react";
import { Activity } from "./activity";
import { Balance } from "./balance";
import { keys } from "./keys";
import { Receive } from "./receive";
import { Send } from "./send";
import { type Login, Welcome } from "./welcome";

/**
 * Browsers cannot call the public servers, which send no CORS headers. To use real funds, run
 * `mobilecoin gateway --network mainnet`, proxy `/mob/` on this app's origin to it, and set `VITE_NETWORK` to the full
 * URL of `/mob/network.json`. Also choose another store name, and remove "Get test MOB".
 */
const network: string = import.meta.env.VITE_NETWORK ?? LOCAL_NETWORK;

async function unlock({ phrase, password }: Login) {
  // `save` rejects a mistyped phrase.
  if (phrase !== undefined) await keys.save(phrase, password);
  const account = phrase ?? (await keys.load(password));
  if (account === undefined) throw new Error("The wallet was removed from this browser.");
  return openWallet({ network, account, store: "devnet-wallet" });
}

export function App() {
  const [login, setLogin] = useState<Login>();
  const { wallet, status, error } = useWallet(login && (() => unlock(login)), [login]);

  if (wallet === undefined)
    return <Welcome isOpening={status === "opening"} error={error} onOpen={setLogin} />;
  return <Home wallet={wallet} />;
}

function Home({ wallet }: { wallet: PageWallet }) {
  const history = useHistory(wallet, { pageSize: 10 });
  return (
    <>
      <Balance wallet={wallet} />
      <Send wallet={wallet} unfinished={history.unfinished} />
      <Receive wallet={wallet} devnetUrl={network} />
      <Activity history={history} />
    </>
  );
}
