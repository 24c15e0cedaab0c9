import { generateMnemonic } from "@mobilecoin-ts/client/react-native";
import { useState } from "react";
import { View } from "react-native";
import { Body, Button, Field, Note, Problem, Screen, useAction } from "./ui";

/** Creates a recovery phrase and has the user back it up, or asks for an existing one. */
export function Setup({ onPhrase }: { onPhrase: (phrase: string) => Promise<void> }) {
  const [step, setStep] = useState<"welcome" | "backUp" | "restore">("welcome");
  const [phrase, setPhrase] = useState("");
  const { run, isBusy, error, clearError } = useAction();

  function show(next: typeof step, words = "") {
    clearError();
    setPhrase(words);
    setStep(next);
  }

  if (step === "welcome") {
    const create = () => run(async () => show("backUp", await generateMnemonic()));
    return (
      <Screen
        title="MobileCoin wallet"
        actions={
          <>
            <Button primary label="Create wallet" disabled={isBusy} onPress={create} />
            <Button label="Restore wallet" disabled={isBusy} onPress={() => show("restore")} />
          </>
        }
      >
        <Note>Send and receive private payments. Your keys never leave this device.</Note>
        <Problem error={error} />
      </Screen>
    );
  }

  const words = phrase.trim().toLowerCase().split(/\s+/);
  const finish = () => run(() => onPhrase(words.join(" ")));
  const label = step === "backUp" ? "I have written it down" : "Restore";
  return (
    <Screen
      title={step === "backUp" ? "Your recovery phrase" : "Restore wallet"}
      actions={
        <>
          <Button primary label={isBusy ? "Opening…" : label} disabled={isBusy} onPress={finish} />
          <Button label="Back" disabled={isBusy} onPress={() => show("welcome")} />
        </>
      }
    >
      {step === "backUp" ? (
        <>
          <Note>
            Write these words down in order. Anyone who has them can spend your funds, and you cannot recover
            your wallet without them.
          </Note>
          <View style={{ flexDirection: "row", flexWrap: "wrap", rowGap: 8 }}>
            {words
              .map((word, index) => `${index + 1}. ${word}`)
              .map((numbered) => (
                <Body key={numbered} style={{ width: "50%" }}>
                  {numbered}
                </Body>
              ))}
          </View>
        </>
      ) : (
        <Field label="Recovery phrase" multiline value={phrase} onChangeText={setPhrase} />
      )}
      <Problem error={error} />
    </Screen>
  );
}
