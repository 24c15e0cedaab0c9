import { randomUUID } from "node:crypto";
import { rmSync } from "node:fs";
import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { setTimeout } from "node:timers/promises";
import { generateMnemonic, openChat, openWallet, parseAmount } from "@mobilecoin-ts/client";
import { createDevnet } from "@mobilecoin-ts/devnet/testing";
import { expect, onTestFailed, test } from "vitest";
import { z } from "zod";
import { findProgram } from "../../../scripts/find-program.ts";
import { type RunningCommand, startCommand } from "../../testkit/cli/running-command.ts";
import { type MatrixUser, SERVER_NAME, startSynapse } from "../../testkit/network/synapse.ts";
import { installExample } from "../../testkit/package/installed-package.ts";

const PAYMENT_EVENT = "org.example.mobilecoin";
const synapsePath = findProgram("SYNAPSE_PATH", ["synapse_homeserver"]);

const mob = (amount: string) => parseAmount(`${amount} MOB`).value;
const poll = <T>(read: () => T) => expect.poll(read, { interval: 250, timeout: 120_000 });
const replySchema = z.object({
  body: z.string(),
  "m.relates_to": z.object({ "m.in_reply_to": z.object({ event_id: z.string() }) }),
});

test("the Matrix bot's books stay exact after kills, new wallet stores, a replay in reverse and removals", {
  timeout: 900_000,
}, async ({ skip }) => {
  if (synapsePath === undefined) return skip("a program is missing (set SYNAPSE_PATH)");
  await using parts = new AsyncDisposableStack();
  const cwd = parts.adopt(await installExample("matrix-bot"), (path) => rmSync(path, { recursive: true }));
  // The root's type check cannot cover the example, because only the example installs matrix-js-sdk.
  await startCommand("npm", ["run", "check"], { cwd }).succeeds();
  const synapse = parts.use(await startSynapse(synapsePath));
  const devnet = parts.use(await createDevnet());
  const { network } = devnet;

  const tipbot = await synapse.register("tipbot");
  const phrase = generateMnemonic();
  const env = {
    ...process.env,
    DEVNET_URL: devnet.url,
    MATRIX_URL: synapse.url,
    MATRIX_USER: tipbot.id,
    MATRIX_TOKEN: tipbot.token,
    RECOVERY_PHRASE: phrase,
  };
  const runs: RunningCommand[] = [];
  onTestFailed(() => console.error(runs.map((run) => run.readLog()).join("--- restart ---\n")));
  async function startBot(): Promise<RunningCommand> {
    const run = parts.use(startCommand(process.execPath, ["main.ts"], { cwd, env }));
    runs.push(run);
    await run.says(/is running/);
    return run;
  }
  const kill = (run: RunningCommand) => run[Symbol.asyncDispose]();
  const removeStore = () => rmSync(join(cwd, "wallet"), { recursive: true });

  const annUser = await synapse.register("ann");
  const roomId = await annUser.createRoom();
  async function addMember(user: MatrixUser) {
    await user.call("POST", `/rooms/${roomId}/join`, {});
    const wallet = parts.use(await openWallet({ network, account: generateMnemonic(), verifyBlocks: false }));
    await devnet.fund(wallet.address, parseAmount("20 MOB"));
    const send = (room: string, text: string) => user.send(room, PAYMENT_EVENT, { text });
    const chat = openChat(wallet, { domain: SERVER_NAME, user: user.id, send });
    parts.defer(() => chat.close());
    await send(roomId, await chat.addressMessage());

    const say = (body: string) => user.send(roomId, "m.room.message", { msgtype: "m.text", body });
    const read = async () => {
      const events = (await user.listEvents(roomId)).filter(
        ({ content }) => typeof content.text === "string",
      );
      const messages = events.map(({ event_id, sender, content }) => ({
        id: event_id,
        author: sender,
        text: String(content.text),
      }));
      return chat.read(roomId, messages);
    };
    const pay = async (amount: string) => {
      const review = await (await read()).review({ to: tipbot.id, amount });
      await review.confirm();
    };
    return { user, id: user.id, wallet, say, read, pay };
  }
  async function listReplies(command: string): Promise<string[]> {
    const events = await annUser.listEvents(roomId);
    const replies = events.flatMap(({ content }) => replySchema.safeParse(content).data ?? []);
    return replies
      .filter((reply) => reply["m.relates_to"]["m.in_reply_to"].event_id === command)
      .map(({ body }) => body);
  }
  const expectReply = (command: string, body: unknown) => poll(() => listReplies(command)).toEqual([body]);

  // The members share their addresses, and write a command, before the bot joins.
  const ann = await addMember(annUser);
  const bob = await addMember(await synapse.register("bob"));
  const beforeJoining = await ann.say(`!tip ${bob.id} 1 MOB`);
  let bot = await startBot();
  await annUser.call("POST", `/rooms/${roomId}/invite`, { user_id: tipbot.id });
  await poll(() => tipbot.call("GET", "/joined_rooms")).toEqual({ joined_rooms: [roomId] });
  await expectReply(await ann.say("!start"), expect.stringContaining("Commands"));

  const books = parts.use(
    new DatabaseSync(join(cwd, "books.sqlite"), { readBigInts: true, timeout: 30_000 }),
  );
  const readBalance = books.prepare("SELECT coalesce(sum(value), 0) AS total FROM entries WHERE user = ?");
  const expectBalances = (...amounts: string[]) =>
    poll(() => [ann, bob].map(({ id }) => readBalance.get(id)?.total)).toEqual(amounts.map(mob));

  // A payment and a paid request are each credited once.
  await ann.pay("5 MOB");
  await expectReply(await ann.say("!deposit 3 MOB"), "Pay the request to deposit 3 MOB.");
  const request = (await ann.read()).bubbles.find(({ kind }) => kind === "request");
  await (await request?.actions.review?.())?.confirm();
  await expectBalances("8", "0");

  // Editing or redacting a tip neither repeats nor reverses it.
  const tip = await ann.say(`!tip ${bob.id} 4 MOB`);
  await expectReply(tip, `Tipped 4 MOB to ${bob.id}.`);
  const edited = { msgtype: "m.text", body: `!tip ${bob.id} 2 MOB` };
  const relation = { rel_type: "m.replace", event_id: tip };
  await annUser.send(roomId, "m.room.message", {
    ...edited,
    "m.new_content": edited,
    "m.relates_to": relation,
  });
  const redact = (user: MatrixUser, id: string) =>
    user.call("PUT", `/rooms/${roomId}/redact/${id}/${randomUUID()}`, {});
  await redact(annUser, tip);
  await expectReply(await bob.say("!withdraw 4 MOB"), "That costs 4.01 MOB, and your balance is 4 MOB.");
  await expectReply(await bob.say(`!tip ${ann.id} -1 MOB`), expect.stringContaining("Enter an amount"));
  await expectReply(
    await bob.say("!tip @nobody:localhost 1 MOB"),
    expect.stringContaining("needs an address"),
  );
  await expectBalances("4", "4");

  // The bot is killed during two withdrawals, and loses its store in the second.
  for (const isStoreLost of [false, true]) {
    await devnet.fail("consensus-stalled");
    const withdrawal = await bob.say("!withdraw 1 MOB");
    await bot.says(new RegExp(`Paying withdrawal \\${withdrawal}`));
    // This usually lets the transaction reach a node. The results must be the same if it has not.
    await setTimeout(4000);
    await kill(bot);
    if (isStoreLost) removeStore();
    await devnet.heal();
    bot = await startBot();
    await expectReply(withdrawal, `Sent 1 MOB to ${bob.id}.`);
  }
  await expectBalances("4", "1.98");

  // While the bot moves to a new store, Bob pays and redacts his message. His tip is more than a page behind the newest event.
  await kill(bot);
  removeStore();
  await bob.pay("2 MOB");
  const [receipt] = await annUser.listEvents(roomId);
  await redact(bob.user, receipt?.event_id ?? "");
  const buried = await bob.say(`!tip ${ann.id} 0.5 MOB`);
  for (let i = 0; i < 120; i++) await ann.say(`message ${i}`);
  bot = await startBot();
  await expectReply(buried, `Tipped 0.5 MOB to ${ann.id}.`);
  await expectBalances("4.5", "3.48");

  // Each member sends every payment message again, newest first, including those that others wrote.
  const payments = (await annUser.listEvents(roomId)).filter(({ type }) => type === PAYMENT_EVENT);
  for (const { content } of payments)
    for (const { user } of [ann, bob]) await user.send(roomId, PAYMENT_EVENT, content);
  await expectReply(await ann.say("!balance"), "Your balance is 4.5 MOB.");
  await expectBalances("4.5", "3.48");

  // With a new store, the bot rereads the room from its newest page, rebuilds the deposits, and repeats both withdrawals.
  await kill(bot);
  removeStore();
  books.exec(`DELETE FROM sync; DELETE FROM rooms; DELETE FROM messages; DELETE FROM deposits;
    UPDATE commands SET is_done = 0 WHERE text LIKE '!withdraw%' OR text LIKE '!tip%'`);
  bot = await startBot();
  await poll(() => books.prepare("SELECT id FROM commands WHERE NOT is_done").all()).toEqual([]);
  await expectReply(await bob.say("!balance"), "Your balance is 3.48 MOB.");
  await expectBalances("4.5", "3.48");
  expect(bot.readLog()).not.toContain("Paying");
  expect(await listReplies(buried)).toHaveLength(1);
  expect(await listReplies(beforeJoining)).toEqual([]);

  // There are more withdrawals than the bot has outputs, so one must wait for another's change.
  const withdrawals = await Promise.all([ann, ann, ann, bob].map(({ say }) => say("!withdraw 1 MOB")));
  for (const id of withdrawals) await expectReply(id, expect.stringContaining("Sent 1 MOB"));
  await expectBalances("1.47", "2.47");

  // A mention names the recipient only if it is unambiguous.
  const pill = (label: string, link = `https://matrix.to/#/${encodeURIComponent(bob.id)}`) =>
    `<a href="${link}">${label}</a>`;
  const inReply = { "m.relates_to": { "m.in_reply_to": { event_id: buried } } };
  const mention = (body: string, html?: string, others: object = {}) =>
    annUser.send(roomId, "m.room.message", {
      msgtype: "m.text",
      body,
      ...(html && { format: "org.matrix.custom.html", formatted_body: html }),
      "m.mentions": { user_ids: [bob.id] },
      ...others,
    });
  const several = { "m.mentions": { user_ids: [tipbot.id, bob.id] } };
  const quotation = `<mx-reply><blockquote>${pill("Bot", `https://matrix.to/#/${tipbot.id}`)} Hi</blockquote></mx-reply>`;
  const clear = [
    await mention("!tip Bob 9 MOB 0.1 MOB thanks", `!tip ${pill("Bob 9 MOB")} 0.1 MOB thanks`),
    await mention("!tip Bob: 0.1 MOB", `!tip ${pill("Bob", `matrix:u/${bob.id.slice(1)}`)}: 0.1 MOB`),
    await mention("!tip Bob Smith 0.1 MOB"),
    await mention(`> <${tipbot.id}> Hi\n\n!tip Bob 0.1 MOB`, `${quotation}!tip ${pill("Bob")} 0.1 MOB`, {
      ...inReply,
      ...several,
    }),
  ];
  const unclear = [
    await mention("!tip Bob 0.1 MOB", undefined, several),
    await mention("!tip Carol 0.1 MOB", undefined, inReply),
    await mention("!tip Carol 0.1 MOB from Bob"),
    await mention("!tip Carol 0.1 MOB from Bob", `!tip Carol 0.1 MOB from ${pill("Bob")}`),
    await mention(
      "!tip Bob Ann 0.1 MOB",
      `!tip ${pill("Bob")} ${pill("Ann", `matrix:u/ann:localhost`)} 0.1 MOB`,
    ),
    await mention(`!tip ${tipbot.id} 0.1 MOB`, `!tip ${pill(tipbot.id)} 0.1 MOB`),
  ];
  for (const id of clear) await expectReply(id, `Tipped 0.1 MOB to ${bob.id}.`);
  for (const id of unclear) await expectReply(id, expect.stringContaining("Mention one recipient"));
  await expectBalances("1.07", "2.87");

  // The bot may not write in a second room, which must not cost the first room its replies.
  const muted = await annUser.createRoom();
  const levelsPath = `/rooms/${muted}/state/m.room.power_levels`;
  const { users } = z
    .object({ users: z.record(z.string(), z.number()) })
    .parse(await annUser.call("GET", levelsPath));
  await annUser.call("PUT", levelsPath, { users: { ...users, [tipbot.id]: -1 } });
  await annUser.call("POST", `/rooms/${muted}/invite`, { user_id: tipbot.id });
  await poll(() => books.prepare("SELECT id FROM rooms").all()).toHaveLength(2);
  await kill(bot);
  const queries: string[] = [];
  for (let i = 0; i < 3; i++) {
    await annUser.send(muted, "m.room.message", { msgtype: "m.text", body: "!balance" });
    queries.push(await ann.say("!balance"));
  }
  bot = await startBot();
  for (const id of queries) await expectReply(id, "Your balance is 1.07 MOB.");
  await bot.says(/Cannot reply/);

  // The bot reads what was written before and during its absence, but runs only the commands from before.
  const moderate = (action: string) =>
    annUser.call("POST", `/rooms/${roomId}/${action}`, { user_id: tipbot.id });
  const isStored = (table: string, id: string) =>
    books.prepare(`SELECT 1 FROM ${table} WHERE id = ?`).get(id) !== undefined;
  for (const removal of ["kick", "ban", "leave"]) {
    await kill(bot);
    const buriedTip = await ann.say(`!tip ${bob.id} 0.1 MOB`);
    // A banned user cannot page back to that tip.
    for (let i = 0; i < (removal === "ban" ? 110 : 0); i++) await ann.say(`message ${i}`);
    const last = await annUser.send(roomId, PAYMENT_EVENT, { text: `before the ${removal}` });
    await (removal === "leave" ? tipbot.call("POST", `/rooms/${roomId}/leave`, {}) : moderate(removal));
    const missed = await annUser.send(roomId, PAYMENT_EVENT, { text: `after the ${removal}` });
    const ignored = await ann.say(`!tip ${bob.id} 0.1 MOB`);
    bot = await startBot();
    await poll(() => isStored("messages", last)).toBe(true);

    if (removal === "ban") await moderate("unban");
    await moderate("invite");
    await poll(() => [isStored("messages", missed), isStored("commands", buriedTip)]).toEqual([true, true]);
    expect(isStored("commands", ignored)).toBe(false);
  }
  await expectBalances("0.77", "3.17");

  // The operator hears of a payment that belongs to no room, and credits it by hand.
  const botWallet = parts.use(await openWallet({ network, account: phrase }));
  await devnet.fund(botWallet.address, parseAmount("1 MOB"));
  const [, paymentId = ""] = await bot.says(/Payment (\w+) of 1 MOB is not credited/);
  await startCommand("npm", ["run", "payments", "credit", paymentId, ann.id], { cwd }).succeeds();
  await expectBalances("1.77", "3.17");

  // The ledger agrees: 11 MOB were deposited and 6 MOB withdrawn, and each payment cost its payer 0.0004 MOB.
  await kill(bot);
  const snapshots = await Promise.all([botWallet, ann.wallet, bob.wallet].map((wallet) => wallet.sync()));
  expect(snapshots.map((snapshot) => snapshot.amounts().total.value)).toEqual(
    ["4.9976", "14.9992", "20.9996"].map(mob),
  );
  await poll(async () => (await bob.read()).received.map(({ from, amount }) => [from, amount.value])).toEqual(
    [
      [tipbot.id, mob("1")],
      [tipbot.id, mob("1")],
      [tipbot.id, mob("1")],
    ],
  );
});
