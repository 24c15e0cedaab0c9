import {
  defaultMintTombstone,
  type MintTransaction,
  mergeMintTransactions,
  mintConfigTxPrefix,
  mintTransactionHash,
  mintTxPrefix,
  parseMintConfigFile,
  parseTokensConfig,
  signGovernors,
  signMintTransaction,
  withGovernorsSignature,
  withSignatures,
} from "@mobilecoin-ts/consensus";
import { requireDistinctConfigs } from "@mobilecoin-ts/consensus/internal";
import { bytesToHex, ed25519VerifyStrict, equalBytes, hexToBytes } from "@mobilecoin-ts/crypto";
import { readTextFile } from "@mobilecoin-ts/documents/files";
import { UserError } from "@mobilecoin-ts/operations";
import { type OpenNode, openNode } from "@mobilecoin-ts/operations/chain";
import { readPublicKey, readSigningKey } from "@mobilecoin-ts/operations/trust";
import type { CommandContext } from "../../../context/command-context.ts";
import { confirmSigning } from "../../../context/confirm-signing.ts";
import { interruptible } from "../../../core/interruptible.ts";
import { type OutputRule, requireFreeOutput, writeOutput } from "../../../files/output-file.ts";
import { printJson, printLine, type Terminal, writeAndWait } from "../../../terminal/terminal.ts";
import { printResumeNote, type ResumeNote } from "../../../wallet/resume-note.ts";
import { fogHintFor } from "./fog-hint.ts";
import {
  isEarlierResult,
  isSignedBy,
  parseFile,
  readMintRecipient,
  readMintTransaction,
  readSignature,
  signatureFile,
  writeMintTransaction,
} from "./mint-files.ts";
import type {
  CheckOptions,
  ConfigOptions,
  GenerateOptions,
  GovernorsOptions,
  MintOptions,
  NodeOptions,
  ReviewOptions,
  SigningOptions,
  SignOptions,
  SubmitOptions,
} from "./mint-options.ts";
import { reviewMint } from "./review-mint.ts";
import { UnreportedMint } from "./unreported-mint.ts";

const MAYBE_ACCEPTED = "the node may still have accepted the transaction: retry only with the same nonce";

/** A request to build a mint transaction. */
interface Request {
  /** Whether the request specifies a tombstone block. If not, the caller must supply one. */
  readonly namesTombstone: boolean;
  /** Whether the request specifies a nonce. If not, each transaction gets a random one. */
  readonly namesNonce: boolean;
  /** Builds the transaction. @param tombstoneBlock The tombstone block to use if the request does not specify one. */
  readonly make: (tombstoneBlock?: bigint) => MintTransaction;
}

/** The origin of a submitted nonce: this command or its interrupted run, the user's request, or a transaction file. */
type NonceSource = "generated" | "named" | "file";

/** Implements the `mobilecoin mint-client` subcommands. */
export class MintTool {
  readonly #context: CommandContext;
  readonly #terminal: Terminal;
  readonly #open: OpenNode;

  constructor(context: CommandContext, open: OpenNode = openNode) {
    this.#context = context;
    this.#terminal = context.terminal;
    this.#open = open;
  }

