import {
  Icon,
  type IconName,
  Later,
  List,
  language,
  list,
  Page,
  Row,
  Section,
  theme,
} from "@mobilecoin-ts/ui";
import { useAccount, useSession } from "../session/index.ts";
import { certificatesOf, verdictOf } from "./programs/certificates.ts";
import { words } from "./words.ts";

/** Lists all settings with their current status. */
export function Overview() {
  const { settings, accounts, network, enclaves, disclosures } = useSession();
  const { madeElsewhere } = useAccount().view.value;
  const { lockAfterMinutes, rates, hidesBalances } = settings.values.value;
  const unproven = accounts.value.filter(({ provenAt }) => provenAt === undefined);
  const verdict = verdictOf(network, certificatesOf(network, enclaves.value));
  const parties = new Set(disclosures.all.value.map(({ who }) => who)).size;
  return (
    <Page title={words.title}>
      <Section title={words.money}>
        <List>
          <Entry
            name="accounts"
            icon="key"
            state={
              unproven.length > 0
                ? words.backupUnproven(list(unproven.map(({ name }) => name)))
                : words.backupProven
            }
            needsYou={unproven.length > 0}
          />
          <Entry
            name="devices"
            icon="copy"
            state={madeElsewhere.length > 0 ? words.devicesSeen(madeElsewhere.length) : words.devicesNone}
            needsYou={madeElsewhere.length > 0}
          />
          <Entry name="signing" icon="edit" state={words.signingState} />
        </List>
      </Section>
      <Later>
        <Section title={words.trust}>
          <List>
            <Entry
              name="programs"
              icon="seal"
              state={words.programs[verdict]}
              needsYou={verdict === "refused"}
            />
            <Entry name="network" icon="network" state={network.name} />
            <Entry name="learned" icon="eye" state={words.learnedState(parties)} />
            <Entry
              name="rates"
              icon="token"
              state={rates === undefined ? words.ratesNone : words.ratesFrom(new URL(rates.url).host)}
            />
          </List>
        </Section>
      </Later>
      <Later frames={2}>
        <Section title={words.device}>
          <List>
            <Entry name="lock" icon="lock" state={words.lockState(lockAfterMinutes, hidesBalances)} />
            <Entry
              name="look"
              icon="settings"
              state={`${words.languages[language.value]}, ${words.themes[theme.value]}`}
            />
            <Entry name="about" icon="info" state={words.aboutState} />
          </List>
        </Section>
      </Later>
    </Page>
  );
}

interface EntryProps {
  readonly name: keyof typeof words.names;
  readonly icon: IconName;
  readonly state: string;
  /** Whether the setting needs the user's attention. */
  readonly needsYou?: boolean;
}

function Entry({ name, icon, state, needsYou = false }: EntryProps) {
  return (
    <Row
      to={`/settings/${name}`}
      leading={<Icon name={icon} />}
      title={words.names[name]}
      detail={needsYou ? <span class="overview-needs">{state}</span> : state}
      trailing={<Icon name="forward" size={16} />}
    />
  );
}
