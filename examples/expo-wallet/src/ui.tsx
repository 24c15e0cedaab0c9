/** The app's few components. Nothing here is specific to MobileCoin. */
import { type ReactNode, useState } from "react";
import {
  KeyboardAvoidingView,
  Platform,
  Pressable,
  ScrollView,
  StyleSheet,
  Text,
  TextInput,
  type TextInputProps,
  type TextProps,
  useColorScheme,
  View,
} from "react-native";
import { SafeAreaView } from "react-native-safe-area-context";

const LIGHT = {
  ground: "#FBFAF8",
  ink: "#16181D",
  muted: "#5B606B",
  line: "#E4E2DD",
  green: "#0B6B57",
  amber: "#8A5200",
  red: "#B3261E",
};
const DARK: typeof LIGHT = {
  ground: "#101214",
  ink: "#ECEBE7",
  muted: "#A3A7B0",
  line: "#2A2E34",
  green: "#5CC7AC",
  amber: "#E2A54A",
  red: "#F2938C",
};

type Tone = keyof typeof LIGHT;

const useColors = () => (useColorScheme() === "dark" ? DARK : LIGHT);

/** Runs one asynchronous action at a time, and remembers its error. */
export function useAction() {
  const [isBusy, setBusy] = useState(false);
  const [error, setError] = useState<unknown>();
  const clearError = () => setError(undefined);
  async function run(action: () => Promise<unknown>) {
    setBusy(true);
    clearError();
    await action().catch(setError);
    setBusy(false);
  }
  return { run, isBusy, error, clearError };
}

export function Screen(props: { title: string; children: ReactNode; actions: ReactNode }) {
  return (
    <SafeAreaView style={{ flex: 1, backgroundColor: useColors().ground }}>
      <KeyboardAvoidingView behavior="padding" style={styles.screen}>
        <ScrollView contentContainerStyle={styles.content} keyboardShouldPersistTaps="handled">
          <Body role="heading" style={styles.title}>
            {props.title}
          </Body>
          {props.children}
        </ScrollView>
        <View style={styles.actions}>{props.actions}</View>
      </KeyboardAvoidingView>
    </SafeAreaView>
  );
}

export function Body({ tone = "ink", style, ...props }: TextProps & { tone?: Tone }) {
  return <Text {...props} style={[styles.text, { color: useColors()[tone] }, style]} />;
}

export const Note = (props: TextProps & { tone?: Tone }) => <Body tone="muted" {...props} />;
export const Heading = (props: TextProps) => <Body role="heading" style={styles.heading} {...props} />;
export const Balance = (props: TextProps) => <Body style={styles.balance} {...props} />;
export const Code = (props: TextProps) => <Body selectable style={styles.code} {...props} />;

export function Problem({ error }: { error: unknown }) {
  if (error === undefined) return null;
  return (
    <Body role="alert" tone="red">
      {error instanceof Error ? error.message : String(error)}
    </Body>
  );
}

export function Button(props: { label: string; onPress: () => void; primary?: boolean; disabled?: boolean }) {
  const { label, onPress, primary, disabled } = props;
  const { green, line } = useColors();
  const fill = primary ? { backgroundColor: green, borderColor: green } : { borderColor: line };
  return (
    <Pressable
      role="button"
      disabled={disabled}
      onPress={onPress}
      style={({ pressed }) => [styles.control, fill, (disabled || pressed) && styles.dimmed]}
    >
      <Body tone={primary ? "ground" : "ink"} style={styles.buttonLabel}>
        {label}
      </Body>
    </Pressable>
  );
}

export function Field({ label, ...props }: TextInputProps & { label: string }) {
  const { ink, muted } = useColors();
  return (
    <View style={styles.field}>
      <Note>{label}</Note>
      <TextInput
        aria-label={label}
        autoCapitalize="none"
        autoComplete="off"
        autoCorrect={false}
        style={[
          styles.text,
          styles.control,
          { color: ink, borderColor: muted },
          props.multiline && styles.tall,
        ]}
        {...props}
      />
    </View>
  );
}

export function Row(props: {
  label: string;
  detail?: string;
  value: string;
  tone?: Tone;
  onPress?: () => void;
}) {
  const { label, detail, value, tone, onPress } = props;
  const style = [styles.row, { borderColor: useColors().line }];
  const cells = (
    <>
      <View>
        <Body>{label}</Body>
        {detail !== undefined && <Note style={styles.detail}>{detail}</Note>}
      </View>
      <Body tone={tone} style={styles.value}>
        {onPress ? `${value}  ›` : value}
      </Body>
    </>
  );
  if (onPress === undefined) return <View style={style}>{cells}</View>;
  return (
    <Pressable role="button" aria-label={`${label}: ${value}`} onPress={onPress} style={style}>
      {cells}
    </Pressable>
  );
}

const styles = StyleSheet.create({
  screen: { flex: 1, width: "100%", maxWidth: 560, alignSelf: "center" },
  content: { padding: 16, paddingTop: 24, gap: 16 },
  actions: { padding: 16, gap: 8 },
  text: { fontSize: 15, lineHeight: 22, fontVariant: ["tabular-nums"] },
  title: { fontSize: 24, lineHeight: 32, fontWeight: "600" },
  heading: { fontSize: 18, fontWeight: "600", marginTop: 16 },
  balance: { fontSize: 40, lineHeight: 46, fontWeight: "600" },
  code: { fontSize: 13, lineHeight: 20, fontFamily: Platform.OS === "ios" ? "Menlo" : "monospace" },
  detail: { fontSize: 13 },
  control: { minHeight: 48, padding: 12, borderRadius: 10, borderWidth: 1 },
  buttonLabel: { fontWeight: "600", textAlign: "center" },
  dimmed: { opacity: 0.5 },
  field: { gap: 4 },
  tall: { minHeight: 144, textAlignVertical: "top" },
  row: { flexDirection: "row", alignItems: "center", gap: 16, paddingBottom: 16, borderBottomWidth: 1 },
  value: { flex: 1, textAlign: "right", fontWeight: "600" },
});
