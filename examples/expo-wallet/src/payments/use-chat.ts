import { type Chat, openChat } from "@mobilecoin-ts/client/react-native";
import { useEffect, useState } from "react";

type Wallet = Parameters<typeof openChat>[0];
type Options = Parameters<typeof openChat>[1];

/** Opens a chat, and closes it when the component unmounts or an argument changes. */
export function useChat(wallet: Wallet | undefined, { domain, user, send }: Options): Chat | undefined {
  const [chat, setChat] = useState<Chat>();
  useEffect(() => {
    if (!wallet) return;
    const opened = openChat(wallet, { domain, user, send });
    setChat(opened);
    return () => {
      setChat(undefined);
      void opened.close();
    };
  }, [wallet, domain, user, send]);
  return chat;
}
