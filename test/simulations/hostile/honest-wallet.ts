import { join } from "node:path";
import {
  AttestedClient,
  type EvidenceVerifier,
  evidenceVerifier,
  ownIdentity,
  simulatedMeasurement,
} from "@mobilecoin-ts/attestation";
import { DEVELOPMENT_CERTIFICATE_FILE, readAttestationRoot } from "@mobilecoin-ts/attestation/files";
import { consensusEnclave, consensusEnclaveBundle } from "@mobilecoin-ts/consensus/enclave";
import {
  clientResponderId,
  DEVNET_CHAIN_ID,
  devnetAccount,
  NetworkAccess,
  type NetworkPlan,
} from "@mobilecoin-ts/devnet";
import {
  ConsensusConnection,
  createIdempotencyKey,
  type LedgerAccess,
  type OpenWallet,
  openWallet,
} from "@mobilecoin-ts/sdk";
import { grpcTransport } from "@mobilecoin-ts/service";
import { type Tx, txCodec } from "@mobilecoin-ts/transaction";
import { ServiceUri } from "@mobilecoin-ts/wire";
import { mutateProtobuf } from "../fuzz/protobuf-mutation.ts";
import type { FuzzRandom } from "../fuzz/random.ts";
import type { Overheard } from "./attacks/shot.ts";
import { framed, type Pipeline } from "./pipeline.ts";
import { bytesField } from "./proto-fields.ts";

const REMEMBERED = 64;
const PAUSE_MS = 200;

const TIP_AGE_MS = 20;

type Tip = ReturnType<Overheard["tip"]>;
type ObservedMessage = { readonly channelId: Uint8Array; readonly data: Uint8Array };

/** Returns a verifier that trusts the local network's enclave. */
async function networkVerifier(plan: NetworkPlan): Promise<EvidenceVerifier> {
  const { sha256 } = await consensusEnclaveBundle();
  return evidenceVerifier({
    identities: [ownIdentity(simulatedMeasurement(sha256, consensusEnclave.productId).mrEnclave)],
    root: await readAttestationRoot(join(plan.dataDir, "attestation", DEVELOPMENT_CERTIFICATE_FILE)),
    time: () => new Date(),
    chainId: DEVNET_CHAIN_ID,
  });
}

/** A wallet that pays continuously over one session and records the traffic that attackers could observe. */
export class HonestWallet implements Overheard {
  readonly messages: ObservedMessage[] = [];
  readonly txs: Uint8Array[] = [];
  readonly failures: string[] = [];
  readonly confirmMs: number[] = [];
  /** The number of handshakes that the wallet has performed. The wallet should need only one for the whole run. */
  handshakes = 0;
  readonly verify: EvidenceVerifier;
  readonly #access: NetworkAccess;
  readonly #close: () => void;
  readonly #wallet: Promise<OpenWallet>;
  #tip: Tip = { index: 0n, id: new Uint8Array(32) };
  #tipAt = Number.NEGATIVE_INFINITY;
  #stopping = false;
  #paying: Promise<void> | undefined;

