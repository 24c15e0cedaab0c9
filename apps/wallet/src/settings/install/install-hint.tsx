import { Button, Icon, Link } from "@mobilecoin-ts/ui";
import { useState } from "preact/hooks";
import { STORAGE_KEYS } from "../../browser/local-storage.ts";
import { type InstallState, installState } from "./install-state.ts";
import { messages } from "./messages.ts";
import "./install.css";

/** Suggests installing the wallet if this browser is known to support that, until the user dismisses the hint. */
export function InstallHint({ state = installState.value }: { readonly state?: InstallState }) {
  const [isDismissed, setDismissed] = useState(() => localStorage.getItem(STORAGE_KEYS.installHint) !== null);
  if (isDismissed || (state !== "prompt" && state !== "ios")) return null;
  const dismiss = () => {
    setDismissed(true);
    localStorage.setItem(STORAGE_KEYS.installHint, "dismissed");
  };
  return (
    <div class="install-hint">
      <Icon name="download" />
      <Link to="/settings/install">{messages.hint}</Link>
      <Button kind="quiet" icon="close" label={messages.dismiss} onClick={dismiss} />
    </div>
  );
}
