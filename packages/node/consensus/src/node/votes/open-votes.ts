import { dirname } from "node:path";
import { syncDirectory } from "@mobilecoin-ts/runtime/files";
import type { NodeParts } from "../start/node-parts.ts";
import { PeerSurvey } from "../survey/peer-survey.ts";
import { LostVotes } from "./lost-votes.ts";
import { VoteDatabase } from "./vote-database.ts";
import { VoteFiles } from "./vote-files.ts";

/** A node's stored votes, and its wait if it has lost them. */
export interface OpenVotes {
  readonly database: VoteDatabase;
  readonly lostVotes: LostVotes;
}

/**
 * Opens the votes next to the sealed key, which is on a durable disk and outlives a replaced ledger. They close when
 * `started` is disposed.
 *
 * @throws NodeError `Votes`
 */
export async function openVotes(
  { options, clock }: NodeParts,
  started: AsyncDisposableStack,
): Promise<OpenVotes> {
  const { sealedKeyFile, store, network } = options;
  const originId = store.block(0n).id;
  const files = new VoteFiles(sealedKeyFile.path, originId);
  const database = started.use(
    new VoteDatabase({
      directory: files.directory,
      originId,
      create: network.quorumSet.members.length > 0,
      afterWrite: () => files.mark(),
    }),
  );
  // SQLite makes its files durable, but not the directory that holds them.
  await syncDirectory(dirname(sealedKeyFile.path));
  const lostVotes = await LostVotes.start({
    votes: database,
    files,
    isDeclared: options.lostVotes === true,
    store,
    quorumSet: network.quorumSet,
    survey: new PeerSurvey(network),
    clock,
    log: options.logger,
    onFatal: options.onFatal,
  });
  return { database, lostVotes: started.use(lostVotes) };
}
