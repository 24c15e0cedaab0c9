import type { Network } from "@mobilecoin-ts/sdk/worker";
import { useState } from "preact/hooks";
import { ConfirmPassword } from "../../credentials/confirm-password.tsx";
import { useSession } from "../../session/index.ts";
import { messages } from "./messages.ts";

/**
 * Requires the password before selecting a custom network, if large payments require it. A network controls the fees
 * and how amounts are displayed. The large-payment check itself does not rely on this prompt.
 */
export function useNetworkApproval(select: (network: Network) => Promise<void>) {
  const { settings } = useSession();
  const [pending, setPending] = useState<Network>();
  return {
    request: async (network: Network) => {
      if (settings.values.value.passwordThreshold === undefined) await select(network);
      else setPending(network);
    },
    prompt: pending && (
      <ConfirmPassword
        reason={messages.networkReason}
        onConfirm={() => select(pending)}
        onClose={() => setPending(undefined)}
      />
    ),
  };
}
