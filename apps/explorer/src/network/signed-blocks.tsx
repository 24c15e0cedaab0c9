import { responses } from "@mobilecoin-ts/explorer-api/schemas";
import type * as Api from "@mobilecoin-ts/explorer-api/types";
import { Link, number } from "@mobilecoin-ts/ui";
import { fieldAddress } from "../components/field-place.ts";
import { MoreButton } from "../components/more-button.tsx";
import { definePagedList } from "../components/paged-list.ts";
import { useExplorer } from "../source/explorer.ts";
import { messages } from "./messages.ts";
import { nodeNumbers } from "./quorum.ts";

export interface SignedBlocksProps {
  readonly nodes: readonly Api.NetworkNode[];
  /** The most recent page. */
  readonly first: Api.SignedBlockPage;
}

type Signature = Api.SignedBlock["signatures"][number];

const useSignedBlocks = definePagedList<Api.SignedBlockPage>();

/** Renders a grid with a row for each block, a column for each signer, and a dot for each signature. */
export function SignedBlocks({ nodes, first }: SignedBlocksProps) {
  const { api } = useExplorer();
  const pages = useSignedBlocks("signatures", first);
  const { blocks, next } = pages.value;
  const numbers = nodeNumbers(nodes);
  const signers = signersOf(blocks, numbers);
  if (signers.length === 0) return <p class="quiet">{messages.noSignatures}</p>;
  const more = async () => {
    const page = await api.get(`/network/signatures?limit=50&before=${next}`, responses.signedBlockPage);
    pages.value = { ...page, blocks: [...blocks, ...page.blocks] };
  };
  return (
    <>
      <p class="quiet">{messages.signedDetail}</p>
      <div class="signed">
        <table aria-label={messages.signed}>
          <thead>
            <tr>
              <th scope="col">{messages.signedBlock}</th>
              {signers.map((signer) => (
                <th key={signer} scope="col" title={signer} class="signed-signer" translate={false}>
                  {numbers.get(signer) ?? <abbr title={signer}>{shortName(signer)}</abbr>}
                </th>
              ))}
            </tr>
          </thead>
          <tbody>
            {blocks.map(({ index, signatures }) => {
              const signed = new Set(signatures.map(nameOf));
              return (
                <tr key={index}>
                  <th scope="row">
                    <Link to={fieldAddress(index)}>{number(BigInt(index))}</Link>
                  </th>
                  {signers.map((signer) => (
                    <td key={signer} class="signed-cell" data-signed={signed.has(signer) || undefined}>
                      <span class="sr-only">
                        {signed.has(signer) ? messages.hasSigned : messages.notSigned}
                      </span>
                    </td>
                  ))}
                </tr>
              );
            })}
          </tbody>
        </table>
      </div>
      {next !== null && <MoreButton onMore={more}>{messages.older}</MoreButton>}
    </>
  );
}

/** Returns the signer's node name if attestation evidence identifies it, and otherwise its archive source. */
function nameOf({ node, source }: Signature): string {
  return node ?? source;
}

/** Returns the signers: known nodes in numeric order, then the rest. */
function signersOf(
  blocks: readonly Api.SignedBlock[],
  numbers: ReadonlyMap<string, number>,
): readonly string[] {
  const signers = new Set(blocks.flatMap(({ signatures }) => signatures.map(nameOf)));
  // Also include nodes that signed nothing, but only if every signer is identified. Otherwise, an unidentified signer
  // could be one of those nodes.
  if (signers.size > 0 && [...signers].every((signer) => numbers.has(signer))) return [...numbers.keys()];
  const rank = (signer: string) => numbers.get(signer) ?? Number.POSITIVE_INFINITY;
  return [...signers].sort((a, b) => rank(a) - rank(b) || (a < b ? -1 : 1));
}

/** Abbreviates an archive URL to the start of its last path segment, which distinguishes it from other archives. */
function shortName(source: string): string {
  return (
    source
      .split("/")
      .findLast((part) => part !== "")
      ?.slice(0, 6) ?? source
  );
}
