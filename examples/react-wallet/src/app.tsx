import { useWallet } from "@mobilecoin-ts/client/react";
import { LOCAL_NETWORK, openWallet } from "@mobilecoin-ts/client/worker";
import { useState } from "react";
import { Activity } from "./activity";
import { Balance } from "./balance";
import { Receive } from "./receive";
import { Send } from "./send";
import { Welcome } from "./welcome";

/** To use real funds, pass `mainnet` as the network, choose another store name, and remove "Get test MOB". */
const network: string = import.meta.env.VITE_NETWORK ?? LOCAL_NETWORK;

export function App() {
  // The recovery phrase is never stored, so the user enters it again after a reload.
  const [account, setAccount] = useState<string>();
  const open =
    account === undefined ? undefined : () => openWallet({ network, account, store: "devnet-wallet" });
  const { wallet, status, error, retry } = useWallet(open, [account]);

  if (wallet === undefined) {
    const onOpen = (phrase: string) => (phrase === account ? retry() : setAccount(phrase));
    return <Welcome isOpening={status === "opening"} error={error} onOpen={onOpen} />;
  }
  return (
    <>
      <Balance wallet={wallet} />
      <Send wallet={wallet} />
      <Receive wallet={wallet} devnetUrl={network} />
      <Activity wallet={wallet} />
    </>
  );
}
