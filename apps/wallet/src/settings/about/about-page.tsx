import { Button, Facts, Fold, Link, language, Notice, Page, Section } from "@mobilecoin-ts/ui";
import { isNewerReady } from "@mobilecoin-ts/ui/newest-version";
import { useEffect, useState } from "preact/hooks";
import { useAccount, useSession } from "../../session/index.ts";
import { saveFile } from "../../start/save-file.ts";
import { reportOf } from "./report.ts";
import { words } from "./words.ts";

const VERSION = "0.1.0";

/** The build id, taken from the content hash in the page script's file name. */
const BUILD = /-(\w+)\.js$/.exec(document.querySelector("script[src]")?.getAttribute("src") ?? "")?.[1] ?? "";

export function AboutPage() {
  const { network, enclaves, accounts } = useSession();
  const { view } = useAccount();
  const [isKept, setKept] = useState<boolean>();
  useEffect(() => void navigator.storage?.persisted?.().then(setKept), []);
  const report = () =>
    reportOf({
      ...{ time: new Date(), version: VERSION, build: BUILD, browser: navigator.userAgent },
      ...{ language: language.value, network, enclaves: enclaves.value },
      ...{ accountCount: accounts.value.length, view: view.value },
    });
  const { places } = words;
  return (
    <Page title={words.title} back="/settings">
      <p>{words.lead}</p>
      {isNewerReady.value && (
        <Notice tone="good" title={words.newer}>
          {words.newerMore}
        </Notice>
      )}
      <Facts
        isText
        facts={[
          { name: words.version, value: BUILD === "" ? VERSION : `${VERSION} (${words.build} ${BUILD})` },
          {
            name: words.licence,
            value: (
              <>
                {words.licenceIs} · <Link to="./licences.txt">{words.licences}</Link>
              </>
            ),
          },
        ]}
      />
      <Section title={words.stored}>
        <dl class="stack">
          <Place name={places.vault}>{places.vaultMore}</Place>
          <Place name={places.open}>{places.openMore}</Place>
          <Place name={places.network}>{places.networkMore}</Place>
          <Place name={places.nowhere}>{places.nowhereMore}</Place>
          {isKept !== undefined && (
            <Place name={words.kept}>{isKept ? words.keptSafe : words.keptUnsafe}</Place>
          )}
        </dl>
      </Section>
      <Section title={words.report}>
        <p>{words.reportLead}</p>
        <Fold title={words.show}>
          <pre class="about-report">{report()}</pre>
        </Fold>
        <div>
          <Button icon="download" onClick={() => saveFile(`${words.fileName}.json`, report())}>
            {words.save}
          </Button>
        </div>
      </Section>
    </Page>
  );
}

function Place({ name, children }: { readonly name: string; readonly children: string }) {
  return (
    <div>
      <dt>
        <strong>{name}</strong>
      </dt>
      <dd class="quiet">{children}</dd>
    </div>
  );
}
