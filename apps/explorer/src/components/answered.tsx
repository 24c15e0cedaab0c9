import { Button, Empty, LinkButton, Notice, Waiting, type WaitingProps } from "@mobilecoin-ts/ui";
import type { ComponentChildren } from "preact";
import { useExplorer } from "../source/explorer.ts";
import type { ApiFailure } from "../source/explorer-api.ts";
import type { Answer } from "../source/response-cache.ts";
import { words } from "./words.ts";

export interface AnsweredProps<T> {
  readonly answer: Answer<T>;
  /** The request path, used for retries. */
  readonly path: string;
  /** The message to show if the resource does not exist. */
  readonly missing?: string | undefined;
  readonly shape?: WaitingProps["shape"];
  readonly children: (value: T) => ComponentChildren;
}

/** Renders an API response once it arrives, or a notice if the request failed or the data is stale. */
export function Answered<T>({ answer, path, missing, shape, children }: AnsweredProps<T>) {
  if (answer.state === "waiting") return <Waiting shape={shape} count={shape === "balance" ? 1 : 8} />;
  if (answer.state === "failed") {
    return <Failure failure={answer.failure} path={path} missing={missing} />;
  }
  return (
    <>
      {answer.failure !== undefined && (
        <Notice tone="lagging" title={navigator.onLine ? words.old : words.offline}>
          {navigator.onLine ? words.oldDetail : words.offlineDetail}
        </Notice>
      )}
      {children(answer.value)}
    </>
  );
}

interface FailureProps {
  readonly failure: ApiFailure;
  readonly path: string;
  readonly missing: string | undefined;
}

function Failure({ failure, path, missing }: FailureProps) {
  const { answers, api } = useExplorer();
  const again = <Button onClick={() => answers.renew(path)}>{words.again}</Button>;
  switch (failure.code) {
    case "NotFound":
      return <Empty>{missing ?? failure.message}</Empty>;
    case "NoApi":
      return (
        <Notice
          tone="failed"
          title={words.noApi}
          action={<LinkButton to="/about">{words.toAbout}</LinkButton>}
        >
          {words.noApiDetail(api.address)}
        </Notice>
      );
    case "Refused":
      return (
        <Notice tone="failed" title={words.refused} action={again}>
          {failure.message}
        </Notice>
      );
    case "Unreachable":
      return (
        <Notice
          tone="lagging"
          title={navigator.onLine ? words.unreachable : words.offline}
          action={<LinkButton to="/verify">{words.toFile}</LinkButton>}
        >
          {navigator.onLine ? words.unreachableDetail : words.offlineDetail}
        </Notice>
      );
  }
}
