import { Device } from "./device.ts";
import { listRooms } from "./messenger.ts";
import type { View } from "./oracle/record.ts";
import type { Stage, Tab } from "./tab.ts";

/** The time for every payment to end: a crashed call's lease of 60 seconds, a transaction's lifetime, and a margin. */
const MAX_WAIT_MS = 120_000;
const CHECK_INTERVAL_MS = 5_000;

/** Restarts every device, waits for its payments to end, and compares it with the account's other devices and a new one. */
export async function runFinalPhase(stage: Stage, devices: readonly Device[]): Promise<void> {
  const { world, record, messenger } = stage;
  for (const device of devices) device.open();
  const tabs = devices.flatMap(({ runningTabs }) => runningTabs);
  // Held transactions land or expire, and delayed messages arrive.
  await world.clock.sleep(35 * world.blockMs);
  const deadline = world.clock.now() + MAX_WAIT_MS;
  while ((await Promise.all(tabs.map(hasOpenPayment))).includes(true) && world.clock.now() < deadline)
    await world.clock.sleep(CHECK_INTERVAL_MS);

  for (const [account, group] of Map.groupBy(devices, (device) => device.account)) {
    const compared = [...group, new Device(stage, account, `${account.user}.new`)];
    compared.at(-1)?.open();
    const readers = compared.flatMap(({ runningTabs }) => runningTabs);
    await Promise.all(readers.map((tab) => tab.sync()));
    for (const room of listRooms(account.user)) {
      const all = messenger.list(room);
      for (const messages of [all.filter(() => !world.random.once(3)), all]) {
        for (const device of compared) device.load(room, messages);
        const views: View[] = await Promise.all(readers.map((tab) => tab.read(room)));
        record.comparisons.push(views);
      }
    }
  }
}

async function hasOpenPayment(tab: Tab): Promise<boolean> {
  await tab.sync();
  const views = await Promise.all(listRooms(tab.origin.account.user).map((room) => tab.read(room)));
  return views.some(({ conversation }) =>
    conversation.bubbles.some(
      ({ status, messageId }) => status === "pending" || (messageId === undefined && status !== "failed"),
    ),
  );
}
