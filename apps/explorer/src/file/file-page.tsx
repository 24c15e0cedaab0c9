import { Button, Notice, number, Table, Waiting } from "@mobilecoin-ts/ui";
import { type Signal, signal } from "@preact/signals";
import { useRef } from "preact/hooks";
import { BlockView } from "../blocks/block-view.tsx";
import { defineVisitState } from "../components/visit-state.ts";
import { ExplorerPage } from "../shell/explorer-page.tsx";
import type { FileRow } from "../verify/check-file.ts";
import type { BlockReport } from "../verify/report.ts";
import { messages } from "./messages.ts";
import type { OpenedArchive } from "./opened-archive.ts";
import { summaryOfRows } from "./summary.ts";
import "./file-page.css";

export interface FilePageProps {
  /** Undefined until the user has chosen a file. */
  readonly archive: OpenedArchive | undefined;
  readonly onFile: (file: File) => void;
  readonly onSample: () => void;
}

/** Verifies archive files locally, without a server. */
export function FilePage({ archive, onFile, onSample }: FilePageProps) {
  return (
    <ExplorerPage title={messages.title}>
      <FileChoice isAnother={archive !== undefined} onFile={onFile} onSample={onSample} />
      {archive !== undefined && <Archive key={archive.name} archive={archive} />}
    </ExplorerPage>
  );
}

interface FileChoiceProps extends Pick<FilePageProps, "onFile" | "onSample"> {
  readonly isAnother: boolean;
}

function FileChoice({ isAnother, onFile, onSample }: FileChoiceProps) {
  const input = useRef<HTMLInputElement>(null);
  const choose = (
    <>
      <input
        ref={input}
        type="file"
        hidden
        onChange={({ currentTarget }) => {
          const file = currentTarget.files?.[0];
          if (file !== undefined) onFile(file);
          currentTarget.value = "";
        }}
      />
      <Button kind={isAnother ? "plain" : "main"} onClick={() => input.current?.click()}>
        {isAnother ? messages.another : messages.choose}
      </Button>
    </>
  );
  if (isAnother) return <div>{choose}</div>;
  return (
    <>
      <p>{messages.detail}</p>
      <div class="file-choice">
        {choose}
        <span class="quiet">{messages.drop}</span>
      </div>
      <p>
        {messages.noFile}{" "}
        <button type="button" class="text-button" onClick={onSample}>
          {messages.sample}
        </button>
      </p>
    </>
  );
}

function Archive({ archive }: { readonly archive: OpenedArchive }) {
  const { name, state, rows, blockCount, block, position } = archive;
  if (state.value === "readFailed" || state.value === "startFailed") {
    return <Notice tone="failed" title={messages[state.value]} />;
  }
  const isMerged = blockCount.value > 1;
  return (
    <>
      <h2 class="file-name">{name}</h2>
      {isMerged && (
        <>
          <p role="status">
            {state.value === "done"
              ? `${summaryOfRows(rows.value)}. ${messages.chain}`
              : messages.checked(rows.value.length, blockCount.value)}
          </p>
          <FileRows rows={rows.value} current={position.value} onChoose={(chosen) => archive.show(chosen)} />
        </>
      )}
      {block.value === undefined ? (
        !isMerged && <Waiting shape="text" />
      ) : block.value.block === undefined ? (
        <NoBlock report={block.value.report} />
      ) : (
        <>
          {isMerged && <h3>{messages.blockNumber(number(BigInt(block.value.block.header.index)))}</h3>}
          <BlockView
            block={block.value.block}
            verification={{ state: "done", report: block.value.report }}
            isOnChain={false}
          />
        </>
      )}
    </>
  );
}

/** Reports that no block could be decoded from the file, as opposed to a block that failed verification. */
function NoBlock({ report }: { readonly report: BlockReport }) {
  const [file] = report.checks;
  const refusal = file?.subject === "file" ? file.refusal : undefined;
  return (
    <Notice tone="failed" title={messages.noBlock}>
      <p>{messages.noBlockDetail}</p>
      {refusal !== undefined && <code class="small">{refusal}</code>}
    </Notice>
  );
}

const INITIAL_VISIBLE_COUNT = 100;
const useRowCount = defineVisitState<Signal<number>>();

interface FileRowsProps {
  readonly rows: readonly FileRow[];
  readonly current: number | undefined;
  readonly onChoose: (position: number) => void;
}

/** Lists the blocks in a file. Invalid blocks come first because they matter most. */
function FileRows({ rows, current, onChoose }: FileRowsProps) {
  const shown = useRowCount("file", () => signal(INITIAL_VISIBLE_COUNT));
  const places = rows.map((row, position) => ({ ...row, position }));
  const ordered = [
    ...places.filter(({ verdict }) => verdict === "false"),
    ...places.filter(({ verdict }) => verdict !== "false"),
  ];
  const left = ordered.length - shown.value;
  return (
    <>
      <Table
        label={messages.title}
        items={ordered.slice(0, shown.value)}
        keyOf={({ position }) => position}
        columns={[
          {
            title: messages.block,
            cell: ({ index, position }) => (
              <button
                type="button"
                class="text-button"
                aria-current={position === current || undefined}
                onClick={() => onChoose(position)}
              >
                {index === undefined ? messages.unreadable : number(BigInt(index))}
              </button>
            ),
            wide: true,
          },
          { title: messages.outputs, cell: ({ outputCount }) => number(outputCount), figures: true },
          {
            title: messages.result,
            cell: ({ verdict }) => <span class={`file-${verdict}`}>{messages.results[verdict]}</span>,
          },
        ]}
      />
      {left > 0 && (
        <Button
          kind="quiet"
          onClick={() => {
            shown.value += 10 * INITIAL_VISIBLE_COUNT;
          }}
        >
          {messages.more(Math.min(left, 10 * INITIAL_VISIBLE_COUNT))}
        </Button>
      )}
    </>
  );
}
