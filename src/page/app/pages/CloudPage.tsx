import { capitalize } from '#common/utils/text.ts';
import {
  type CloudFact,
  type CloudService,
  cloudFacts,
  cloudTable,
  type SystemDefault,
  sharingRules,
  stopAndBatchRules,
  unsimulatedFacts,
} from '#engine/curriculum/reference/cloud.ts';
import type { ComparisonRow } from '#engine/curriculum/reference/comparisonRow.ts';
import {
  databaseFixes,
  databaseRules,
  databaseSources,
  NOSQL_DATABASES,
  SQL_DATABASES,
} from '#engine/curriculum/reference/databaseServices.ts';
import { SERVICE_FACTS } from '#engine/curriculum/reference/services.ts';
import {
  STREAM_SERVICES,
  streamSettings,
  streamSources,
  streamTerms,
} from '#engine/curriculum/reference/streamServices.ts';
import { to } from '../../state/route.ts';
import { getCloudHref, getServiceHref, SERVICE_IDS } from '../../state/serviceLinks.ts';
import { cx } from '../../ui/index.ts';
import { markIdentifiers, renderInlineCode } from '../../ui/inlineCode.tsx';
import styles from './CloudPage.module.css';
import page from './page.module.css';

const SERVICES: readonly CloudFact['service'][] = ['Amazon SQS', 'Azure Service Bus', 'Google Pub/Sub'];
const topics = [...new Set(cloudFacts.map((fact) => fact.topic))];

/** Compares three cloud vendors: equivalent services, defaults for load balancing, stops and batches, queues, streams and databases. */
export default function CloudPage() {
  return (
    <article className={page.page}>
      <header>
        <h1 className={page.title}>In the cloud</h1>
        <p className={page.lead}>
          Every cloud provider has services that work like the ones here. Press a service’s name to open its scenario.
          Each row also says how the services differ, because the differences can catch you out.
        </p>
      </header>
      <section aria-label="Services by provider">
        <table className={cx(page.table, page.compact)}>
          <thead>
            <tr>
              <th scope="col">Purpose</th>
              <th scope="col">AWS</th>
              <th scope="col">Azure</th>
              <th scope="col">Google</th>
              <th scope="col">Where they differ</th>
            </tr>
          </thead>
          <tbody>
            {cloudTable.map((row) => (
              <tr key={row.area}>
                <th scope="row" className={styles.area}>
                  {row.area}
                  <a className={page.runLink} href={to.play(row.preset)} aria-label={`See it run: ${row.area}`}>
                    See it run
                  </a>
                </th>
                <Services provider="AWS" services={row.aws} />
                <Services provider="Azure" services={row.azure} />
                <Services provider="Google" services={row.google} />
                <td className={cx(page.muted, styles.differences)}>
                  <p>{markIdentifiers(row.ends)}</p>
                  <p className={styles.source}>{row.source}</p>
                </td>
              </tr>
            ))}
          </tbody>
        </table>
      </section>
      <section aria-labelledby="surprises">
        <h2 id="surprises" className={page.heading}>
          Surprises, and the settings behind them
        </h2>
        <SurprisesTable />
      </section>
      <section aria-labelledby="sharing">
        <h2 id="sharing" className={page.heading}>
          Who gets the next request, unless you change it?
        </h2>
        <DefaultsTable rules={sharingRules} />
      </section>
      <section aria-labelledby="stops">
        <h2 id="stops" className={page.heading}>
          What happens at a deploy, or when one job of a batch fails?
        </h2>
        <DefaultsTable rules={stopAndBatchRules} />
      </section>
      <section aria-labelledby="queues">
        <h2 id="queues" className={page.heading}>
          Three queues, according to their documentation
        </h2>
        <table className={cx(page.table, page.even)}>
          <thead>
            <tr>
              <th scope="col">Topic</th>
              {SERVICES.map((service) => (
                <th key={service} scope="col">
                  {service}
                  <a
                    className={page.runLink}
                    href={`#/play?s=${getServicePreset(service)}`}
                    aria-label={`See it run with its defaults: ${service}`}
                  >
                    See it run with its defaults
                  </a>
                </th>
              ))}
            </tr>
          </thead>
          <tbody>
            {topics.map((topic) => (
              <tr key={topic}>
                <th scope="row" className={styles.area}>
                  {capitalize(topic)}
                </th>
                {SERVICES.map((service) => {
                  const facts = cloudFacts.filter((fact) => fact.topic === topic && fact.service === service);
                  return (
                    <td key={service} data-head={facts.length > 0 ? service : undefined}>
                      {facts.map((fact) => (
                        <div key={fact.fact}>
                          <p>{markIdentifiers(fact.fact)}</p>
                          <p className={styles.source}>{fact.source}</p>
                          {fact.example && (
                            <a
                              className={page.runLink}
                              href={`#/play?s=${fact.example}`}
                              aria-label={`See it run: ${topic}`}
                            >
                              See it run
                            </a>
                          )}
                        </div>
                      ))}
                    </td>
                  );
                })}
              </tr>
            ))}
          </tbody>
        </table>
      </section>
      <section aria-labelledby="stream-terms">
        <h2 id="stream-terms" className={page.heading}>
          Streams: one thing, three names
        </h2>
        <ComparisonTable services={STREAM_SERVICES} heading="Our word" rows={streamTerms} />
      </section>
      <section aria-labelledby="stream-settings">
        <h2 id="stream-settings" className={page.heading}>
          Streams: our settings, and their real defaults
        </h2>
        <p className={page.paragraph}>
          Our consumer group follows Kafka’s classic protocol, with much shorter times and smaller batches.{' '}
          <a href={to.limits}>What this does not model</a> says how the newer one, KIP-848, differs.
        </p>
        <ComparisonTable services={STREAM_SERVICES} heading="Our setting" rows={streamSettings} />
        <Sources services={STREAM_SERVICES} sources={streamSources} />
      </section>
      <section aria-labelledby="sql-databases">
        <h2 id="sql-databases" className={page.heading}>
          Shared state: the fixes in SQL databases
        </h2>
        <ComparisonTable services={SQL_DATABASES} heading="Fix" rows={databaseFixes} />
        <Sources services={SQL_DATABASES} sources={databaseSources} />
      </section>
      <section aria-labelledby="nosql-databases">
        <h2 id="nosql-databases" className={page.heading}>
          Shared state: the fixes in NoSQL databases
        </h2>
        <ComparisonTable services={NOSQL_DATABASES} heading="Fix" rows={databaseFixes} />
        <Sources services={NOSQL_DATABASES} sources={databaseSources} />
      </section>
      <section aria-labelledby="database-defaults">
        <h2 id="database-defaults" className={page.heading}>
          Shared state: our settings, and their real defaults
        </h2>
        <DefaultsTable rules={databaseRules} />
      </section>
    </article>
  );
}

