import { Icon, Initial, LinkButton, List, Notice, Row, Sheet } from "@mobilecoin-ts/ui";
import { useSignal } from "@preact/signals";
import { useHiddenAmounts, useMaskableAmount } from "../masking/hidden-amounts.ts";
import { MaskableMoney } from "../masking/maskable-money.tsx";
import { tokenOf, useAccount, useSession } from "../session/index.ts";
import { listHeldTokens } from "./balances.tsx";
import { messages } from "./messages.ts";
import "./accounts.css";

/** Shows the account name as a button that opens a sheet for selecting, editing and adding accounts. */
export function AccountSwitch() {
  const { name } = useAccount();
  const open = useSignal(false);
  const close = () => {
    open.value = false;
  };
  return (
    <>
      <button
        type="button"
        class="account-switch"
        aria-haspopup="dialog"
        onClick={() => {
          open.value = true;
        }}
      >
        <span class="sr-only">{messages.account}: </span>
        <span class="account-switch-name">{name}</span>
        <Icon name="down" size={16} />
      </button>
      <AccountSheet open={open.value} onClose={close} />
    </>
  );
}

export interface AccountSheetProps {
  readonly open: boolean;
  readonly onClose: () => void;
}

export function AccountSheet({ open, onClose }: AccountSheetProps) {
  const session = useSession();
  const current = session.account.value;
  const failed = useSignal(false);
  const choose = async (id: string) => {
    failed.value = false;
    try {
      await session.chooseAccount(id);
      onClose();
    } catch {
      failed.value = true;
    }
  };
  return (
    <Sheet
      open={open}
      onClose={onClose}
      title={messages.accounts}
      actions={
        <LinkButton to="/settings/accounts/add" icon="add" full>
          {messages.addAccount}
        </LinkButton>
      }
    >
      {failed.value && <Notice tone="failed" title={messages.switchFailed} />}
      <List label={messages.accounts}>
        {session.accounts.value.map(({ id, name, provenAt }) => (
          <Row
            key={id}
            leading={<Initial name={name} id={id} />}
            title={name}
            detail={
              <span class="account-facts">
                <AccountBalances id={id} />
                {provenAt === undefined && <span>{messages.notBackedUp}</span>}
              </span>
            }
            trailing={
              id === current.id && (
                <>
                  <Icon name="check" />
                  <span class="sr-only">{messages.selected}</span>
                </>
              )
            }
            onClick={() => void choose(id)}
            action={
              <LinkButton
                kind="quiet"
                icon="edit"
                label={messages.manageAccount(name)}
                to={`/settings/accounts/${encodeURIComponent(id)}`}
              />
            }
          />
        ))}
      </List>
    </Sheet>
  );
}

/** Shows an account's balances, and whether they are out of date or need attention. */
function AccountBalances({ id }: { readonly id: string }) {
  const { network, openAccounts } = useSession();
  const amount = useMaskableAmount();
  const { areHidden } = useHiddenAmounts();
  const view = openAccounts.value.get(id)?.view.value;
  if (view?.blockIndex === undefined)
    return <span>{view?.syncStatus.state === "offline" ? messages.offline : messages.updating}</span>;
  const { balances, syncStatus, madeElsewhere } = view;
  return (
    <>
      {listHeldTokens(network, balances).map((tokenId) => (
        <MaskableMoney
          key={tokenId}
          value={balances.get(tokenId)?.total ?? 0n}
          token={tokenOf(network, tokenId)}
        />
      ))}
      {[...balances].map(
        ([tokenId, { unverified }]) =>
          unverified > 0n &&
          !areHidden && (
            <span key={tokenId}>{messages.unchecked(amount(unverified, tokenOf(network, tokenId)))}</span>
          ),
      )}
      {syncStatus.state !== "current" && <span>{messages.notUpdated}</span>}
      {madeElsewhere.length > 0 && <strong class="account-alert">{messages.otherDeviceTitle}</strong>}
    </>
  );
}
