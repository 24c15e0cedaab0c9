import { Fold, ShortCode, When } from "@mobilecoin-ts/ui";
import { MaskableMoney } from "../../masking/maskable-money.tsx";
import { tokenOf, useSession } from "../../session/index.ts";
import { perAccount } from "../../session/per-account.ts";
import { openPaymentArchive } from "../../session/resync.ts";
import { messages } from "../messages.ts";

const useArchive = perAccount("archive", ({ vault, network }, { id }) =>
  openPaymentArchive(vault, `${id} ${network.chainId}`),
);

/** Lists the payments that this device sent before the account was resynced. */
export function ArchivedPayments() {
  const { network, notes } = useSession();
  const payments = useArchive()?.value.value ?? [];
  if (payments.length === 0) return null;
  return (
    <Fold title={messages.archivedPayments}>
      <div class="stack">
        {payments.toReversed().map(({ id, createdAt, amount, tokenId, to }) => (
          <div key={`${id} ${+createdAt}`}>
            <MaskableMoney value={amount} token={tokenOf(network, tokenId)} />
            {to.map((code) => (
              <p key={code}>
                <ShortCode value={code} />
              </p>
            ))}
            <p class="quiet small">
              <When time={createdAt} />
            </p>
            <p translate={false}>{notes.all.value.get(id)}</p>
          </div>
        ))}
      </div>
    </Fold>
  );
}
