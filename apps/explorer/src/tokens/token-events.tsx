import { responses } from "@mobilecoin-ts/explorer-api/schemas";
import type * as Api from "@mobilecoin-ts/explorer-api/types";
import { Link, number, Table, When } from "@mobilecoin-ts/ui";
import { fieldAddress } from "../components/field-place.ts";
import { MoreButton } from "../components/more-button.tsx";
import { definePagedList } from "../components/paged-list.ts";
import { useExplorer } from "../source/explorer.ts";
import { messages } from "./messages.ts";
import { TokenAmount } from "./token-amount.tsx";

export interface TokenEventsProps {
  readonly tokenId: string;
  /** The most recent page. */
  readonly first: Api.TokenHistory;
}

const useHistory = definePagedList<Api.TokenHistory>();

/** Lists mints and burns, newest first, and loads older ones on demand. */
export function TokenEvents({ tokenId, first }: TokenEventsProps) {
  const { api } = useExplorer();
  const history = useHistory(tokenId, first);
  const { events, next } = history.value;
  if (events.length === 0) return <p class="quiet">{messages.noHistory}</p>;
  const more = async () => {
    const path = `/tokens/${tokenId}/history?limit=100&before=${next}`;
    const page = await api.get(path, responses.tokenHistory);
    history.value = { ...page, events: [...events, ...page.events] };
  };
  return (
    <>
      <Table
        label={messages.history}
        items={events}
        keyOf={({ position }) => position}
        columns={[
          { title: messages.type, cell: ({ kind }) => messages.kinds[kind] },
          {
            title: messages.block,
            cell: ({ blockIndex }) => <Link to={fieldAddress(blockIndex)}>{number(BigInt(blockIndex))}</Link>,
          },
          {
            title: messages.time,
            cell: ({ time }) => (time === null ? messages.unknownTime : <When time={Number(time) * 1_000} />),
            wide: true,
          },
          {
            title: messages.amount,
            cell: ({ amount }) =>
              amount === null ? "" : <TokenAmount amount={{ tokenId, value: amount }} />,
            figures: true,
          },
        ]}
      />
      {next !== null && <MoreButton onMore={more}>{messages.older}</MoreButton>}
    </>
  );
}
