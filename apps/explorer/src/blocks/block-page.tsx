import { responses } from "@mobilecoin-ts/explorer-api/schemas";
import { LinkButton, number } from "@mobilecoin-ts/ui";
import { Answered } from "../components/answered.tsx";
import { fieldAddress } from "../components/field-place.ts";
import { ExplorerPage } from "../shell/explorer-page.tsx";
import { useAnswer } from "../source/explorer.ts";
import { BlockView } from "./block-view.tsx";
import { markedField } from "./marked-field.ts";
import { messages } from "./messages.ts";
import { useVerification } from "./use-verification.ts";

/** The page for a block (`/blocks/7`) and for the links to its fields. */
export function BlockPage({ index, field }: { readonly index: string; readonly field: readonly string[] }) {
  const answer = useAnswer(`/blocks/${index}`, responses.block);
  const verification = useVerification(answer.state === "here" ? answer.value : undefined);
  const position = BigInt(index);
  return (
    <ExplorerPage
      title={messages.block(number(position))}
      actions={
        <>
          {position > 0n && (
            <LinkButton
              kind="quiet"
              icon="back"
              label={messages.previous}
              to={fieldAddress(`${position - 1n}`)}
            />
          )}
          <LinkButton
            kind="quiet"
            icon="forward"
            label={messages.next}
            to={fieldAddress(`${position + 1n}`)}
          />
        </>
      }
    >
      <Answered answer={answer} path={`/blocks/${index}`} missing={messages.notFound(number(position))}>
        {(block) => (
          <BlockView block={block} verification={verification} marked={markedField(block, field)} isOnChain />
        )}
      </Answered>
    </ExplorerPage>
  );
}
