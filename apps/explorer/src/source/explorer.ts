import { createContext } from "preact";
import { useContext, useEffect, useMemo } from "preact/hooks";
import type { ZodMiniType } from "zod/mini";
import type { Verifier } from "../verify/verifier.ts";
import { type Answer, Answers } from "./answers.ts";
import type { ExplorerApi } from "./explorer-api.ts";

/** What all views read from. */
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
  if (explorer === undefined) throw new Error("a view stands outside the explorer");
  return explorer;
}

/** The API's answer at `path`, for as long as the view is there. */
export function useAnswer<T>(path: string, schema: ZodMiniType<T, T>): Answer<T> {
  const { answers } = useExplorer();
  const answer = useMemo(() => answers.at(path, schema), [answers, path, schema]);
  useEffect(() => answers.watch(path), [answers, path]);
  return answer.value;
}
