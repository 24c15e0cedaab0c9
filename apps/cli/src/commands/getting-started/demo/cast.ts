import { AccountKey, encodePrintable, type PublicAddress } from "@mobilecoin-ts/account";
import {
  DEVNET_ACCOUNT_COUNT,
  DEVNET_TEST_PHRASE,
  type Devnet,
  devnetAccount,
  devnetAccountName,
  devnetFogAccount,
  devnetFogAccountName,
} from "@mobilecoin-ts/devnet";
import { formatTokenAmount, memoryStore, type OpenWallet, openWallet } from "@mobilecoin-ts/sdk";
import { count, expectThat, milliseconds, type Narrator, timed } from "./narrator.ts";

/** An account in the demo, with its wallet. */
export interface Actor {
  readonly name: string;
  readonly account: AccountKey;
  readonly wallet: OpenWallet;
}

/** The accounts in the demo: the network's funded accounts, and a new account that starts with no funds. */
export interface Cast {
  readonly funded: readonly Actor[];
  /** The funded Fog accounts. Their wallets here read the ledger, which checks the results that Fog reports. */
  readonly phones: { readonly alice: Actor; readonly bob: Actor };
  readonly newcomer: Actor;
  /** Addresses by name, as in a wallet's contacts. */
  readonly contacts: ReadonlyMap<string, PublicAddress>;
}

export function mobOf({ wallet }: Actor): bigint {
  return wallet.snapshot.balance().total;
}

export function allActors({ funded, phones, newcomer }: Cast): readonly Actor[] {
  return [...funded, phones.alice, phones.bob, newcomer];
}

/**
 * Creates the demo accounts, scans the ledger with their view keys, and prints their balances.
 *
 * @param wallets Receives the open wallets, which the caller must close.
 */
export async function introduceCast(
  narrator: Narrator,
  devnet: Devnet,
  wallets: AsyncDisposableStack,
): Promise<Cast> {
  narrator.say(
    `Started a temporary network with Fog and ${count(devnet.plan.nodes.length, "validator")}, each with its own ledger and a simulated enclave in a worker thread.`,
  );
  narrator.say(
    `Block 0 assigns all MOB to the accounts of this public recovery phrase (${DEVNET_TEST_PHRASE.split(" ").length} words; never use it elsewhere):`,
  );
  const words = DEVNET_TEST_PHRASE.split(" ");
  for (let i = 0; i < words.length; i += 12) narrator.detail(words.slice(i, i + 12).join(" "));

  const openActor = async (name: string, account: AccountKey): Promise<Actor> => ({
    name,
    account,
    wallet: wallets.use(await openWallet({ account, network: devnet.ledger, store: memoryStore() })),
  });
  const funded: Actor[] = [];
  for (let i = 0; i < DEVNET_ACCOUNT_COUNT; i++)
    funded.push(await openActor(devnetAccountName(i), devnetAccount(i)));
  const { fog } = devnet;
  expectThat(fog !== undefined, "the network runs Fog");
  const openPhone = (index: number) =>
    openActor(devnetFogAccountName(index), devnetFogAccount(index, fog.info));
  const newcomer = await openActor("newcomer", AccountKey.random());
  const cast = {
    funded,
    phones: { alice: await openPhone(0), bob: await openPhone(1) },
    newcomer,
    contacts: new Map([...funded, newcomer].map(({ name, wallet }) => [name, wallet.address])),
  };
  const { ms } = await timed(() => Promise.all(allActors(cast).map(({ wallet }) => wallet.sync())));
  for (const one of allActors(cast)) {
    const code = encodePrintable({ kind: "publicAddress", address: one.wallet.address });
    narrator.say(
      `${one.name.padEnd(9)} ${formatTokenAmount(mobOf(one))} in ${count(one.wallet.snapshot.outputs.length, "output")}, ` +
        `address ${code.slice(0, 16)}… (${code.length} characters)`,
    );
  }
  narrator.say(
    `Scanned ${count(devnet.store.txOutCount(), "output")} with ${count(allActors(cast).length, "view key")} in ${milliseconds(ms)}.`,
  );
  return cast;
}
