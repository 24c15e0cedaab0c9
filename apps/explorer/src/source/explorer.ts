import { createContext } from "preact";
import { useContext, useEffect, useMemo } from "preact/hooks";
import type { ZodMiniType } from "zod/mini";
import type { Verifier } from "../verify/verifier.ts";
import type { ExplorerApi } from "./explorer-api.ts";
import { type Answer, Answers } from "./response-cache.ts";

/** The services shared by all views. */
export interface Explorer {
  readonly api: ExplorerApi;
  readonly answers: Answers;
  readonly verifier: Verifier;
}

export const ExplorerContext = createContext<Explorer | undefined>(undefined);

export function makeExplorer(api: ExplorerApi, verifier: Verifier): Explorer {
  return { api, answers: new Answers(api), verifier };
}

export function useExplorer(): Explorer {
  const explorer = useContext(ExplorerContext);
  if (explorer === undefined) throw new Error("useExplorer must be called inside an ExplorerContext");
  return explorer;
}

/** Returns the API response at `path`, and watches it while the component is mounted. */
export function useAnswer<T>(path: string, schema: ZodMiniType<T, T>): Answer<T> {
  const { answers } = useExplorer();
  const answer = useMemo(() => answers.at(path, schema), [answers, path, schema]);
  useEffect(() => answers.watch(path), [answers, path]);
  return answer.value;
}