  private constructor(plan: NetworkPlan, access: NetworkAccess, verify: EvidenceVerifier) {
    const node = plan.nodes[0]!;
    const inner = grpcTransport(
      new ServiceUri("consensusClient", `insecure-mc://127.0.0.1:${node.clientPort}/`),
    );
    const connection = new ConsensusConnection({
      transport: {
        unary: async (method, signal, timeoutMs, header, input, contextValues) => {
          if (method.name === "Auth") this.handshakes++;
          const response = await inner.unary(method, signal, timeoutMs, header, input, contextValues);
          if ("channelId" in input && "data" in input)
            keep(this.messages, { channelId: bytesOf(input.channelId), data: bytesOf(input.data) });
          return response;
        },
        stream: (...call) => inner.stream(...call),
      },
      responderId: clientResponderId(node),
      verify,
      chainId: DEVNET_CHAIN_ID,
    });
    const ledger: LedgerAccess = {
      isDevnet: true,
      networkState: () => access.networkState(),
      blocks: (from, to) => access.blocks(from, to),
      provenTxOuts: (indices) => access.provenTxOuts(indices),
      propose: (tx: Tx) => {
        keep(this.txs, txCodec.encode(tx));
        return connection.propose(tx);
      },
    };
    this.verify = verify;
    this.#access = access;
    this.#close = () => {
      connection.close();
      inner.close();
    };
    this.#wallet = openWallet({ account: devnetAccount(1), network: ledger, tombstoneDistance: 1000n });
  }

  static async open(plan: NetworkPlan): Promise<HonestWallet> {
    return new HonestWallet(plan, await NetworkAccess.open(plan), await networkVerifier(plan));
  }

  /** Returns the latest block, cached for `TIP_AGE_MS`. */
  readonly tip = (): Tip => {
    if (performance.now() - this.#tipAt > TIP_AGE_MS) {
      const { store } = this.#access;
      const { index, id } = store.latestBlock();
      this.#tip = { index, id };
      this.#tipAt = performance.now();
    }
    return this.#tip;
  };

  /** Sends one payment and waits until it is in a block. */
  async payOnce(): Promise<void> {
    const started = performance.now();
    const wallet = await this.#wallet;
    const prepared = await wallet.prepare(
      { to: devnetAccount(2).defaultSubaddress, amount: 5n },
      { idempotencyKey: createIdempotencyKey() },
    );
    await (await wallet.submit(prepared)).confirmed();
    this.confirmMs.push(performance.now() - started);
  }

  start(): void {
    this.#paying = (async () => {
      while (!this.#stopping && this.failures.length < 5) {
        try {
          await this.payOnce();
        } catch (error) {
          this.failures.push(
            `an honest payment failed: ${error instanceof Error ? error.message : String(error)}`,
          );
        }
        await new Promise((resolve) => setTimeout(resolve, PAUSE_MS));
      }
    })();
  }

  async sync(): Promise<void> {
    await (await this.#wallet).sync();
  }

  async close(): Promise<void> {
    this.#stopping = true;
    await this.#paying;
    await (await this.#wallet).close();
    this.#close();
    await this.#access.close();
  }
}

/** Opens a separate session and sends forged and out-of-order messages on it. Returns the outcomes and any failure. */
export async function disorderlySession(
  random: FuzzRandom,
  pipeline: Pipeline,
  { verify, txs }: HonestWallet,
  responderId: string,
): Promise<{ readonly outcomes: string[]; readonly failure: string | undefined }> {
  const headers = { "content-type": "application/grpc", te: "trailers" };
  const client = new AttestedClient({ responderId, verify });
  const auth = await pipeline.send({
    path: "/attest.AttestedApi/Auth",
    headers,
    body: framed(bytesField(1, client.authRequest())),
  });
  const outcomes = [auth.outcome];
  if (auth.outcome !== "grpc:0") return { outcomes, failure: `a handshake failed with ${auth.outcome}` };
  client.processAuthResponse(fieldOne(auth.body.subarray(5)));
  const propose = async (data: Uint8Array): Promise<string> => {
    const { outcome } = await pipeline.send({
      path: "/consensus_client.ConsensusClientAPI/ClientTxPropose",
      headers,
      body: framed(bytesFields(client.channelId, data)),
    });
    outcomes.push(outcome);
    return outcome;
  };
  const none = new Uint8Array(0);
  const junk = (): Uint8Array => client.encrypt(none, random.bytes(1 + random.below(300))).data;
  const [first, second, third] = [junk(), junk(), junk()];
  const flipped = third.slice();
  flipped[random.below(flipped.length)]! ^= 1 << random.below(8);
  // The messages are sent in this order: one that is too early, a valid one, a replay, another valid one, a forgery,
  // and finally the original of the forged message.
  const wanted: readonly (readonly [Uint8Array, string])[] = [
    [second, "grpc:7"],
    [first, "grpc:13"],
    [first, "grpc:7"],
    [second, "grpc:13"],
    [flipped, "grpc:7"],
    [third, "grpc:13"],
  ];
  for (const [data, due] of wanted) {
    const outcome = await propose(data);
    if (outcome !== due)
      return {
        outcomes,
        failure: `a session lost synchronization: got ${outcomes.join(", ")}; expected the last outcome to be ${due}`,
      };
  }
  const tx = txs.length > 0 ? random.pick(txs) : none;
  const outcome = await propose(client.encrypt(none, mutateProtobuf(random, tx, tx)).data);
  const isResponse = outcome === "grpc:0" || outcome === "grpc:13" || outcome === "grpc:14";
  return {
    outcomes,
    failure: isResponse ? undefined : `unexpected outcome for a mutated transaction: ${outcome}`,
  };
}

function bytesFields(channelId: Uint8Array, data: Uint8Array): Uint8Array {
  const [channel, content] = [bytesField(2, channelId), bytesField(3, data)];
  const message = new Uint8Array(channel.length + content.length);
  message.set(channel);
  message.set(content, channel.length);
  return message;
}

/** Returns the content of field 1, which must be the message's only field. */
function fieldOne(message: Uint8Array): Uint8Array {
  let at = 1;
  while ((message[at++] ?? 0) >= 0x80);
  return message.subarray(at);
}

function bytesOf(value: unknown): Uint8Array {
  return value instanceof Uint8Array ? value.slice() : new Uint8Array(0);
}

function keep<T>(list: T[], item: T): void {
  list.push(item);
  if (list.length > REMEMBERED) list.shift();
}
