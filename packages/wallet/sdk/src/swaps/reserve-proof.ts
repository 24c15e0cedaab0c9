import {
  type Amount,
  type BlockIndex,
  blockVersion,
  LocalRingSigner,
  type SignedContingentInput,
  SignedContingentInputBuilder,
  sciKeyImage,
  signedContingentInputCodec,
  txOutEquals,
} from "@mobilecoin-ts/transaction";
import { SdkError } from "../error.ts";
import type { LedgerAccess, PaymentAccess } from "../network/ledger-access.ts";
import { OutputLookup } from "../network/output-lookup.ts";
import type { PaymentContext } from "../payments/context.ts";
import { credentialsOf } from "../payments/inputs.ts";
import { requireSpendKey } from "../signing/account-keys.ts";
import { readOffer } from "./swap-terms.ts";

/** More of a token than there can be, so that nobody can take the offer that the proof is. */
const MOST = (1n << 64n) - 1n;

/** The only tombstone block of proofs, long past. */
const PROOF_TOMBSTONE = 1n;

/** What a proof of reserve turns out to say. */
export type ReserveStatus =
  | ({
      /** The account that made it holds the output, or did until it was spent in `spentIn`. */
      readonly state: "held" | "spent";
      /** Of the output, 32 bytes: count each once. */
      readonly publicKey: Uint8Array;
      readonly spentIn: BlockIndex | undefined;
    } & Amount)
  | { readonly state: "invalid"; readonly why: string };

/** As `OpenWallet.proveReserve`. */
export async function proveReserve(
  { account: keys, network, source, sync, random }: PaymentContext,
  publicKey: Uint8Array,
): Promise<Uint8Array> {
  const account = requireSpendKey(keys);
  await sync();
  const output = source.outputs.findByPublicKey(publicKey);
  if (output === undefined || output.spentIn !== undefined) {
    throw new SdkError("UnknownOutput", "the account has no unspent output of this public key to prove");
  }
  const ring = await network.provenTxOuts([output.globalIndex]);
  const builder = new SignedContingentInputBuilder({
    blockVersion: blockVersion((await network.networkState()).blockVersion),
    credentials: credentialsOf(account, output, ring),
    random,
  });
  // Nobody ever makes this output, so no Fog has to find it.
  const recipient = { ...account.defaultSubaddress, fogReportUrl: "" };
  builder.addRequiredOutput({ value: MOST, tokenId: output.amount.tokenId }, recipient);
  builder.setTombstoneBlock(PROOF_TOMBSTONE);
  return signedContingentInputCodec.encode(builder.build(new LocalRingSigner(account)));
}

/**
 * Checks a proof that somebody holds an output, which `OpenWallet.proveReserve` and phones make: an offer that tells which output it
 * is, and that nobody can take.
 *
 * @throws SdkError `FogUnavailable`, `NodeUnavailable`
 */
export async function verifyReserve(
  proof: Uint8Array,
  network: PaymentAccess | LedgerAccess,
): Promise<ReserveStatus> {
  try {
    const offer = readOffer(proof);
    const why = whyNoProof(offer);
    if (why !== undefined) return { state: "invalid", why };
    const [globalIndex] = offer.txOutGlobalIndices;
    const [output] = offer.txIn.ring;
    const { txOutCount } = await network.networkState();
    const [found] = globalIndex! < txOutCount ? await network.provenTxOuts([globalIndex!]) : [];
    if (found === undefined || !txOutEquals(found.txOut, output!)) {
      return { state: "invalid", why: "the ledger does not have the output" };
    }
    const { value, tokenId } = offer.pseudoOutputAmount;
    const spentIn = await new OutputLookup(network).spentIn(sciKeyImage(offer));
    const state = spentIn === undefined ? "held" : "spent";
    return { state, publicKey: output!.publicKey, spentIn, value, tokenId };
  } catch (error) {
    if (!(error instanceof SdkError && error.code === "InvalidOffer")) throw error;
    return { state: "invalid", why: error.message };
  }
}

function whyNoProof({
  txIn,
  pseudoOutputAmount,
  requiredOutputAmounts,
}: SignedContingentInput): string | undefined {
  if (txIn.ring.length !== 1) return "it does not say which output it is";
  const [required, ...others] = requiredOutputAmounts;
  const isUntakeable =
    required?.value === MOST && required.tokenId === pseudoOutputAmount.tokenId && others.length === 0;
  if (isUntakeable && txIn.inputRules?.maxTombstoneBlock === PROOF_TOMBSTONE) return undefined;
  return "it is an offer, not a proof";
}
