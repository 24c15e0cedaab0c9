import type { RandomBytes } from "@mobilecoin-ts/curve";
import { CodedError } from "@mobilecoin-ts/runtime";
import type { OpenWallet } from "@mobilecoin-ts/sdk";
import { openHelperWallet } from "../world/open-wallet.ts";
import { PARTNER_KEYS } from "../world/parties.ts";
import type { World } from "../world/world.ts";
import { Invoices } from "./invoices.ts";
import { Device, type Program } from "./program.ts";

/**
 * The honest participants in a run: the account's devices, and the partner with which the account exchanges gifts and
 * swaps.
 */
export class Cast {
  readonly world: World;
  readonly invoices: Invoices;
  readonly programs: readonly Program[];
  #keyCount = 0;

  constructor(world: World) {
    const { features, hasFog: usesFog } = world.plan;
    this.world = world;
    this.invoices = new Invoices(world);
    const devices = [
      new Device(world, {
        name: "A",
        custody: "spendKey",
        usesFog,
        programCount: features.has("secondProcess") ? 2 : 1,
      }),
    ];
    if (features.has("secondDevice")) {
      const custody = world.random.once(4) ? "remoteSigner" : "spendKey";
      // The same recovery phrase may also be used in a non-Fog wallet. Fog cannot find that wallet's change outputs.
      const isPlain = features.has("nonFogFunds") && world.random.once(2);
      devices.push(new Device(world, { name: "B", custody, usesFog: usesFog && !isPlain, programCount: 1 }));
    }
    if (features.has("offline"))
      devices.push(new Device(world, { name: "V", custody: "offlineSigner", usesFog, programCount: 1 }));
    if (features.has("verifiedBlocks"))
      devices.push(
        new Device(world, { name: "W", custody: "spendKey", usesFog, verifiesBlocks: true, programCount: 1 }),
      );
    this.programs = devices.flatMap(({ programs }) => programs);
  }

  /** Returns a random program that can sign transactions without exchanging files. */
  pickSigner(): Program {
    return this.world.random.pick(this.programs.filter(({ device }) => device.custody !== "offlineSigner"));
  }

  /** Returns a random program that holds the spend key. */
  pickSpender(): Program {
    return this.world.random.pick(this.programs.filter(({ device }) => device.custody === "spendKey"));
  }

  /** Returns a label for an operation that has no idempotency key. */
  uniqueKey(label: string): string {
    return `${label}#${++this.#keyCount}`;
  }

  /** Picks one or two of the actions at random, and runs them at about the same time. */
  async race(actions: readonly (() => Promise<unknown>)[]): Promise<void> {
    const { random } = this.world;
    const chosen = Array.from({ length: 1 + random.below(2) }, () => random.pick(actions));
    await Promise.all(chosen.map((action) => this.world.sleepUpTo(2).then(action)));
  }

  /** Opens a new wallet for the partner and runs `call` on it. Returns undefined if the SDK rejects the call. */
  async asPartner<T>(
    label: string,
    call: (wallet: OpenWallet) => Promise<T>,
    parts: { readonly random?: RandomBytes } = {},
  ): Promise<T | undefined> {
    await using wallet = await openHelperWallet(this.world, PARTNER_KEYS, parts);
    this.world.log("partner", label);
    try {
      return await call(wallet);
    } catch (error) {
      if (!(error instanceof CodedError)) throw error;
      this.world.log("partner", `${label} throws ${error.code}`);
      return undefined;
    }
  }
}
