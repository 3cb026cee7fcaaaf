import type { CountTable } from '#worlds/common/programs/program.ts';
import styles from './Counts.module.css';

/** A harm's counts by process, and their totals. */
export function Counts({ table: { title, columns, rows, totals } }: { readonly table: CountTable }) {
  return (
    <div className={styles.counts}>
      <table aria-label="Counts until the failure">
        <thead>
          <tr>
            {[title, ...columns].map((column) => (
              <th key={column} scope="col">
                {column}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {rows.map(({ name, counts }) => (
            <tr key={name}>
              <th scope="row">{name}</th>
              {counts.map((count, index) => (
                <td key={columns[index]} data-zero={count === 0}>
                  {count}
                </td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
      <ul aria-label="Totals">
        {totals.map((total) => (
          <li key={total}>{total}</li>
        ))}
      </ul>
    </div>
  );
}
