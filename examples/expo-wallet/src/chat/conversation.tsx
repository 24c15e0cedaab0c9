import { type ReactNode, useState } from "react";
import { StyleSheet, TextInput, View } from "react-native";
import {
  Avatar,
  Body,
  Caption,
  Columns,
  formatTime,
  IconButton,
  Problem,
  Screen,
  useAction,
  useColors,
} from "../ui";

export interface Item {
  id: string;
  from: string;
  time: number;
  /** A text, or the view of another kind of message. */
  content: ReactNode;
}

interface ConversationProps {
  name: string;
  items: readonly Item[];
  warning?: string;
  /** An error to show above the text field. */
  error: unknown;
  /** The control beside the text field. */
  accessory: ReactNode;
  onSend: (text: string) => Promise<void>;
  onBack: () => void;
}

export function Conversation(props: ConversationProps) {
  const { name, items, warning, error, accessory, onSend, onBack } = props;
  const { line, surface, tint } = useColors();
  const theirs = [styles.theirs, { backgroundColor: surface, borderColor: line }];
  const mine = [styles.mine, { backgroundColor: tint, borderColor: tint }];
  const formatDay = ({ time }: Item) =>
    new Date(time).toLocaleDateString(undefined, { month: "long", day: "numeric" });

  return (
    <Screen
      followsEnd
      title={name}
      leading={<Avatar name={name} size={36} />}
      warning={warning}
      onBack={onBack}
      footer={
        <>
          <Problem error={error} />
          <Composer accessory={accessory} onSend={onSend} />
        </>
      }
    >
      {items.length === 0 && <Caption style={styles.day}>Write a message, or press + to send money.</Caption>}
      {items.map((message, index) => (
        <View key={message.id}>
          {(index === 0 || formatDay(items[index - 1]) !== formatDay(message)) && (
            <Caption style={styles.day}>{formatDay(message)}</Caption>
          )}
          <View
            style={[
              styles.bubble,
              message.from === name ? theirs : mine,
              typeof message.content === "string" && styles.inline,
            ]}
          >
            {typeof message.content === "string" ? (
              <Body selectable style={styles.text}>
                {message.content}
              </Body>
            ) : (
              message.content
            )}
            <Caption style={styles.time}>{formatTime(message.time)}</Caption>
          </View>
        </View>
      ))}
    </Screen>
  );
}

/** Holds the text, so that typing does not render the messages again. */
function Composer({ accessory, onSend }: Pick<ConversationProps, "accessory" | "onSend">) {
  const { ink, muted, line, surface } = useColors();
  const [text, setText] = useState("");
  const { run, error } = useAction();
  const send = () =>
    run(async () => {
      if (text.trim() !== "") await onSend(text.trim());
      setText("");
    });
  return (
    <>
      <Problem error={error} />
      <Columns>
        {accessory}
        <TextInput
          aria-label="Message"
          placeholder="Message"
          placeholderTextColor={muted}
          maxLength={2000}
          value={text}
          onChangeText={setText}
          onSubmitEditing={send}
          submitBehavior="submit"
          style={[styles.input, { color: ink, borderColor: line, backgroundColor: surface }]}
        />
        <IconButton primary icon="send" label="Send message" disabled={text.trim() === ""} onPress={send} />
      </Columns>
    </>
  );
}

const styles = StyleSheet.create({
  bubble: { maxWidth: "84%", paddingVertical: 8, paddingHorizontal: 12, borderRadius: 16, borderWidth: 1 },
  inline: { flexDirection: "row", flexWrap: "wrap", columnGap: 8 },
  mine: { alignSelf: "flex-end", borderBottomRightRadius: 4 },
  theirs: { alignSelf: "flex-start", borderBottomLeftRadius: 4 },
  text: { maxWidth: "100%" },
  time: { marginLeft: "auto", marginTop: 4, fontSize: 11 },
  day: { textAlign: "center", marginBottom: 12 },
  input: {
    flex: 1,
    minWidth: 0,
    height: 44,
    paddingHorizontal: 16,
    borderRadius: 22,
    borderWidth: 1,
    fontSize: 15,
  },
});
