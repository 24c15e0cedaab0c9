import "./settings.css";
import { Empty, LinkButton, Page, route } from "@mobilecoin-ts/ui";
import type { ComponentType } from "preact";
import { AboutPage } from "./about/about-page.tsx";
import { AccountsPage } from "./accounts/accounts-page.tsx";
import { DrillPage, PhrasePage } from "./accounts/phrase-page.tsx";
import { DevicesPage } from "./devices/devices-page.tsx";
import { LearnedPage } from "./learned/learned-page.tsx";
import { LockPage } from "./lock/lock-page.tsx";
import { LookPage } from "./look/look-page.tsx";
import { NetworkPage } from "./network/network-page.tsx";
import { Overview } from "./overview.tsx";
import { ProgramsPage } from "./programs/programs-page.tsx";
import { RatesPage } from "./rates/rates-page.tsx";
import { SigningPage } from "./signing/signing-page.tsx";
import { words } from "./words.ts";

/** The settings pages, keyed by the route segment after `settings`. */
const PAGES: Readonly<Record<string, ComponentType>> = {
  accounts: AccountsPage,
  phrase: PhrasePage,
  drill: DrillPage,
  devices: DevicesPage,
  signing: SigningPage,
  programs: ProgramsPage,
  network: NetworkPage,
  learned: LearnedPage,
  rates: () => <RatesPage />,
  lock: LockPage,
  look: LookPage,
  about: AboutPage,
};

export function SettingsPage() {
  const name = route.value.parts[1];
  if (name === undefined) return <Overview />;
  const Chosen = Object.hasOwn(PAGES, name) ? PAGES[name] : undefined;
  if (Chosen !== undefined) return <Chosen />;
  return (
    <Page title={words.unknown} back="/settings">
      <Empty action={<LinkButton to="/settings">{words.toSettings}</LinkButton>}>{words.unknownMore}</Empty>
    </Page>
  );
}
