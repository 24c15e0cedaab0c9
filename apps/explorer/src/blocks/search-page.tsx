import { responses } from "@mobilecoin-ts/explorer-api/schemas";
import type * as Api from "@mobilecoin-ts/explorer-api/types";
import { Empty, Icon, LinkButton, List, number, Row, redirect, Waiting } from "@mobilecoin-ts/ui";
import { useEffect } from "preact/hooks";
import { Answered } from "../components/answered.tsx";
import { fieldAddress } from "../components/field-place.ts";
import { ExplorerPage } from "../shell/explorer-page.tsx";
import { useAnswer } from "../source/explorer.ts";
import { messages } from "./messages.ts";
import { SearchBox } from "./search-box.tsx";
import { toSearchPath, toSearchQuery } from "./search-query.ts";
import { TransactionHashHelp } from "./transaction-hash-help.tsx";

export interface SearchPageProps {
  readonly text: string;
  /** Restricts the results to one kind, for URLs that specify it. */
  readonly kind?: Api.SearchResult["kind"] | undefined;
}

/** Redirects to the search result, or lists the results if there are several. */
export function SearchPage({ text, kind }: SearchPageProps) {
  const query = toSearchQuery(text);
  return (
    <ExplorerPage title={messages.results} search={<SearchBox key={query} text={query ?? ""} isProminent />}>
      {query === undefined ? <NoQuery hasText={text !== ""} /> : <Results query={query} kind={kind} />}
      <TransactionHashHelp />
    </ExplorerPage>
  );
}

/** Explains what can be searched, and removes any other text from the address bar and the history entry. */
function NoQuery({ hasText }: { readonly hasText: boolean }) {
  return hasText ? <Redirect to="/search" /> : <p>{messages.invalidQuery}</p>;
}

const hasNoResults = ({ results }: Api.SearchAnswer) => results.length === 0;

function Results({ query, kind }: { readonly query: string } & Pick<SearchPageProps, "kind">) {
  const path = toSearchPath(query);
  const answer = useAnswer(path, responses.search, hasNoResults);
  return (
    <Answered answer={answer} path={path}>
      {({ results }) => {
        const found = results.filter((result) => kind === undefined || result.kind === kind);
        const [only, ...others] = found;
        if (only !== undefined && others.length === 0) return <Redirect to={urlOf(only, query)} />;
        if (only === undefined) {
          return (
            <Empty action={<LinkButton to="/blocks">{messages.backToBlocks}</LinkButton>}>
              {query.length === 64 ? messages.hashNotFound : messages.noResults(query)}
            </Empty>
          );
        }
        return (
          <List label={messages.results}>
            {found.map((result) => (
              <Row
                key={`${result.kind} ${result.by} ${result.blockIndex}`}
                title={titleOf(result)}
                detail={
                  result.kind === "block" ? undefined : messages.inBlock(number(BigInt(result.blockIndex)))
                }
                to={urlOf(result, query)}
                trailing={<Icon name="forward" size={16} />}
              />
            ))}
          </List>
        );
      }}
    </Answered>
  );
}

function Redirect({ to }: { readonly to: string }) {
  useEffect(() => redirect(to), [to]);
  return <Waiting />;
}

/**
 * Returns the URL of a search result. Outputs and key images are linked by key, because their position in the block is
 * unknown here.
 */
function urlOf(result: Api.SearchResult, key: string): string {
  const block = fieldAddress(result.blockIndex);
  switch (result.kind) {
    case "block":
      return block;
    case "output":
      return `${block}/outputs/${result.publicKey}${result.by === "targetKey" ? "/targetKey" : ""}`;
    case "keyImage":
      return `${block}/keyImages/${key}`;
  }
}

function titleOf(result: Api.SearchResult): string {
  switch (result.kind) {
    case "block":
      return messages.blockMatch[result.by](number(BigInt(result.blockIndex)));
    case "output":
      return messages.outputMatch[result.by](number(BigInt(result.outputIndex)));
    case "keyImage":
      return messages.keyImageIn;
  }
}
