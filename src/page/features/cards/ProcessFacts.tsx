import type { ReactNode } from 'react';
import type { ProcessReport } from '#runs/playback/processReport.ts';
import { cx, useIsPhone } from '../../ui/index.ts';
import shared from './Cards.module.css';
import styles from './ProcessCard.module.css';

const MAX_PHONE_COLUMNS = 4;

/** A process's card without its buttons. */
export function ProcessFacts({ report }: { readonly report: ProcessReport }) {
  return (
    <div className={styles.body}>
      <p className={shared.soft}>{report.purpose}</p>
      <ProcessState report={report} />
    </div>
  );
}

/** What affects a process, what it knows, any `children`, and what it's doing. */
export function ProcessState({ report, children }: { readonly report: ProcessReport; readonly children?: ReactNode }) {
  return (
    <>
      {report.conditions.length > 0 && <p className={styles.conditions}>{report.conditions.join(' ')}</p>}
      <Knowledge report={report} />
      {children}
      <section className={cx(styles.line, styles.now)}>
        <h3>Now</h3> <p>{report.now.join(' ')}</p>
      </section>
    </>
  );
}

/** A phone lacks height, so a short table with one column lies on its side. */
function fitToPhone(table: ProcessReport['table']): ProcessReport['table'] {
  if (table?.columns.length !== 1 || table.rows.length > MAX_PHONE_COLUMNS) return table;
  const row = { label: table.columns[0]!, cells: table.rows.flatMap(({ cells }) => cells) };
  return { title: table.title, columns: table.rows.map(({ label }) => label), rows: [row] };
}

function Knowledge({ report }: { readonly report: ProcessReport }) {
  const { source, facts } = report;
  const table = useIsPhone() ? fitToPhone(report.table) : report.table;
  if (facts.length === 0 && table === undefined) return null;
  return (
    <section>
      <h3 className={cx(source === 'memory' && styles.wideOnly)}>{source === 'memory' ? 'Knows' : 'On its disk'}</h3>
      <div className={styles.knowledge}>
        <dl className={styles.facts}>
          {facts.map(({ label, text }) => (
            <div key={label}>
              <dt>{label}</dt>
              <dd>{text}</dd>
            </div>
          ))}
        </dl>
        {table && (
          <table className={styles.table}>
            <thead>
              <tr>
                {[table.title, ...table.columns].map((column) => (
                  <th key={column} scope="col">
                    {column}
                  </th>
                ))}
              </tr>
            </thead>
            <tbody>
              {table.rows.map(({ label, cells }, row) => (
                <tr key={row}>
                  <th scope="row">{label}</th>
                  {cells.map((cell, index) => (
                    <td key={table.columns[index]}>{cell}</td>
                  ))}
                </tr>
              ))}
            </tbody>
          </table>
        )}
      </div>
    </section>
  );
}
