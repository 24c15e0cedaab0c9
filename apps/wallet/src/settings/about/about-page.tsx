import { VERSION } from "@mobilecoin-ts/runtime/version";
import { Button, Facts, Fold, Link, language, Notice, Page, Section } from "@mobilecoin-ts/ui";
import { isNewerReady } from "@mobilecoin-ts/ui/newest-version";
import { useEffect, useState } from "preact/hooks";
import { saveFile } from "../../browser/save-file.ts";
import { useAccount, useSession } from "../../session/index.ts";
import { messages } from "./messages.ts";
import { reportOf } from "./report.ts";

/** The build id, taken from the content hash in the page script's file name. */
const BUILD = /-(\w+)\.js$/.exec(document.querySelector("script[src]")?.getAttribute("src") ?? "")?.[1] ?? "";

export function AboutPage() {
  const { network, enclaves, accounts } = useSession();
  const { view } = useAccount();
  const [isPersistent, setPersistent] = useState<boolean>();
  useEffect(() => void navigator.storage?.persisted?.().then(setPersistent), []);
  const report = () =>
    reportOf({
      ...{ time: new Date(), version: VERSION, build: BUILD, browser: navigator.userAgent },
      ...{ language: language.value, network, enclaves: enclaves.value },
      ...{ accountCount: accounts.value.length, view: view.value },
    });
  const { locations } = messages;
  return (
    <Page title={messages.title} back="/settings">
      <p>{messages.intro}</p>
      {isNewerReady.value && (
        <Notice tone="good" title={messages.updateReady}>
          {messages.updateReadyDetail}
        </Notice>
      )}
      <Facts
        isText
        facts={[
          {
            name: messages.version,
            value: BUILD === "" ? VERSION : messages.versionWithBuild(VERSION, BUILD),
          },
          {
            name: messages.license,
            value: (
              <>
                <div>Apache-2.0</div>
                <Link to="./licences.txt">{messages.licenses}</Link>
              </>
            ),
          },
        ]}
      />
      <Section title={messages.storedData}>
        <dl class="stack">
          <StorageFact name={locations.encrypted}>{locations.encryptedDetail}</StorageFact>
          <StorageFact name={locations.unencrypted}>{locations.unencryptedDetail}</StorageFact>
          <StorageFact name={locations.network}>{locations.networkDetail}</StorageFact>
          <StorageFact name={locations.nowhere}>{locations.nowhereDetail}</StorageFact>
          {isPersistent !== undefined && (
            <StorageFact name={messages.persistence}>
              {isPersistent ? messages.persistent : messages.notPersistent}
            </StorageFact>
          )}
        </dl>
      </Section>
      <Section title={messages.report}>
        <p>{messages.reportDetail}</p>
        <Fold title={messages.show}>
          <pre class="about-report">{report()}</pre>
        </Fold>
        <div>
          <Button icon="download" onClick={() => saveFile(`${messages.fileName}.json`, report())}>
            {messages.save}
          </Button>
        </div>
      </Section>
    </Page>
  );
}

function StorageFact({ name, children }: { readonly name: string; readonly children: string }) {
  return (
    <div>
      <dt>
        <strong>{name}</strong>
      </dt>
      <dd class="quiet">{children}</dd>
    </div>
  );
}
