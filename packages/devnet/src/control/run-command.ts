import { addressOfPrintable, type PublicAddress } from "@mobilecoin-ts/account";
import { DevnetError } from "../error.ts";
import type { DevnetFog } from "../fog/devnet-fog.ts";
import type { Faucet } from "../gateway/faucet.ts";
import type { NodeFaults } from "../nodes/node-faults.ts";
import type { MineOptions, NetworkCommand, NetworkRules } from "./network-command.ts";

/** The subset of the devnet API that is needed to run a command. */
interface CommandTarget {
  readonly faucet: Faucet | undefined;
  readonly fog: DevnetFog | undefined;
  stopNode(name: string): Promise<void>;
  killNode(name: string): Promise<void>;
  startNode(name: string): Promise<void>;
  partition(names: readonly string[]): Promise<void>;
  failNodes(faults: NodeFaults): Promise<void>;
  changeRules(rules: NetworkRules): Promise<void>;
  heal(): Promise<void>;
  mine(count: number, options: MineOptions): Promise<bigint>;
  snapshot(name: string): Promise<bigint>;
  revert(name: string): Promise<bigint>;
}

/** Runs a command on a network. See `Devnet.run`. */
export async function runCommand(
  devnet: CommandTarget,
  command: NetworkCommand,
  options: MineOptions,
): Promise<bigint | undefined> {
  switch (command.command) {
    case "pay": {
      const { amount, tokenId } = command;
      return withFog(devnet.faucet).pay({ to: addressOf(command.to), amount, tokenId });
    }
    case "make-block":
      return withFog(devnet.faucet).makeBlock();
    case "mine":
      return devnet.mine(command.count, options);
    case "snapshot":
      return devnet.snapshot(command.name);
    case "revert":
      return devnet.revert(command.name);
    default:
      await change(devnet, command);
      return undefined;
  }
}

function change(
  devnet: CommandTarget,
  command: Exclude<
    NetworkCommand,
    { readonly command: "pay" | "make-block" | "mine" | "snapshot" | "revert" }
  >,
): Promise<void> {
  switch (command.command) {
    case "stop-node":
      return devnet.stopNode(command.node);
    case "kill-node":
      return devnet.killNode(command.node);
    case "start-node":
      return devnet.startNode(command.node);
    case "partition":
      return devnet.partition(command.nodes);
    case "fail-nodes":
      return devnet.failNodes(command.faults);
    case "fail-fog":
      return withFog(devnet.fog).fail(command.fault);
    case "rotate-fog-key":
      return withFog(devnet.fog).rotateKey();
    case "change-rules":
      return devnet.changeRules(command.rules);
    case "heal":
      return devnet.heal();
  }
}

/**
 * Returns a component that exists only in networks with Fog.
 *
 * @throws DevnetError `NoFog` if it is undefined.
 */
function withFog<Part>(part: Part | undefined): Part {
  if (part !== undefined) return part;
  throw noFog();
}

export function noFog(): DevnetError {
  return new DevnetError("NoFog", "Fog is disabled on this network; start it without --no-fog");
}

/**
 * Returns the public address in a printable code.
 *
 * @throws AccountError, or DevnetError `NoAddress`.
 */
function addressOf(code: string): PublicAddress {
  const address = addressOfPrintable(code);
  if (address !== undefined) return address;
  throw new DevnetError("NoAddress", "the code does not contain a public address");
}
