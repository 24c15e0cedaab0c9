/// <reference types="vite/client" />
/**
 * A browser wallet that shows its balance, and sends and receives payments. The keys and all cryptography stay in a web
 * worker, and the state is stored in IndexedDB.
 */
import {
  createIdempotencyKey,
  formatAmount,
  LOCAL_NETWORK,
  openWallet,
  type PageSnapshot,
  type PageWallet,
  parseAmount,
} from "mobilecoin-ts/sdk/worker";

/** To use real funds, import `mainnet` and pass it as the network instead. */
const NETWORK: string = import.meta.env.VITE_NETWORK ?? LOCAL_NETWORK;
const DATABASE = "wallet";

const LABELS = {
  received: "Received",
  sent: "Sent",
  selfTransfer: "Sent to yourself",
  burn: "Burned",
  merge: "Merged funds",
  swap: "Swapped",
  swapCancelled: "Offer canceled",
  giftFunded: "Gift created",
  giftClaimed: "Gift claimed",
  giftCancelled: "Gift canceled",
  giftReceived: "Gift received",
};

function find<Kind extends HTMLElement = HTMLElement>(id: string): Kind {
  const element = document.getElementById(id);
  if (element === null) throw new Error(`the page has no element "${id}"`);
  return element as Kind;
}

const inputs = { words: find<HTMLInputElement>("words"), to: find<HTMLInputElement>("to") };
const amountInput = find<HTMLInputElement>("amount");

/**
 * Runs `work` when a button is clicked or a form is submitted. Disables the buttons meanwhile, and shows the result or
 * the error.
 */
function on(id: string, type: "click" | "submit", work: () => Promise<string>): void {
  const element = find(id);
  element.addEventListener(type, async (event) => {
    event.preventDefault();
    const buttons = element.matches("button") ? [element] : [...element.querySelectorAll("button")];
    for (const button of buttons) button.setAttribute("disabled", "");
    find("message").textContent = "";
    try {
      find("message").textContent = await work();
    } catch (error) {
      find("message").textContent = error instanceof Error ? error.message : String(error);
    }
    for (const button of buttons) button.removeAttribute("disabled");
  });
}

on("new", "click", async () => {
  // This import loads cryptography into the page, so it is deferred until the user creates an account.
  const { generateMnemonic } = await import("mobilecoin-ts/account");
  const words = generateMnemonic();
  inputs.words.value = words;
  find("new-words").textContent = words;
  find("new-words").hidden = false;
  return "Write down this recovery phrase. Anyone who has it can spend your funds, and you cannot recover them without it.";
});

on("open", "submit", async () => {
  const wallet = await openWallet({ network: NETWORK, account: inputs.words.value, store: DATABASE });
  inputs.words.value = "";
  find("new-words").textContent = "";
  await use(wallet);
  return "";
});

async function use(wallet: PageWallet): Promise<void> {
  const code = await wallet.encodePrintable({ kind: "publicAddress", address: wallet.address });
  find("address").textContent = code;
  find("open").hidden = true;
  find("wallet").hidden = false;

  on("copy", "click", async () => {
    await navigator.clipboard.writeText(code);
    return "Copied.";
  });

  // Use one key per intended payment, so that a double click or a retry after an error pays only once.
  let idempotencyKey = createIdempotencyKey();
  const renewKey = () => {
    idempotencyKey = createIdempotencyKey();
  };
  find("pay").addEventListener("input", renewKey);
  on("pay", "submit", async () => {
    // The field is in MOB (token 0), so the wallet rejects this amount for a request in another token.
    const amount = amountInput.value === "" ? {} : { amount: parseAmount(amountInput.value, 0n) };
    const payment = await wallet.pay({ to: inputs.to.value, ...amount }, { idempotencyKey });
    renewKey();
    inputs.to.value = "";
    amountInput.value = "";
    return `Sent ${formatAmount(payment)}.`;
  });

  // Only local networks have a faucet.
  find("faucet").hidden = !NETWORK.startsWith("http:");
  on("faucet", "click", async () => {
    const answer = await fetch(new URL("/faucet", NETWORK), {
      method: "POST",
      body: JSON.stringify({ address: code }),
    });
    const { error } = await answer.json();
    return error ?? "Test MOB sent.";
  });

  void follow(wallet);
}

async function follow(wallet: PageWallet): Promise<void> {
  await show(wallet, wallet.snapshot);
  for await (const event of wallet.events()) {
    if (event.type === "snapshot") await show(wallet, event.snapshot);
    if (event.type === "unreachable") find("state").textContent = "Cannot reach the network. Retrying.";
  }
}

async function show(wallet: PageWallet, snapshot: PageSnapshot): Promise<void> {
  const { total, spendable } = snapshot.amounts();
  const waiting = { ...total, value: total.value - spendable.value };
  find("balance").textContent = formatAmount(total);
  find("state").textContent =
    waiting.value > 0n ? `${formatAmount(waiting)} reserved for pending payments` : "";
  // This is the newest page. Pass its `cursor` as `before` to read older entries.
  const { entries } = await wallet.history();
  const lines = entries.map(({ kind, balanceChanges, isIncomplete, time }) => {
    const line = document.createElement("li");
    const when = document.createElement("small");
    when.textContent = time === undefined ? "" : new Date(Number(time) * 1000).toLocaleString();
    const changes = balanceChanges.map((change) => `${change.value > 0n ? "+" : ""}${formatAmount(change)}`);
    line.append(`${isIncomplete ? "Balance changed" : LABELS[kind]} ${changes.join(", ")}`, when);
    return line;
  });
  find("activity").replaceChildren(...lines);
}
