import { Empty, go, LinkButton, route } from "@mobilecoin-ts/ui";
import { useSignal } from "@preact/signals";
import type { ComponentChildren } from "preact";
import { useEffect } from "preact/hooks";
import { AboutPage, type AboutPageProps } from "../about/about-page.tsx";
import { BlockPage } from "../blocks/block-page.tsx";
import { HomePage } from "../blocks/home-page.tsx";
import { SearchPage } from "../blocks/search-page.tsx";
import { FilePage } from "../file/file-page.tsx";
import { messages as fileWords } from "../file/messages.ts";
import { OpenedArchive } from "../file/opened-archive.ts";
import { NetworkPage } from "../network/network-page.tsx";
import { useExplorer } from "../source/explorer.ts";
import { TokenPage } from "../tokens/token-page.tsx";
import { TokensPage } from "../tokens/tokens-page.tsx";
import { ExplorerPage } from "./explorer-page.tsx";
import { messages } from "./messages.ts";
import { Places } from "./places.tsx";
import { useChainChecks } from "./use-chain-checks.ts";
import { useFileDrop } from "./use-file-drop.ts";
import "./frame.css";

/** Renders the navigation and the page for the current URL. Files can be dropped on any page. */
export function Frame(about: AboutPageProps) {
  const { verifier, answers, chain } = useExplorer();
  useChainChecks(chain);
  useEffect(() => {
    const renew = () => answers.renewFailed();
    addEventListener("online", renew);
    return () => removeEventListener("online", renew);
  }, [answers]);
  const archive = useSignal<OpenedArchive | undefined>(undefined);
  const open = (name: string) => {
    archive.value?.[Symbol.dispose]();
    archive.value = new OpenedArchive(verifier, name);
    go("/verify");
    return archive.value;
  };
  const openFile = (file: File) => void open(file.name).open(file);
  const isOver = useFileDrop(openFile);
  return (
    <>
      <Places />
      <CurrentPage
        about={about}
        file={
          <FilePage
            archive={archive.value}
            onFile={openFile}
            onSample={() => void open(fileWords.sampleName).openSample()}
          />
        }
      />
      {isOver.value && <div class="frame-drop">{messages.drop}</div>}
    </>
  );
}

interface CurrentPageProps {
  readonly about: AboutPageProps;
  readonly file: ComponentChildren;
}

const NUMBER = /^\d{1,20}$/;

function CurrentPage({ about, file }: CurrentPageProps) {
  const { parts, query } = route.value;
  const [place = "blocks", thing, ...rest] = parts;
  switch (place) {
    case "blocks":
      if (thing === undefined) return <HomePage />;
      if (NUMBER.test(thing)) return <BlockPage key={thing} index={`${BigInt(thing)}`} field={rest} />;
      return <SearchPage text={thing} kind="block" />;
    case "outputs":
      return <SearchPage text={thing ?? ""} kind="output" />;
    case "key-images":
      return <SearchPage text={thing ?? ""} kind="keyImage" />;
    case "search":
      return <SearchPage text={query.get("q") ?? ""} />;
    case "tokens":
      if (thing === undefined) return <TokensPage />;
      if (NUMBER.test(thing)) return <TokenPage key={thing} tokenId={`${BigInt(thing)}`} />;
      break;
    case "network":
      return <NetworkPage measurement={thing} />;
    case "verify":
      return <>{file}</>;
    case "about":
      return <AboutPage {...about} />;
  }
  return (
    <ExplorerPage title={messages.title}>
      <Empty action={<LinkButton to="/blocks">{messages.toBlocks}</LinkButton>}>{messages.noPage}</Empty>
    </ExplorerPage>
  );
}
