import { Button, Icon, number, When } from "@mobilecoin-ts/ui";
import type { ComponentChildren } from "preact";
import type { AccountView } from "../session/index.ts";
import { ReadingProgress } from "./reading-progress.tsx";
import { words } from "./words.ts";
import "./standing-line.css";

/** Times more recent than this, in milliseconds, are shown as "a moment ago". */
const MOMENT_MS = 60_000;

export interface StandingLineProps {
  readonly view: AccountView;
  readonly onRefresh: () => void;
}

/** Shows how current the balance above it is. */
export function StandingLine({ view: { standing, blockIndex, asOf }, onRefresh }: StandingLineProps) {
  if (blockIndex === undefined) return null;
  const block = number(blockIndex);
  const isFresh = asOf !== undefined && Date.now() - asOf.getTime() < MOMENT_MS;
  const when = isFresh ? words.aMomentAgo : asOf && <When time={asOf} />;
  const dated = (text: string) => (
    <p>
      {text}
      {when !== undefined && <>, {when}</>}
    </p>
  );
  switch (standing.state) {
    case "lagging":
      return (
        <Late title={words.behind(number(standing.behind))}>
          {dated(words.atBlock(block))}
          <p>{words.behindWhat}</p>
        </Late>
      );
    case "offline":
      return (
        <Late
          title={words.offline}
          action={
            <Button kind="quiet" onClick={onRefresh}>
              {words.again}
            </Button>
          }
        >
          {dated(words.asAtBlock(block))}
        </Late>
      );
    case "reading":
    case "stopped":
      return (
        <div class="standing">
          {dated(words.asAtBlock(block))}
          <ReadingProgress standing={standing} />
        </div>
      );
    case "loading":
      return (
        <div class="standing">
          {dated(words.asAtBlock(block))}
          <p>{words.looking}</p>
        </div>
      );
    case "current":
      return <div class="standing">{dated(words.atBlock(block))}</div>;
  }
}

interface LateProps {
  readonly title: string;
  readonly action?: ComponentChildren;
  readonly children: ComponentChildren;
}

function Late({ title, action, children }: LateProps) {
  return (
    <div class="standing" role="status">
      <p class="standing-late">
        <Icon name="clock" size={16} />
        {title}
        {action}
      </p>
      {children}
    </div>
  );
}
