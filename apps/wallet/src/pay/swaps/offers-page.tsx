import type { SwapOffer } from "@mobilecoin-ts/sdk";
import {
  CopyButton,
  Empty,
  Facts,
  Fold,
  LinkButton,
  Notice,
  number,
  Page,
  Section,
  ShareButton,
  Waiting,
} from "@mobilecoin-ts/ui";
import { useEffect, useMemo, useState } from "preact/hooks";
import { offerPath, offerText } from "../../codes/offer-text.ts";
import { type FailureReason, failureReasonOf } from "../../errors/transfers/failure.ts";
import { messages as transferMessages } from "../../errors/transfers/messages.ts";
import { useMaskableAmount } from "../../masking/hidden-amounts.ts";
import { MaskableMoney } from "../../masking/maskable-money.tsx";
import { estimateDuration } from "../../payments/block-time.ts";
import { tokenOf, useAccount, useSession } from "../../session/index.ts";
import { appLink } from "../../sharing/links.ts";
import { cancelOfferSpend } from "../../spend/link-spends.ts";
import { CancelButton } from "../cancel-button.tsx";
import { useAsync } from "../use-async.ts";
import { messages } from "./messages.ts";
import "../actions.css";

/** One of the account's offers, with the link that shares it. */
export interface LinkedOffer extends SwapOffer {
  readonly link: string;
}

/** Lists the account's open offers. */
export function OffersPage() {
  const account = useAccount();
  const [offers, setOffers] = useState<readonly LinkedOffer[] | undefined>();
  const [failure, setFailure] = useState<FailureReason | undefined>();
  const show = async (open: readonly SwapOffer[]) => {
    const linked: LinkedOffer[] = [];
    for (const offer of open) linked.unshift({ ...offer, link: appLink(await offerPath(offer.bytes)) });
    setOffers(linked);
  };
  const fail = (error: unknown) => setFailure(failureReasonOf(error));
  const load = () => {
    account.offers
      .list()
      .then(show)
      .then(() => setFailure(undefined), fail);
  };
  const update = () => void account.offers.listSynced().then(show).catch(fail);
  useAsync({ load, update }, account.wallet, failure !== undefined);
  return <OffersView {...{ offers, failure }} />;
}

export interface OffersViewProps {
  /** The offers, or undefined until the network has been queried. */
  readonly offers: readonly LinkedOffer[] | undefined;
  readonly failure: FailureReason | undefined;
}

export function OffersView({ offers, failure }: OffersViewProps) {
  return (
    <Page title={messages.swaps} back="/pay/more">
      <p class="quiet">{messages.about}</p>
      <div class="actions">
        <LinkButton kind={offers?.length ? "plain" : "main"} icon="add" to="/pay/swap/new">
          {messages.createOffer}
        </LinkButton>
        <LinkButton to="/pay/swap/take">{messages.takeOffer}</LinkButton>
      </div>
      {failure !== undefined && (
        <Notice tone="lagging" title={messages.refreshFailed}>
          {transferMessages.failures[failure]}
        </Notice>
      )}
      {offers === undefined ? (
        failure === undefined && <Waiting />
      ) : offers.length === 0 ? (
        <Empty>{messages.empty}</Empty>
      ) : (
        <Section title={messages.openOffers}>
          {offers.map((offer, index) => (
            <Offer key={offer.link} offer={offer} isExpanded={index === 0} />
          ))}
        </Section>
      )}
    </Page>
  );
}

function Offer({ offer, isExpanded }: { readonly offer: LinkedOffer; readonly isExpanded: boolean }) {
  const { network } = useSession();
  const account = useAccount();
  const { view } = account;
  const { blockIndex } = view.value;
  const { bytes, terms, link } = offer;
  const { gives, wants, tombstoneBlock, partial } = terms;
  const amountText = useMaskableAmount();
  const givesToken = tokenOf(network, gives.tokenId);
  const title = messages.terms(
    amountText(gives.value, givesToken),
    amountText(wants.value, tokenOf(network, wants.tokenId)),
  );
  const file = useMemo(
    () => URL.createObjectURL(new Blob([offerText(bytes)], { type: "text/plain" })),
    [link],
  );
  useEffect(() => () => URL.revokeObjectURL(file), [file]);
  const blocksLeft =
    tombstoneBlock === undefined || blockIndex === undefined ? 0n : tombstoneBlock - blockIndex - 1n;
  return (
    <Fold title={title} open={isExpanded}>
      <div class="stack">
        <Facts
          facts={[
            partial && {
              name: messages.minimum,
              value: <MaskableMoney value={partial.minFill} token={givesToken} />,
            },
            blocksLeft > 0n
              ? {
                  name: messages.expiresIn,
                  value: messages.withTime(
                    messages.blocks(number(blocksLeft)),
                    estimateDuration(blocksLeft, view.value),
                  ),
                }
              : undefined,
          ]}
        />
        <div class="actions">
          <CopyButton text={link} kind="main">
            {messages.copyLink}
          </CopyButton>
          <ShareButton url={link} />
          <LinkButton icon="download" to={file} download="offer.txt">
            {messages.saveFile}
          </LinkButton>
        </div>
        <p class="quiet small">{messages.shareHint}</p>
        <CancelButton text={messages.cancel} spend={cancelOfferSpend(account, offer)} />
      </div>
    </Fold>
  );
}
