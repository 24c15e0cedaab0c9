import { responses } from "@mobilecoin-ts/explorer-api/schemas";
import type * as Api from "@mobilecoin-ts/explorer-api/types";
import { Empty, go, LinkButton, List, number, Page, Row, Waiting } from "@mobilecoin-ts/ui";
import { useEffect } from "preact/hooks";
import { Answered } from "../components/answered.tsx";
import { fieldAddress } from "../components/field-place.ts";
import { useAnswer } from "../source/explorer.ts";
import { SearchBox } from "./search-box.tsx";
import { words } from "./words.ts";

export interface SearchPageProps {
  readonly text: string;
  /** Restricts the results to one kind, for URLs that specify it. */
  readonly kind?: Api.SearchResult["kind"] | undefined;
}

/** Redirects to the search result, or lists the results if there are several. */
export function SearchPage({ text, kind }: SearchPageProps) {
  const path = `/search?q=${encodeURIComponent(text)}`;
  const answer = useAnswer(path, responses.search);
  return (
    <Page title={words.results} wide>
      <SearchBox key={text} text={text} />
      <Answered answer={answer} path={path}>
        {({ understood, results }) => {
          const found = results.filter((result) => kind === undefined || result.kind === kind);
          const [only, ...others] = found;
          if (only !== undefined && others.length === 0)
            return <Redirect to={placeOf(only, understood ?? "")} />;
          if (only === undefined) {
            return (
              <Empty action={<LinkButton to="/blocks">{words.backToBlocks}</LinkButton>}>
                {understood === null ? words.notUnderstood(text) : words.nothing(text)}
              </Empty>
            );
          }
          return (
            <List label={words.results}>
              {found.map((result) => (
                <Row
                  key={`${result.kind} ${result.by} ${result.blockIndex}`}
                  title={titleOf(result)}
                  detail={
                    result.kind === "block" ? undefined : words.inBlock(number(BigInt(result.blockIndex)))
                  }
                  to={placeOf(result, understood ?? "")}
                />
              ))}
            </List>
          );
        }}
      </Answered>
    </Page>
  );
}

function Redirect({ to }: { readonly to: string }) {
  useEffect(() => go(to, { replace: true }), [to]);
  return <Waiting />;
}

/**
 * Returns the URL of a search result. Outputs and key images are linked by key, because their position in the block is
 * unknown here.
 */
function placeOf(result: Api.SearchResult, key: string): string {
  const block = fieldAddress(result.blockIndex);
  switch (result.kind) {
    case "block":
      return block;
    case "output":
      return `${block}/outputs/${result.publicKey}`;
    case "keyImage":
      return `${block}/keyImages/${key}`;
  }
}

function titleOf(result: Api.SearchResult): string {
  switch (result.kind) {
    case "block":
      return `${words.block(number(BigInt(result.blockIndex)))}, ${words.blockBy[result.by]}`;
    case "output":
      return `${words.output(number(BigInt(result.outputIndex)))}, ${words.outputBy[result.by]}`;
    case "keyImage":
      return words.keyImageIn;
  }
}