  /** Reads a mint configuration request from a file, and applies the overrides from the options. */
  configRequest({ mintConfigTxFile, nonce, tombstone }: ConfigOptions): Request {
    const requested = parseFile(mintConfigTxFile, (text) => parseMintConfigFile(text, this.#warning()));
    const request = {
      ...requested,
      nonce: nonce === undefined ? requested.nonce : hexToBytes(nonce),
      tombstoneBlock: tombstone ?? requested.tombstoneBlock,
    };
    return {
      namesNonce: request.nonce !== undefined,
      namesTombstone: isTombstone(request.tombstoneBlock),
      make: (tombstoneBlock) => ({
        kind: "mintConfigTx",
        tx: { prefix: mintConfigTxPrefix(request, { tombstoneBlock }), signature: [] },
      }),
    };
  }

  async mintRequest({ recipient, tokenId, amount, nonce, tombstone, ...fog }: MintOptions): Promise<Request> {
    const address = readMintRecipient(recipient);
    const { viewPublicKey, spendPublicKey } = address;
    const request = {
      fogHint: address.fogReportUrl === "" ? undefined : await fogHintFor(address, fog),
      tokenId,
      amount,
      viewPublicKey,
      spendPublicKey,
      nonce: nonce === undefined ? undefined : hexToBytes(nonce),
      tombstoneBlock: tombstone,
    };
    return {
      namesNonce: request.nonce !== undefined,
      namesTombstone: isTombstone(tombstone),
      make: (tombstoneBlock) => ({
        kind: "mintTx",
        tx: { prefix: mintTxPrefix(request, { tombstoneBlock }), signature: [] },
      }),
    };
  }

  async generateAndSubmit(
    { make, namesNonce }: Request,
    options: SigningOptions & NodeOptions,
  ): Promise<void> {
    await using connection = this.#open(options.node, options.chainId);
    await interruptible(MAYBE_ACCEPTED, async (signal) => {
      const { index } = await connection.client.lastBlockInfo(signal);
      const built = make(defaultMintTombstone(index));
      const transaction = signedBy(namesNonce ? built : this.#resumeIfInterrupted(built), options);
      const advice = `avoid a second transaction by repeating it with --nonce ${bytesToHex(transaction.tx.prefix.nonce)}`;
      const resume = { advice, isRequired: !namesNonce };
      await this.#submit(connection, transaction, namesNonce ? "named" : "generated", resume, signal);
    });
  }

  /**
   * Builds and signs a transaction, and writes it to a file. @param inputs The files that the request was read from.
   */
  async generate(
    kind: MintTransaction["kind"],
    request: Request,
    options: GenerateOptions,
    inputs: readonly string[] = [],
  ): Promise<void> {
    const signatures = options.signature.map(readSignature);
    const maker = { kind, signatures, signingKeys: options.signingKey.map(readSigningKey), unsigned: true };
    const rule: OutputRule = {
      inputs: [...inputs, ...signingFiles(options)],
      isOwn: (content) => isEarlierResult(content, maker),
      overwrite: options.overwrite,
    };
    requireFreeOutput(options.out, rule);
    const tombstone = request.namesTombstone ? undefined : await this.#tombstoneFromNode(options);
    const transaction = signedBy(request.make(tombstone), options);
    writeMintTransaction(options.out, transaction, rule);
    printLine(this.#terminal, `The transaction is in ${options.out}.`);
    this.printHash(transaction);
  }

  printHash(transaction: MintTransaction): void {
    printLine(this.#terminal, `Nonce: ${bytesToHex(transaction.tx.prefix.nonce)}`);
    printLine(this.#terminal, `Hash: ${bytesToHex(mintTransactionHash(transaction))}`);
  }

  async submitFiles(options: SubmitOptions, kind: MintTransaction["kind"]): Promise<void> {
    const [first, ...others] = options.txFile.map(readMintTransaction);
    if (first === undefined) throw new UserError("there is no transaction file to submit");
    for (const [i, transaction] of [first, ...others].entries()) {
      if (transaction.kind === kind) continue;
      throw new UserError(`${options.txFile[i]} contains a ${transaction.kind}, not a ${kind}`, {
        advice: "use submit-mint-tx for mint transactions and submit-mint-config-tx for mint configurations",
      });
    }
    requireNoRepeat(first);
    await using connection = this.#open(options.node, options.chainId);
    const resume = { advice: "repeat it with the same --tx-file, whose nonce the network accepts only once" };
    await interruptible(MAYBE_ACCEPTED, (signal) =>
      this.#submit(connection, mergeMintTransactions(first, ...others), "file", resume, signal),
    );
  }

  printFileHash(txFile: string): void {
    printLine(this.#terminal, bytesToHex(mintTransactionHash(readMintTransaction(txFile))));
  }

  signGovernors({ tokens, signingKey, outputJson, overwrite }: GovernorsOptions): void {
    const { governors } = parseFile(tokens, (text) => parseTokensConfig(text, this.#warning()));
    const key = readSigningKey(signingKey);
    const signature = signGovernors(governors, key);
    if (outputJson !== undefined) {
      writeOutput(outputJson, withGovernorsSignature(readTextFile(tokens), signature), {
        inputs: [signingKey],
        updates: tokens,
        isOwn: (content) => isSignedBy(content, key),
        overwrite,
      });
    }
    printLine(this.#terminal, `Signature: ${bytesToHex(signature)}`);
  }

  dump({ txFile, recipient: expected }: ReviewOptions): void {
    const transaction = readMintTransaction(txFile);
    const { kind, tx } = transaction;
    const { recipient, summary } = review(transaction, expected);
    const hash = mintTransactionHash(transaction);
    printJson(
      this.#terminal,
      readable({ kind, hash, recipient, prefix: tx.prefix, signatures: tx.signature }),
    );
    this.#terminal.err.write(`${summary.join("\n")}\n`);
  }

  async sign(options: SignOptions): Promise<void> {
    const { txFile, out = txFile, overwrite } = options;
    const reviewed = readMintTransaction(txFile);
    requireNoRepeat(reviewed);
    // Adding signatures that already exist needs no approval.
    const isApproved = options.yes === true || options.signingKey.length === 0;
    await confirmSigning(this.#context, review(reviewed, options.recipient).summary, isApproved);
    // Another signer may have added a signature during the prompt.
    const transaction = out === txFile ? readMintTransaction(txFile) : reviewed;
    if (!equalBytes(mintTransactionHash(transaction), mintTransactionHash(reviewed))) {
      throw new UserError(`${txFile} now contains a different transaction`, {
        advice: "nothing was signed; run the command again to review it",
      });
    }
    const signed = signedBy(transaction, options);
    const { signature: signatures } = signed.tx;
    const signingKeys = options.signingKey.map(readSigningKey);
    const maker = { kind: signed.kind, signatures, signingKeys, unsigned: false };
    writeMintTransaction(out, signed, {
      inputs: signingFiles(options),
      updates: txFile,
      isOwn: (content) => isEarlierResult(content, maker),
      overwrite,
    });
    printLine(this.#terminal, `${out} has ${signatures.length} signature(s).`);
  }

  check({ txFile, hash, signature, publicKey }: CheckOptions): void {
    if (txFile !== undefined) {
      this.#checkFile(txFile, publicKey);
      return;
    }
    if (hash === undefined || signature === undefined) {
      throw new UserError("there is nothing to check", {
        advice: "pass --tx-file, or --hash and --signature",
        exitCode: 2,
      });
    }
    const [signed, signatureBytes] = [hexToBytes(hash), readSignature(signature)];
    const nonSigner = publicKey.find(
      (key) => !ed25519VerifyStrict(readPublicKey(key), signed, signatureBytes),
    );
    if (nonSigner !== undefined)
      throw new UserError(`the signature was not created by ${nonSigner}, or is for a different hash`);
    printLine(this.#terminal, "signature Ok");
  }

  #checkFile(txFile: string, keys: readonly string[]): void {
    const transaction = readMintTransaction(txFile);
    const hash = mintTransactionHash(transaction);
    const remaining = new Set(transaction.tx.signature);
    const missing: string[] = [];
    for (const text of keys) {
      const key = readPublicKey(text);
      const found = transaction.tx.signature.find((signature) => ed25519VerifyStrict(key, hash, signature));
      if (found === undefined) missing.push(bytesToHex(key));
      else remaining.delete(found);
      printLine(this.#terminal, `${found === undefined ? "not signed by" : "signed by"} ${bytesToHex(key)}`);
    }
    for (const signature of remaining) {
      printLine(this.#terminal, `signature from an unknown key: ${bytesToHex(signature)}`);
    }
    if (missing.length === 0) return;
    throw new UserError(`${missing.length} of ${keys.length} keys have not signed the transaction`, {
      advice: "add their signatures with: mobilecoin mint-client sign",
    });
  }

  #warning() {
    return { onWarning: (warning: string) => void this.#terminal.err.write(`warning: ${warning}\n`) };
  }

  async #tombstoneFromNode({
    tombstoneFromNode: uri,
    chainId,
  }: GenerateOptions): Promise<bigint | undefined> {
    if (uri === undefined) return undefined;
    await using connection = this.#open(uri, chainId);
    const { index } = await interruptible("nothing was written", (signal) =>
      connection.client.lastBlockInfo(signal),
    );
    return defaultMintTombstone(index);
  }

  /** Returns the record for a mint's terms. A repeated configuration mints nothing, and the reference stores no records. */
  #findRecord({ kind, tx }: MintTransaction): UnreportedMint | undefined {
    return kind === "mintTx" && this.#context.hasReferenceName !== true
      ? new UnreportedMint(tx.prefix)
      : undefined;
  }

  /** Returns an unsigned transaction with the nonce of an equal mint that was interrupted, if there is one. */
  #resumeIfInterrupted(transaction: MintTransaction): MintTransaction {
    const nonce = this.#findRecord(transaction)?.readNonce();
    if (nonce === undefined || transaction.kind !== "mintTx") return transaction;
    this.#terminal.err.write(
      "note: an equal mint was interrupted, so this command resumes it with its nonce\n",
    );
    return { kind: "mintTx", tx: { prefix: { ...transaction.tx.prefix, nonce }, signature: [] } };
  }

  /** Stores a nonce, and returns whether this call has created the record. @throws UserError if the mint must not be sent. */
  #storeNonce(record: UnreportedMint, nonce: Uint8Array, source: NonceSource): boolean {
    // A caller that names its nonces can mint equal amounts on purpose.
    if (source === "named") return false;
    try {
      return record.store(nonce);
    } catch (cause) {
      if (cause instanceof UserError) throw cause;
      const problem = `cannot store the mint's nonce in ${record.path}`;
      if (source === "generated") {
        const advice =
          "this command sent nothing; make the home directory writable, or pass a --nonce that you store";
        throw new UserError(problem, { cause, advice });
      }
      // The transaction file also has the nonce.
      this.#warning().onWarning(`${problem}, so retry only with the same --tx-file`);
      return false;
    }
  }

  async #submit(
    { client, uri }: ReturnType<OpenNode>,
    transaction: MintTransaction,
    source: NonceSource,
    resume: ResumeNote,
    signal: AbortSignal,
  ): Promise<void> {
    // `mergeMintTransactions` also rejects a transaction that has no signatures.
    const merged = mergeMintTransactions(transaction);
    const { nonce } = merged.tx.prefix;
    const record = this.#findRecord(merged);
    await printResumeNote(this.#terminal, resume, signal);
    const isFirstAttempt = record !== undefined && this.#storeNonce(record, nonce, source);

    const proposal = await client.propose(merged, signal);
    if (proposal.kind === "accepted") {
      await writeAndWait(this.#terminal.out, `Accepted by ${uri} at block count ${proposal.blockCount}.\n`);
      this.printHash(transaction);
      record?.remove(nonce);
      return;
    }

    const isMinted = proposal.reason === "NonceAlreadyUsed";
    if (isMinted && record !== undefined && source === "generated") {
      // The record stays, because a script that retries every failure would otherwise mint again.
      throw new UserError("an earlier attempt at this mint has succeeded, so nothing more was minted", {
        exitCode: proposal.code,
        advice: `to mint the same amount to this recipient again, delete ${record.path}`,
      });
    }
    // Any other rejection of a retry does not show whether the first attempt has succeeded.
    if (isMinted || isFirstAttempt) record?.remove(nonce);
    const detail = proposal.detail === undefined ? "" : ` (${proposal.detail})`;
    throw new UserError(`the node ${uri} rejected the transaction: ${proposal.reason}${detail}`, {
      exitCode: proposal.code,
      advice: adviceFor(proposal.reason),
    });
  }
}

function review(transaction: MintTransaction, recipient: string | undefined): ReturnType<typeof reviewMint> {
  return reviewMint(transaction, recipient === undefined ? undefined : readMintRecipient(recipient));
}

/** Rejects a configuration with a repeated entry, which older tools write and older nodes accept. */
function requireNoRepeat(transaction: MintTransaction): void {
  if (transaction.kind === "mintConfigTx") requireDistinctConfigs(transaction.tx.prefix.configs);
}

/** Returns whether a tombstone block is set. Zero counts as unset (04 section 2.16). */
function isTombstone(block: bigint | undefined): boolean {
  return block !== undefined && block !== 0n;
}

function signingFiles({ signingKey, signature }: SigningOptions): readonly (string | undefined)[] {
  return [...signingKey, ...signature.map(signatureFile)];
}

function signedBy(transaction: MintTransaction, { signingKey, signature }: SigningOptions): MintTransaction {
  return signingKey
    .map(readSigningKey)
    .reduce(signMintTransaction, withSignatures(transaction, signature.map(readSignature)));
}

/** Returns a copy of a value in which every byte array is encoded as hex. */
function readable(value: unknown): unknown {
  if (value instanceof Uint8Array) return bytesToHex(value);
  if (Array.isArray(value)) return value.map(readable);
  if (typeof value !== "object" || value === null) return value;
  return Object.fromEntries(Object.entries(value).map(([name, item]) => [name, readable(item)]));
}

/** Returns the suggested fix for a node's rejection reason. */
function adviceFor(reason: string): string {
  switch (reason) {
    case "InvalidSignature":
    case "NoMatchingMintConfig":
      return "check that enough authorized keys have signed, and that the token's mint configuration is still active";
    case "TombstoneBlockExceeded":
    case "TombstoneBlockTooFar":
      return "rebuild the transaction with a different tombstone block, and have it signed again";
    case "NonceAlreadyUsed":
      return "the transaction may already be in the ledger; otherwise rebuild it with a new nonce";
    case "AmountExceedsMintLimit":
      return "mint less, or have the governors raise the limit";
    case "NoGovernors":
      return "the node's tokens.json lists no governors for the token; check the token id and the network";
    default:
      return "correct the transaction, and have it signed again";
  }
}
