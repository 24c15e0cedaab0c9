import { Notice, Section, Switch, toast } from "@mobilecoin-ts/ui";
import { useEffect, useState } from "preact/hooks";
import { ConfirmPassword } from "../../credentials/confirm-password.tsx";
import { useTask } from "../../errors/use-task.ts";
import { useSession } from "../../session/index.ts";
import { createPasskey, type PasskeySupport, passkeySupport } from "../../vault/webauthn.ts";
import { messages } from "./messages.ts";

/** Adds or removes the passkey that unlocks the wallet, or explains why passkeys are unavailable. */
export function PasskeySection() {
  const { vault } = useSession();
  const [support, setSupport] = useState<PasskeySupport>();
  const [isOn, setOn] = useState(false);
  const [isAdding, setAdding] = useState(false);
  const { run, error } = useTask();
  useEffect(() => {
    const load = () =>
      run(async () => {
        setOn((await vault.passkey()) !== undefined);
        setSupport(await passkeySupport());
      });
    void load();
    return vault.watch(({ type }) => type === "keys" && void load());
  }, [vault]);
  const add = async (password: string) => {
    const { passkey, secret } = await createPasskey();
    await vault.addPasskey(password, passkey, secret).finally(() => secret.fill(0));
  };
  const remove = async () => {
    await vault.removePasskey();
    toast(messages.passkeyRemoved);
  };
  const hints = {
    supported: messages.passkeyHint,
    needsDomain: messages.passkeyNeedsDomain,
    unsupported: messages.passkeyUnsupported,
  };
  return (
    <Section title={messages.passkey}>
      <Switch
        checked={isOn}
        disabled={!isOn && support !== "supported"}
        hint={hints[support ?? "supported"]}
        onChange={(isChecked) => (isChecked ? setAdding(true) : void run(remove))}
      >
        {messages.usePasskey}
      </Switch>
      {error !== undefined && <Notice tone="failed" title={error} />}
      {isAdding && (
        <ConfirmPassword reason={messages.passkeyReason} onConfirm={add} onClose={() => setAdding(false)} />
      )}
    </Section>
  );
}
