import { type ReadonlySignal, type Signal, signal } from "@preact/signals";
import { createContext } from "preact";
import { useContext, useEffect, useMemo } from "preact/hooks";
import type { ZodMiniType } from "zod/mini";
import type { Verifier } from "../verify/verifier.ts";
import { ChainWatch } from "./chain-watch.ts";
import type { ExplorerApi } from "./explorer-api.ts";
import { type Answer, Answers } from "./response-cache.ts";

/** The services shared by all views. */
export interface Explorer {
  readonly api: ExplorerApi;
  readonly answers: Answers;
  readonly chain: ChainWatch;
  readonly verifier: Verifier;
}

export const ExplorerContext = createContext<Explorer | undefined>(undefined);

/** Returns the explorer for an API's current chain. If the chain is replaced, so is the explorer, with all cached state. */
export function openExplorer(api: ExplorerApi, verifier: Verifier): ReadonlySignal<Explorer> {
  const chain = new ChainWatch(api, {
    onGrow: () => current.peek().answers.renewMissing(),
    onReplace: () => {
      current.value = create();
    },
  });
  // A response can come from a later block than the last check, or from another chain.
  const create = (): Explorer => ({
    api,
    answers: new Answers(api, () => void chain.check()),
    chain,
    verifier,
  });
  const current: Signal<Explorer> = signal(create());
  return current;
}

export function useExplorer(): Explorer {
  const explorer = useContext(ExplorerContext);
  if (explorer === undefined) throw new Error("useExplorer must be called inside an ExplorerContext");
  return explorer;
}

/** Returns the API response at `path`, and watches it while the component is mounted. See `Answers.at` for `isEmpty`. */
export function useAnswer<T>(
  path: string,
  schema: ZodMiniType<T, T>,
  isEmpty?: (value: T) => boolean,
): Answer<T> {
  const { answers } = useExplorer();
  const answer = useMemo(() => answers.at(path, schema, isEmpty), [answers, path, schema, isEmpty]);
  useEffect(() => answers.watch(path), [answers, path]);
  return answer.value;
}
