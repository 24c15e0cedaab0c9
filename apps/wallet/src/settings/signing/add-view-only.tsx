import { Button, Field, Fold, go } from "@mobilecoin-ts/ui";
import { useState } from "preact/hooks";
import { messages as errorMessages } from "../../errors/messages.ts";
import { useSession } from "../../session/index.ts";
import { ScanStartForm } from "../../sync/scan-start.tsx";
import { VaultError } from "../../vault/error.ts";
import type { ScanStart } from "../../vault/vault.ts";
import { FileField } from "../file-field.tsx";
import { messages } from "./messages.ts";

/** Adds a view-only account and selects it. */
export function AddViewOnly() {
  const { vault, network, refreshAccounts, chooseAccount } = useSession();
  const [name, setName] = useState("");
  const [file, setFile] = useState("");
  const [problem, setProblem] = useState<"nameRequired" | "nameTaken" | "invalidKeys" | "accountExists">();
  const [isBusy, setBusy] = useState(false);
  // Without a first block in the file, the account would scan the whole ledger.
  const needsStart = file.trim() !== "" && !/"first_block_index"\s*:\s*"?\d/.test(file);
  const add = async (scanStart?: ScanStart) => {
    if (name.trim() === "") return setProblem("nameRequired");
    setBusy(true);
    try {
      const { id } = await vault.addAccount({ name: name.trim(), words: file, isViewOnly: true, scanStart });
      await refreshAccounts();
      await chooseAccount(id);
      go("/");
    } catch (error) {
      if (!(error instanceof VaultError)) throw error;
      if (error.code === "NameTaken") setProblem("nameTaken");
      else setProblem(error.code === "AccountExists" ? "accountExists" : "invalidKeys");
    } finally {
      setBusy(false);
    }
  };
  return (
    <Fold title={messages.addViewOnly}>
      <div class="stack">
        <form
          class="stack"
          onSubmit={(event) => {
            event.preventDefault();
            if (!needsStart) void add();
          }}
        >
          <p>{messages.addViewOnlyText}</p>
          <Field
            label={messages.name}
            value={name}
            maxLength={80}
            autocomplete="off"
            error={
              problem === "nameTaken"
                ? errorMessages.errors.NameTaken
                : problem === "nameRequired" && messages.nameRequired
            }
            onInput={(text) => {
              setName(text);
              setProblem(undefined);
            }}
          />
          <FileField
            label={messages.keysFile}
            hint={messages.fileHint}
            choose={messages.chooseFile}
            accept=".json,application/json"
            value={file}
            error={(problem === "invalidKeys" || problem === "accountExists") && messages[problem]}
            onInput={(text) => {
              setFile(text);
              setProblem(undefined);
            }}
          />
          {!needsStart && (
            <div>
              <Button type="submit" busy={isBusy}>
                {messages.addAccount}
              </Button>
            </div>
          )}
        </form>
        {needsStart && (
          <ScanStartForm
            plan={(since, signal) => vault.planScan(network, since, signal)}
            offersNew
            action={messages.addAccount}
            onSubmit={(firstBlock) => add({ chainId: network.chainId, firstBlock })}
          />
        )}
      </div>
    </Fold>
  );
}
