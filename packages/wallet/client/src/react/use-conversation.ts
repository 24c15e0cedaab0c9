import { rejectExtraArguments, SdkError } from "@mobilecoin-ts/sdk/internal/values";
import { useEffect, useState } from "react";
import type { Chat, ChatMessage, Conversation } from "../chat/types.ts";

/** The pause before a read that the store has failed is repeated, in milliseconds. */
const RETRY_MS = 5_000;

interface Result {
  readonly chat: Chat;
  readonly id: string;
  readonly conversation?: Conversation;
  readonly contacts?: Chat["contacts"];
  readonly mistake?: unknown;
}

/** Returns whether an error shows a mistake in the app, which repeating the read cannot fix. */
function isMistake(error: unknown): boolean {
  return error instanceof TypeError || (error instanceof SdkError && error.is("SpendKeyNeeded"));
}

/**
 * Returns the payments in a conversation, and renders again whenever they change, or its messages change `chat.contacts`.
 *
 * @param chat The result of `openChat`, or undefined while the wallet is opening.
 * @param id The conversation's id.
 * @param messages The messages, as for `chat.read`. The array need not be memoized, but pass a new one after any change, as
 * for all React state.
 * @returns The conversation, or undefined until it has been read. If the store fails, the hook keeps the last result and
 * retries.
 * @throws `TypeError` during a render if a message has no id or no author.
 * @throws `SpendKeyNeeded` during a render if the wallet is view-only.
 * @example
 * ```ts
 * import { useConversation } from "@mobilecoin-ts/client/react";
 * import type { Chat } from "@mobilecoin-ts/client/worker";
 *
 * function useStatuses(chat: Chat | undefined, messages: { id: string; author: string; text: string }[]) {
 *   const room = useConversation(chat, "room-1", messages);
 *   return room?.bubbles.map(({ status }) => status);
 * }
 * ```
 */
export function useConversation(
  chat: Chat | undefined,
  id: string,
  messages: readonly ChatMessage[],
): Conversation | undefined;
export function useConversation(
  chat: Chat | undefined,
  id: string,
  messages: readonly ChatMessage[],
  ...extra: unknown[]
): Conversation | undefined {
  rejectExtraArguments("useConversation(chat, id, messages)", extra);
  const [result, setResult] = useState<Result>();
  useEffect(() => {
    if (!chat) return;
    let isActive = true;
    let timer: ReturnType<typeof setTimeout> | undefined;
    const read = async () => {
      clearTimeout(timer);
      try {
        const conversation = await chat.read(id, messages);
        const { contacts } = chat;
        const isShown = (shown?: Result) =>
          shown?.conversation === conversation && shown.contacts === contacts;
        if (isActive) setResult((shown) => (isShown(shown) ? shown : { chat, id, conversation, contacts }));
      } catch (error) {
        if (!isActive) return;
        if (isMistake(error)) setResult({ chat, id, mistake: error });
        else timer = setTimeout(read, RETRY_MS);
      }
    };
    const unsubscribe = chat.subscribe((changedIds) => {
      if (isActive && changedIds.includes(id)) void read();
    });
    void read();
    return () => {
      isActive = false;
      clearTimeout(timer);
      unsubscribe();
    };
  }, [chat, id, messages]);

  if (result === undefined || result.chat !== chat || result.id !== id) return undefined;
  if (result.mistake !== undefined) throw result.mistake;
  return result.conversation;
}
