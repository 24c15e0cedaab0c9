import { checkOptions, rejectExtraArguments } from "@mobilecoin-ts/sdk/internal/values";
import { useEffect, useMemo, useState } from "react";
import { CHAT_OPTIONS, openChat } from "../chat/open-chat.ts";
import type { Chat } from "../chat/types.ts";

/**
 * Opens a chat, and closes it when the component unmounts, or when the wallet, the domain or the user changes.
 *
 * Call it once, near the root, so that the chat can finish a payment while the user is in another conversation.
 *
 * @param wallet The wallet from `useWallet`, or undefined while it is opening.
 * @param options The options of `openChat`. `send` need not be memoized.
 * @returns The chat, or undefined until it is open.
 * @throws `TypeError` in an effect if an option is missing or has the wrong type.
 * @example
 * ```ts
 * import { useChat } from "@mobilecoin-ts/client/react";
 * import type { PageWallet } from "@mobilecoin-ts/client/worker";
 *
 * declare function send(roomId: string, text: string): Promise<void>;
 *
 * function usePayments(wallet: PageWallet | undefined, user: string) {
 *   return useChat(wallet, { domain: "example.org", user, send });
 * }
 * ```
 */
export function useChat(
  wallet: Parameters<typeof openChat>[0] | undefined,
  options: Parameters<typeof openChat>[1],
): Chat | undefined;
export function useChat(
  wallet: Parameters<typeof openChat>[0] | undefined,
  options: Parameters<typeof openChat>[1],
  ...extra: unknown[]
): Chat | undefined {
  rejectExtraArguments("useChat(wallet, options)", extra, "put all options in one object");
  const { domain, user, send } = checkOptions("useChat", options, CHAT_OPTIONS);
  // Each chat has its own object, so that a closing chat never calls the next user's `send`.
  const current = useMemo(() => ({ wallet, domain, user, send }), [wallet, domain, user]);
  useEffect(() => {
    current.send = send;
  });

  const [opened, setOpened] = useState<{ readonly source: typeof current; readonly chat: Chat }>();
  useEffect(() => {
    if (!current.wallet) return;
    const chat = openChat(current.wallet, {
      domain: current.domain,
      user: current.user,
      send: current.send && ((id, text) => current.send(id, text)),
    });
    setOpened({ source: current, chat });
    return () => void chat.close();
  }, [current]);
  return opened?.source === current ? opened.chat : undefined;
}
