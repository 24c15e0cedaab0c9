import { findPasswordProblem, generateMnemonic } from "@mobilecoin-ts/client/react-native";
import { useEffect, useState } from "react";
import { View } from "react-native";
import { Body, Button, Field, Intro, Note, Problem, Screen, useAction } from "../ui";
import { isLocked, keys, NEEDS_PASSWORD } from "./keys";

const PASSWORD_ADVICE = {
  short: "Use at least 8 characters.",
  easy: "This password is too easy to guess.",
};

/** Loads the stored recovery phrase. If there is none, creates one or asks for an existing one. */
export function Setup(props: { onUnlocked: (phrase: string) => void; onChosen: (phrase: string) => void }) {
  const { onUnlocked, onChosen } = props;
  const [step, setStep] = useState<"unlock" | "welcome" | "backUp" | "restore">("unlock");
  const [phrase, setPhrase] = useState("");
  const [password, setPassword] = useState("");
  const { run, isBusy, error, clearError } = useAction();

  function show(next: typeof step, words = "") {
    clearError();
    setPhrase(words);
    setStep(next);
  }

  async function finish() {
    const words = phrase.trim().toLowerCase().split(/\s+/).join(" ");
    // `save` rejects a mistyped phrase.
    await keys.save(words, password);
    onChosen(words);
  }

  if (step === "unlock")
    return <Unlock onLoad={(stored) => (stored ? onUnlocked(stored) : show("welcome"))} />;
  if (step === "welcome") {
    const create = () => run(async () => show("backUp", await generateMnemonic()));
    return (
      <Screen
        footer={
          <>
            <Button primary label="Create wallet" disabled={isBusy} onPress={create} />
            <Button label="Restore wallet" disabled={isBusy} onPress={() => show("restore")} />
          </>
        }
      >
        <Intro
          title="Set up payments"
          text="Send and request money in any chat. Your keys never leave this device."
        />
        <Problem error={error} />
      </Screen>
    );
  }

  const label = step === "backUp" ? "I have written it down" : "Restore";
  const problem = NEEDS_PASSWORD ? findPasswordProblem(password) : undefined;
  const isDisabled = isBusy || problem !== undefined;
  return (
    <Screen
      title={step === "backUp" ? "Your recovery phrase" : "Restore wallet"}
      onBack={() => show("welcome")}
      footer={
        <Button
          primary
          label={isBusy ? "Saving…" : label}
          disabled={isDisabled}
          onPress={() => run(finish)}
        />
      }
    >
      {step === "backUp" ? (
        <Words phrase={phrase} />
      ) : (
        <Field label="Recovery phrase" multiline value={phrase} onChangeText={setPhrase} />
      )}
      {NEEDS_PASSWORD && (
        <Field
          label="New password"
          placeholder="At least 8 characters"
          secureTextEntry
          value={password}
          onChangeText={setPassword}
        />
      )}
      {problem && password !== "" && <Note tone="amber">{PASSWORD_ADVICE[problem]}</Note>}
      <Problem error={error} />
    </Screen>
  );
}

/** Reads the key store. If that fails, it shows the error, and never offers to create a new wallet instead. */
function Unlock({ onLoad, onBack }: { onLoad: (phrase: string | undefined) => void; onBack?: () => void }) {
  const [asksPassword, setAsksPassword] = useState(false);
  const [password, setPassword] = useState("");
  const { run, isBusy, error } = useAction();
  const load = () =>
    run(async () => {
      if (!asksPassword && (await isLocked())) setAsksPassword(true);
      else onLoad(await keys.load(password));
    });
  useEffect(() => void load(), []);

  if (!asksPassword && error === undefined) return <Screen />;
  return (
    <Screen onBack={onBack} footer={<Button primary label="Unlock" disabled={isBusy} onPress={load} />}>
      <Intro title="Unlock your wallet" text="Your recovery phrase is encrypted on this device." />
      {asksPassword && (
        <Field
          label="Password"
          secureTextEntry
          value={password}
          onChangeText={setPassword}
          onSubmitEditing={load}
        />
      )}
      <Problem error={error} />
    </Screen>
  );
}

export function Backup({ onBack }: { onBack: () => void }) {
  const [phrase, setPhrase] = useState<string>();
  if (phrase === undefined)
    return <Unlock onLoad={(stored) => (stored ? setPhrase(stored) : onBack())} onBack={onBack} />;
  return (
    <Screen title="Your recovery phrase" onBack={onBack}>
      <Words phrase={phrase} />
    </Screen>
  );
}

/** Deletes the recovery phrase, so that the user can create or restore another wallet. Only the wallet's owner can do so. */
export function RemoveWallet({ onRemoved, onBack }: { onRemoved: () => void; onBack: () => void }) {
  const [phrase, setPhrase] = useState<string>();
  const { run, isBusy, error } = useAction();
  const remove = () => run(() => keys.delete().then(onRemoved));
  if (phrase === undefined)
    return <Unlock onLoad={(stored) => (stored ? setPhrase(stored) : onRemoved())} onBack={onBack} />;
  return (
    <Screen
      title="Replace wallet"
      onBack={onBack}
      footer={<Button label="Remove from this device" disabled={isBusy} onPress={remove} />}
    >
      <Note tone="amber">
        Your funds do not move to the new wallet. Only this recovery phrase can reach them.
      </Note>
      <Words phrase={phrase} />
      <Problem error={error} />
    </Screen>
  );
}

function Words({ phrase }: { phrase: string }) {
  const words = phrase.split(" ").map((word, index) => ({ word, number: index + 1 }));
  return (
    <>
      <Note>
        Write these words down in order. Anyone who has them can spend your funds, and you cannot recover your
        wallet without them.
      </Note>
      <View style={{ flexDirection: "row", flexWrap: "wrap", rowGap: 8 }}>
        {words.map(({ word, number }) => (
          <Body key={number} bold verbatim style={{ width: "50%" }}>
            <Note>{number}.</Note> {word}
          </Body>
        ))}
      </View>
    </>
  );
}
