import type * as Api from "@mobilecoin-ts/explorer-api/types";
import { Code, Link, number, Section } from "@mobilecoin-ts/ui";
import { Unfolding } from "../components/expandable-row.tsx";
import { Fact, Facts } from "../components/facts.tsx";
import { tokenTitle } from "../tokens/known-tokens.ts";
import { Signers } from "../tokens/signers.tsx";
import { TokenAmount, useToken } from "../tokens/token-amount.tsx";
import { messages } from "./messages.ts";

/** Lists a block's mints and their public details. */
export function MintsPart({ mints }: Pick<Api.Block, "mints">) {
  if (mints.length === 0) return null;
  const { fields } = messages;
  return (
    <Section title={`${messages.mintsTitle} (${number(mints.length)})`}>
      <p class="quiet">{messages.mintsDetail}</p>
      <ul>
        {mints.map((mint, i) => {
          const place = `mints[${i}]`;
          return (
            <Unfolding
              key={mint.nonce}
              name={`mint ${mint.nonce}`}
              title={<TokenAmount amount={mint.amount} />}
              field={place}
            >
              <Facts>
                <Fact name={fields.viewPublicKey} field={`${place}.viewPublicKey`}>
                  <Code value={mint.viewPublicKey} label={fields.viewPublicKey} />
                </Fact>
                <Fact name={fields.spendPublicKey} field={`${place}.spendPublicKey`}>
                  <Code value={mint.spendPublicKey} label={fields.spendPublicKey} />
                </Fact>
                {mint.outputPublicKey !== null && (
                  <Fact name={fields.outputPublicKey} field={`${place}.outputPublicKey`}>
                    <Code value={mint.outputPublicKey} label={fields.outputPublicKey} />
                  </Fact>
                )}
                <Fact name={fields.nonce} field={`${place}.nonce`}>
                  <Code value={mint.nonce} label={fields.nonce} folded />
                </Fact>
                <Fact name={fields.tombstoneBlock} field={`${place}.tombstoneBlock`}>
                  {number(BigInt(mint.tombstoneBlock))}
                </Fact>
                <SignaturesFact signatures={mint.signatures} place={place} />
              </Facts>
            </Unfolding>
          );
        })}
      </ul>
    </Section>
  );
}

function SignaturesFact({
  signatures,
  place,
}: {
  readonly signatures: readonly string[];
  readonly place: string;
}) {
  return (
    <Fact name={messages.fields.signatures} field={`${place}.signatures`}>
      {signatures.map((signature) => (
        <div key={signature}>
          <Code value={signature} label={messages.fields.signatures} folded />
        </div>
      ))}
    </Fact>
  );
}

/** Lists a block's burns. */
export function BurnsPart({ burns }: Pick<Api.Block, "burns">) {
  if (burns.length === 0) return null;
  return (
    <Section title={`${messages.burnsTitle} (${number(burns.length)})`}>
      <p class="quiet">{messages.burnsDetail}</p>
      <ul>
        {burns.map(({ publicKey, outputIndex, amount, memo }) => (
          <Unfolding
            key={publicKey}
            name={`burn ${publicKey}`}
            title={<TokenAmount amount={amount} />}
            trailing={memo?.text ?? undefined}
          >
            <Facts>
              <Fact name={messages.fields.outputs}>
                {number(BigInt(outputIndex))} <Code value={publicKey} label={messages.fields.publicKey} />
              </Fact>
              {memo !== null && (
                <Fact name={messages.memoText} detail={memo.text ?? undefined}>
                  <Code value={memo.payload} label={messages.memoText} folded />
                </Fact>
              )}
            </Facts>
          </Unfolding>
        ))}
      </ul>
    </Section>
  );
}

/** Lists the mint configurations that take effect in a block. */
export function MintConfigsPart({ configs }: { readonly configs: readonly Api.MintConfigTx[] }) {
  if (configs.length === 0) return null;
  return (
    <Section title={`${messages.configsTitle} (${number(configs.length)})`}>
      <p class="quiet">{messages.configsDetail}</p>
      <ul>
        {configs.map((config, i) => (
          <MintConfigFold key={config.nonce} config={config} place={`mintConfigs[${i}]`} />
        ))}
      </ul>
    </Section>
  );
}

interface MintConfigFoldProps {
  readonly config: Api.MintConfigTx;
  readonly place: string;
}

function MintConfigFold({ config, place }: MintConfigFoldProps) {
  const { tokenId, configs, totalMintLimit, nonce, tombstoneBlock, signatures, governors } = config;
  const token = useToken(tokenId);
  const { fields } = messages;
  return (
    <Unfolding
      name={place}
      title={tokenTitle(tokenId, token)}
      trailing={<TokenAmount amount={{ tokenId, value: totalMintLimit }} />}
      field={place}
    >
      <Facts>
        <Fact name={messages.token}>
          <Link to={`/tokens/${tokenId}`}>{tokenTitle(tokenId, token)}</Link>
        </Fact>
        <Fact name={messages.totalLimit} field={`${place}.totalMintLimit`}>
          <TokenAmount amount={{ tokenId, value: totalMintLimit }} />
        </Fact>
        {configs.length === 0 && <p>{messages.mintingDisabled}</p>}
        {configs.map(({ mintLimit, signers }, i) => (
          <Fact key={i} name={messages.mintLimit} field={`${place}.configs[${i}]`}>
            <TokenAmount amount={{ tokenId, value: mintLimit }} />
            <Signers set={signers} />
          </Fact>
        ))}
        <Fact name={messages.governors} field={`${place}.governors`}>
          <Signers set={governors} />
        </Fact>
        <Fact name={fields.nonce} field={`${place}.nonce`}>
          <Code value={nonce} label={fields.nonce} folded />
        </Fact>
        <Fact name={fields.tombstoneBlock} field={`${place}.tombstoneBlock`}>
          {number(BigInt(tombstoneBlock))}
        </Fact>
        <SignaturesFact signatures={signatures} place={place} />
      </Facts>
    </Unfolding>
  );
}
