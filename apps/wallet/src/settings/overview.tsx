import {
  Icon,
  type IconName,
  LANGUAGE_NAMES,
  Later,
  List,
  language,
  list,
  Page,
  Row,
  Section,
  theme,
} from "@mobilecoin-ts/ui";
import { NotificationsRow } from "../notifications/notification-settings.tsx";
import { readDeviceStatus } from "../session/device-status.ts";
import { useSession } from "../session/index.ts";
import { describeRates } from "./describe-rates.ts";
import { messages as deviceMessages } from "./devices/messages.ts";
import { installState } from "./install/install-state.ts";
import { messages } from "./messages.ts";
import { formatNetworkName } from "./network/network-name.ts";
import { certificatesOf, verdictOf } from "./verification/certificates.ts";

/** Lists all settings with their current status. */
export function Overview() {
  const { settings, accounts, network, enclaves } = useSession();
  const { alerts, unchecked } = readDeviceStatus(useSession());
  const madeElsewhere = alerts.flatMap(({ entries }) => entries);
  const withoutAlerts =
    unchecked.length > 0 ? deviceMessages.unchecked(list(unchecked)) : messages.devicesNone;
  const { rates } = settings.values.value;
  const notBackedUp = accounts.value.filter(({ provenAt }) => provenAt === undefined);
  const verdict = verdictOf(network, certificatesOf(network, enclaves.value));
  return (
    <Page title={messages.title}>
      <Section title={messages.walletSection}>
        <List>
          <Entry
            name="accounts"
            icon="key"
            detail={
              notBackedUp.length > 0
                ? messages.backupNeeded(list(notBackedUp.map(({ name }) => name)))
                : messages.accountsDetail
            }
            needsAttention={notBackedUp.length > 0}
          />
          <Entry name="lock" icon="lock" detail={messages.lockDetail} />
          <Entry
            name="devices"
            icon="devices"
            detail={madeElsewhere.length > 0 ? messages.devicesSeen(madeElsewhere.length) : withoutAlerts}
            needsAttention={madeElsewhere.length > 0}
          />
          <Entry name="signing" icon="edit" detail={messages.signingDetail} />
        </List>
      </Section>
      <Later>
        <Section title={messages.privacySection}>
          <List>
            <Entry
              name="programs"
              icon="seal"
              detail={messages.verification[verdict]}
              needsAttention={verdict === "rejected"}
            />
            <Entry name="network" icon="network" detail={formatNetworkName(network)} />
            <Entry name="learned" icon="eye" detail={messages.privacyDetail} />
          </List>
        </Section>
      </Later>
      <Later frames={2}>
        <Section title={messages.appSection}>
          <List>
            <Entry name="rates" icon="token" detail={describeRates(rates)} />
            <NotificationsRow />
            <Entry
              name="look"
              icon="globe"
              detail={`${LANGUAGE_NAMES[language.value]} · ${messages.themes[theme.value]}`}
            />
            <Entry
              name="install"
              icon="download"
              detail={installState.value === "installed" ? messages.installed : messages.installDetail}
            />
            <Entry name="about" icon="info" detail={messages.aboutDetail} />
          </List>
        </Section>
      </Later>
    </Page>
  );
}

interface EntryProps {
  readonly name: keyof typeof messages.titles;
  readonly icon: IconName;
  readonly detail: string;
  /** Whether the setting needs the user's attention. */
  readonly needsAttention?: boolean;
}

function Entry({ name, icon, detail, needsAttention = false }: EntryProps) {
  return (
    <Row
      to={`/settings/${name}`}
      leading={<Icon name={icon} />}
      title={messages.titles[name]}
      detail={needsAttention ? <span class="needs-attention">{detail}</span> : detail}
      trailing={<Icon name="forward" size={16} />}
    />
  );
}
