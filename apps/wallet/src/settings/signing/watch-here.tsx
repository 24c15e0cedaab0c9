import { Button, Field, Fold, go } from "@mobilecoin-ts/ui";
import { useState } from "preact/hooks";
import { useSession } from "../../session/index.ts";
import { VaultError } from "../../vault/error.ts";
import { FileField } from "../file-field.tsx";
import { words } from "./words.ts";

/** Adds a view-only account and selects it. */
export function WatchHere() {
  const { vault, refreshAccounts, chooseAccount } = useSession();
  const [name, setName] = useState("");
  const [file, setFile] = useState("");
  const [fault, setFault] = useState<"nameMissing" | "notKeys" | "known">();
  const [isBusy, setBusy] = useState(false);
  const add = async () => {
    if (name.trim() === "") return setFault("nameMissing");
    // Recovery phrases belong on the Add account page.
    if (!file.includes("view_private")) return setFault("notKeys");
    setBusy(true);
    try {
      const { id } = await vault.addAccount({ name: name.trim(), words: file });
      await refreshAccounts();
      await chooseAccount(id);
      go("/");
    } catch (error) {
      if (!(error instanceof VaultError)) throw error;
      setFault(error.code === "AccountExists" ? "known" : "notKeys");
    } finally {
      setBusy(false);
    }
  };
  return (
    <Fold title={words.watchHere}>
      <form
        class="stack"
        onSubmit={(event) => {
          event.preventDefault();
          void add();
        }}
      >
        <p>{words.watchHereMore}</p>
        <Field
          label={words.name}
          value={name}
          maxLength={80}
          autocomplete="off"
          error={fault === "nameMissing" && words.nameMissing}
          onInput={(text) => {
            setName(text);
            setFault(undefined);
          }}
        />
        <FileField
          label={words.keysFile}
          hint={words.fileHint}
          choose={words.chooseFile}
          accept=".json,application/json"
          value={file}
          error={(fault === "notKeys" || fault === "known") && words[fault]}
          onInput={(text) => {
            setFile(text);
            setFault(undefined);
          }}
        />
        <div>
          <Button type="submit" busy={isBusy}>
            {words.watch}
          </Button>
        </div>
      </form>
    </Fold>
  );
}
