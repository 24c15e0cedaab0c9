import { readUnverifiedMessage } from "@mobilecoin-ts/client/react-native";
import type { ReactNode } from "react";
import { Pressable, View } from "react-native";
import { Avatar, Body, Caption, formatTime, Intro, Note, Screen } from "../ui";
import type { Inbox, Message } from "./backend";

/** Returns a message's preview. It never states that money has arrived, because only the bubble verifies that. */
function preview(message: Message | undefined): string {
  if (message === undefined) return "No messages yet";
  if (message.kind === "text") return message.content;
  const { kind, note } = readUnverifiedMessage(message.content) ?? {};
  const label = kind === "request" ? "Payment request" : "Payment message";
  return note ? `${label}: ${note}` : label;
}

export function ChatList(
  props: Pick<Inbox, "contacts" | "messages"> & {
    accessory: ReactNode;
    warning?: string;
    onOpen: (name: string) => void;
  },
) {
  const { contacts, messages, accessory, warning, onOpen } = props;
  const chats = contacts
    .map(({ name }) => ({ name, last: messages.findLast(({ from, to }) => from === name || to === name) }))
    .sort((first, second) => (second.last?.time ?? 0) - (first.last?.time ?? 0));
  return (
    <Screen title="Chats" trailing={accessory} warning={warning}>
      {chats.length === 0 && (
        <Intro
          title="No contacts yet"
          text="Open this app on another device or in a private window, and enter another name."
        />
      )}
      {chats.map(({ name, last }) => (
        <Pressable
          key={name}
          role="button"
          aria-label={name}
          onPress={() => onOpen(name)}
          style={{ flexDirection: "row", alignItems: "center", gap: 12 }}
        >
          <Avatar name={name} size={52} />
          <View style={{ flex: 1 }}>
            <Body bold numberOfLines={1}>
              {name}
            </Body>
            <Note numberOfLines={1}>{preview(last)}</Note>
          </View>
          {last && <Caption>{formatTime(last.time)}</Caption>}
        </Pressable>
      ))}
    </Screen>
  );
}
