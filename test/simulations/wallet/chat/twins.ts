import { type Chat, openChat } from "@mobilecoin-ts/client";
import type { Nodes } from "../../../../packages/wallet/sdk/src/testing/memory-fog-network.ts";
import type { Step } from "../../../testkit/network/fog-connection.ts";
import { FuzzRandom } from "../../fuzz/random.ts";
import { FOG_RESOLVER } from "../world/fog-resolver.ts";
import { openSimulatedWallet } from "../world/open-wallet.ts";
import type { ChatAccount } from "../world/parties.ts";
import { PlainRecords } from "../world/plain-records.ts";
import { chooseKeys, DOMAIN, type Stage } from "./tab.ts";

/** Keeps the twins' timers from coinciding with a block, which could then fall between their calls. */
const OFFSET_MS = 0.37;

/**
 * Starts two devices with the same account, randomness and reliable connection, and records their network calls. One of
 * them reads each message when it arrives and whenever its chat reports a change. The other never receives a message.
 */
export async function startTwins(stage: Stage, account: ChatAccount): Promise<void> {
  const { world, record, messenger } = stage;
  await world.clock.sleep(OFFSET_MS);
  const [informed] = await Promise.all([
    openTwin(stage, account, record.traffic.informed),
    openTwin(stage, account, record.traffic.uninformed),
  ]);
  const read = (room: string) => {
    informed.read(room, messenger.list(room)).catch((error: unknown) => {
      record.violations.push({ property: "unexpectedError", message: `a twin's read threw ${error}` });
    });
  };
  informed.subscribe((rooms) => {
    for (const room of rooms) read(room);
  });
  messenger.recipients.push({ user: account.user, deliver: read });
}

async function openTwin({ world }: Stage, account: ChatAccount, calls: string[]): Promise<Chat> {
  const { ledger, clock } = world;
  const log = (request: string) => calls.push(`${request} at ${clock.now().toFixed(2)} ms`);
  const callFog: Step = (request) => {
    log("Fog request");
    return request();
  };
  const nodes: Nodes = {
    async networkState() {
      log("networkState");
      return ledger.stateAt(ledger.blockCount);
    },
    async *blocks(from, to) {
      log(`blocks ${from} to ${to}`);
      yield* ledger.blocks.slice(Number(from), Number(to));
    },
    readLedgerSizes(offset, limit) {
      log(`readLedgerSizes ${offset} ${limit}`);
      return ledger.headers.readLedgerSizes(offset, limit);
    },
    async provenTxOuts(indices) {
      log(`provenTxOuts ${indices}`);
      return ledger.provenTxOuts(indices);
    },
    async fogResolver() {
      log("fogResolver");
      return FOG_RESOLVER;
    },
    propose: () => Promise.reject(new Error("a twin never confirms a payment")),
  };
  const entropy = new FuzzRandom(0, 5);
  const wallet = await openSimulatedWallet(world, {
    ...chooseKeys(world, account),
    access: world.fog?.connect(nodes, callFog, clock) ?? nodes,
    random: (length) => entropy.bytes(length),
    records: new PlainRecords("twin").open(),
  });
  return openChat(wallet, { domain: DOMAIN, user: account.user, send: () => log("send") });
}
