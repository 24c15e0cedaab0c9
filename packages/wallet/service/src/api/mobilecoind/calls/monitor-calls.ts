import { publicAddressToApi } from "@mobilecoin-ts/account";
import { ProcessedTxOutDirection } from "@mobilecoin-ts/wire/gen/mobilecoind_api_pb";
import { requirePayable } from "../../../engine/accounts/admission.ts";
import type { Txo, TxoFilter } from "../../../model/engine.ts";
import { printableAddress } from "../../../model/shapes.ts";
import { failed, invalidArgument } from "../../shared/grpc-errors.ts";
import { accountKeyFromApi, accountKeyToApi } from "../../shared/proposals/api-messages.ts";
import { unspentTxOutToApi } from "../../shared/proposals/unspent-tx-out.ts";
import type { Daemon } from "../daemon.ts";
import { isWatched } from "../monitor.ts";
import { balanceOf, findNextBlock, type OutputFilter, unspentOutputs } from "../monitor-outputs.ts";
import { call, rpc, unrestricted } from "./calls.ts";

const MAX_U64 = (1n << 64n) - 1n;

const STATUS_NOTES = [
  "During a background scan of verified blocks, `next_block` stays at the block of the oldest output that the scan has not checked.",
];

/** The methods that manage monitors and report their outputs. */
export const monitorCalls = [
  call(
    rpc.addMonitor,
    {
      ...unrestricted("export"),
      notes: [
        "A monitor uses the same account as JSON-RPC, so both APIs see the same funds. If another API removes that account, the monitor is removed too, and does not return if the account is imported again.",
        "A service that trusts Fog rejects a monitor without Fog. Calls for a stored monitor that it cannot serve fail.",
      ],
    },
    async ({ accountKey, firstSubaddress, numSubaddresses, firstBlock, name }, daemon) => {
      if (accountKey === undefined) throw invalidArgument("account_key");
      const { monitors } = await daemon.opened();
      const range = { firstSubaddress, numSubaddresses, firstBlock };
      const { id, isNew } = await monitors.add(accountKeyFromApi(accountKey), range, name);
      return { monitorId: id, isNew };
    },
  ),
  call(rpc.removeMonitor, unrestricted("export"), async ({ monitorId }, daemon) => {
    await (await daemon.opened()).monitors.remove(monitorId);
    return {};
  }),
  call(rpc.getMonitorList, "read", async (_, daemon) => {
    return { monitorIdList: (await daemon.opened()).monitors.list.map(({ id }) => id) };
  }),
  call(
    rpc.getMonitorStatus,
    { ...unrestricted("export"), notes: STATUS_NOTES },
    async ({ monitorId }, daemon) => {
      const { engine, monitors } = await daemon.opened();
      const monitor = monitors.get(monitorId);
      const { firstSubaddress, numSubaddresses, firstBlock } = monitor;
      return {
        status: {
          accountKey: accountKeyToApi(monitors.keyOf(monitor)),
          ...{ firstSubaddress, numSubaddresses, firstBlock },
          nextBlock: await findNextBlock(engine, monitor),
        },
      };
    },
  ),
  call(rpc.getUnspentTxOutList, "read", async ({ monitorId, subaddressIndex, tokenId }, daemon) => {
    return { outputList: await outputsOf(daemon, monitorId, { subaddressIndex, tokenId }) };
  }),
  call(rpc.getAllUnspentTxOut, "read", async ({ monitorId }, daemon) => {
    return { outputList: await outputsOf(daemon, monitorId) };
  }),
  call(rpc.getBalance, "read", async ({ monitorId, subaddressIndex, tokenId }, daemon) => {
    const { engine, monitors } = await daemon.opened();
    if (monitorId.length !== 32) throw failed("KeyDeserialization", "monitor_id must be 32 bytes");
    const monitor = monitors.find(monitorId);
    const balance = monitor === undefined ? 0n : await balanceOf(engine, monitor, subaddressIndex, tokenId);
    if (balance > MAX_U64) {
      throw failed("Overflow", `balance of ${balance} won't fit in u64, fetch utxo list instead`);
    }
    return { balance };
  }),
  call(rpc.getPublicAddress, "read", async ({ monitorId, subaddressIndex }, daemon) => {
    requireId(monitorId);
    const { monitors } = await daemon.opened();
    const monitor = monitors.get(monitorId);
    if (!isWatched(monitor, subaddressIndex)) throw invalidArgument("subaddress_index");
    const account = monitors.accountOf(monitor);
    requirePayable(account, subaddressIndex);
    const address = account.addressAt(subaddressIndex);
    return { publicAddress: publicAddressToApi(address), b58Code: printableAddress(address) };
  }),
  call(rpc.getProcessedBlock, "read", async ({ monitorId, block }, daemon) => {
    const { engine, monitors } = await daemon.opened();
    const monitor = monitors.get(monitorId);
    const account = monitors.accountOf(monitor);
    if (block < monitor.firstBlock) {
      throw failed("BlockIndexTooSmall", `the monitor starts at block ${monitor.firstBlock}`);
    }
    const nextBlock = await findNextBlock(engine, monitor);
    if (block >= nextBlock) {
      throw failed("BlockNotYetProcessed", `the next block to be processed is ${nextBlock}`);
    }
    const toApi = (direction: ProcessedTxOutDirection) => (txo: Txo) => {
      const { txOut, keyImage, amount, subaddressIndex = 0n } = txo;
      return {
        monitorId,
        subaddressIndex,
        publicKey: { data: txOut.publicKey },
        keyImage: { data: keyImage ?? new Uint8Array(0) },
        ...amount,
        direction,
        addressCode: printableAddress(account.addressAt(subaddressIndex)),
      };
    };
    const watched = ({ subaddressIndex, receivedBlockIndex }: Txo) =>
      isWatched(monitor, subaddressIndex) && (receivedBlockIndex ?? 0n) >= monitor.firstBlock;
    const list = (filter: TxoFilter) => Array.fromAsync(engine.reads.txos(account.id, filter));
    const received = await list({ minReceivedBlockIndex: block, maxReceivedBlockIndex: block });
    const spent = await list({ spentBlockIndex: block });
    return {
      txOuts: [
        ...received.filter(watched).map(toApi(ProcessedTxOutDirection.Received)),
        ...spent.filter(watched).map(toApi(ProcessedTxOutDirection.Spent)),
      ],
    };
  }),
];

/** Returns a monitor's unspent outputs. As in the reference implementation, an unknown monitor has no outputs. */
async function outputsOf(daemon: Daemon, monitorId: Uint8Array, filter?: OutputFilter) {
  requireId(monitorId);
  const open = await daemon.opened();
  const monitor = open.monitors.find(monitorId);
  return monitor === undefined ? [] : (await unspentOutputs(open, monitor, filter)).map(unspentTxOutToApi);
}

function requireId(monitorId: Uint8Array): void {
  if (monitorId.length !== 32) throw invalidArgument("monitor_id", "must be 32 bytes");
}