const getServicePreset = (service: CloudFact['service']) =>
  cloudFacts.find((fact) => fact.service === service)?.preset ?? '';

function SurprisesTable() {
  return (
    <table className={cx(page.table, page.even)}>
      <thead>
        <tr>
          <th scope="col">Service</th>
          <th scope="col">What it does</th>
          <th scope="col">Where ours differs</th>
        </tr>
      </thead>
      <tbody>
        {SERVICE_IDS.map((id) => (
          <SurpriseRow key={id} {...SERVICE_FACTS[id]} name={SERVICE_FACTS[id].aliases[0]} href={getServiceHref(id)} />
        ))}
        {unsimulatedFacts.map((row) => (
          <SurpriseRow key={row.name} {...row} difference="This is not modelled." />
        ))}
      </tbody>
    </table>
  );
}

type SurpriseRowProps = {
  readonly name: string;
  readonly fact: string;
  readonly difference: string;
  readonly source: string;
  readonly href?: string;
};

function SurpriseRow({ name, fact, difference, source, href }: SurpriseRowProps) {
  return (
    <tr>
      <th scope="row" className={styles.area}>
        {name}
        {href && (
          <a className={page.runLink} href={href} aria-label={`See it run: ${name}`}>
            See it run
          </a>
        )}
      </th>
      <td>
        <p>{renderInlineCode(fact)}</p>
        <p className={styles.source}>{source}</p>
      </td>
      <td className={page.muted}>{renderInlineCode(difference)}</td>
    </tr>
  );
}

function DefaultsTable({ rules }: { readonly rules: readonly SystemDefault[] }) {
  return (
    <table className={page.table}>
      <thead>
        <tr>
          <th scope="col">System</th>
          <th scope="col">By default</th>
          <th scope="col">Where it differs from ours</th>
        </tr>
      </thead>
      <tbody>
        {rules.map((rule) => (
          <tr key={rule.system}>
            <th scope="row" className={styles.area}>
              {rule.system}
              <a className={page.runLink} href={`#/play?s=${rule.preset}`} aria-label={`See it run: ${rule.system}`}>
                See it run
              </a>
            </th>
            <td data-head="By default">
              <p>{markIdentifiers(rule.byDefault)}</p>
              {rule.setting && <p>{`Our setting: “${rule.setting}”`}</p>}
              <p className={styles.source}>{rule.source}</p>
            </td>
            <td className={cx(page.muted, styles.differences)}>{markIdentifiers(rule.ends)}</td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}

function Sources<Service extends string>({
  services,
  sources,
}: {
  readonly services: readonly Service[];
  readonly sources: Readonly<Record<Service, string>>;
}) {
  return services.map((service) => <p key={service} className={styles.source}>{`${service}: ${sources[service]}`}</p>);
}

function ComparisonTable<Service extends string>({
  services,
  heading,
  rows,
}: {
  readonly services: readonly Service[];
  readonly heading: string;
  readonly rows: readonly ComparisonRow<Service>[];
}) {
  return (
    <table className={cx(page.table, page.even)}>
      <thead>
        <tr>
          {[heading, ...services].map((name) => (
            <th key={name} scope="col">
              {name}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {rows.map(({ ours, preset, theirs }) => (
          <tr key={ours}>
            <th scope="row" className={styles.area}>
              {ours}
              <a className={page.runLink} href={to.play(preset)} aria-label={`See it run: ${ours}`}>
                See it run
              </a>
            </th>
            {services.map((service) => (
              <td key={service} data-head={theirs[service] && service}>
                {markIdentifiers(theirs[service] ?? '')}
              </td>
            ))}
          </tr>
        ))}
      </tbody>
    </table>
  );
}

function Services({ provider, services }: { readonly provider: string; readonly services: readonly CloudService[] }) {
  return (
    <td data-head={provider}>
      <ul>
        {services.map((entry) => (
          <li key={entry.name}>
            <a className={cx(page.link, styles.service)} href={getCloudHref(entry)}>
              {entry.name}
            </a>
          </li>
        ))}
      </ul>
    </td>
  );
}
