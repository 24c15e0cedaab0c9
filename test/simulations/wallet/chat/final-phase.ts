import { Device } from "./device.ts";
import { listRooms } from "./messenger.ts";
import { parseFields } from "./oracle/read-facts.ts";
import type { View } from "./oracle/record.ts";
import { expectCode, type Stage, type Tab } from "./tab.ts";
import { type Payout, reviewOrder } from "./users.ts";

/** The time for every payment to end: a crashed call's lease of 60 seconds, a transaction's lifetime, and a margin. */
const MAX_WAIT_MS = 120_000;
const CALL_LEASE_MS = 60_000;
const CHECK_INTERVAL_MS = 5_000;

/**
 * Restarts every device, waits for its payments to end, and retries each payout. Then compares the devices that have the
 * same user and account with each other and with a new one.
 */
export async function runFinalPhase(
  stage: Stage,
  devices: readonly Device[],
  payouts: readonly Payout[] = [],
): Promise<void> {
  const { world, record, messenger } = stage;
  for (const device of devices) device.open();
  const tabs = devices.flatMap(({ runningTabs }) => runningTabs);
  // Held transactions land or expire, and delayed messages arrive.
  await world.clock.sleep(45 * world.blockMs);
  await waitForPayments(stage, tabs);
  await Promise.all(payouts.map((payout) => retryPayout(stage, payout)));
  await waitForPayments(stage, tabs);

  for (const group of Map.groupBy(devices, ({ user, account }) => `${user} ${account.name}`).values()) {
    const { user, account } = group[0]!;
    const compared = [...group, new Device(stage, user, account, `${user}.new`)];
    compared.at(-1)?.open();
    const readers = compared.flatMap(({ runningTabs }) => runningTabs);
    await Promise.all(readers.map((tab) => tab.sync()));
    for (const room of listRooms(user)) {
      const all = messenger.list(room);
      for (const messages of [all.filter(() => !world.random.once(3)), all]) {
        for (const device of compared) device.load(room, messages);
        const views: View[] = await Promise.all(readers.map((tab) => tab.read(room)));
        record.comparisons.push(views);
      }
      // Without the other messages, only a request's id connects its payment with the room.
      const requests = all.filter(
        ({ author, text }) => author === user && parseFields(text)?.kind === "request",
      );
      for (const request of requests) await readers.at(-1)?.read(room, [request]);
    }
  }
}

async function waitForPayments({ world: { clock } }: Stage, tabs: readonly Tab[]): Promise<void> {
  const deadline = clock.now() + MAX_WAIT_MS;
  while ((await Promise.all(tabs.map(hasOpenPayment))).includes(true) && clock.now() < deadline)
    await clock.sleep(CHECK_INTERVAL_MS);
}

/** Repeats a payout with all messages of its room, unless its device has another account by now. */
async function retryPayout(
  { world, record, messenger }: Stage,
  { device, account, room, order }: Payout,
): Promise<void> {
  if (device.account !== account) return;
  const tab = device.open();
  device.load(room, messenger.list(room));
  const pay = () =>
    reviewOrder(tab, room, order)
      .then((review) => tab.confirm(room, review))
      .then(() => undefined, expectCode);
  let error = await pay();
  // A crashed call to the former address holds its lease, even if it has no draft and therefore no bubble.
  if (error?.code === "OutcomeUnknown") error = await world.clock.sleep(CALL_LEASE_MS).then(pay);
  record.lastRetries.push({ ...tab.origin, value: order.amount.value, error });
}

async function hasOpenPayment(tab: Tab): Promise<boolean> {
  await tab.sync();
  const views = await Promise.all(listRooms(tab.origin.user).map((room) => tab.read(room)));
  return views.some(({ conversation }) =>
    conversation.bubbles.some(
      ({ status, messageId }) => status === "pending" || (messageId === undefined && status !== "failed"),
    ),
  );
}
