import type { Difference } from '../../../forks/comparison.ts';
import { describeTable } from '../../../forks/help/describeHelp.ts';
import { describeMoves } from '../../../forks/help/moves.ts';
import type { Trial } from '../../../forks/help/trials.ts';
import type { HelpTable } from '../../../forks/help/whatHelps.ts';
import type { MetricSample } from '../../../playback/metricSamples.ts';
import { formatOutcome, readAmount, readFigure } from '../../../playback/scoreboard.ts';
import { applyTerms } from '../../../simulation/scenarios/terms.ts';
import { capitalize } from '../../../utils/text.ts';
import type { Outcome } from '../../../worlds/shared/picture/outcome.ts';
import { useSession } from '../../panels/useSession.ts';
import styles from './WhatHelps.module.css';

type OfferTableProps = {
  readonly table: HelpTable;
  /** The meters count from here. */
  readonly opening: MetricSample;
};

/** The figures of each offer, and last those of the run without one. */
export function OfferTable({ table, opening }: OfferTableProps) {
  const world = useSession((state) => state.world);
  const { kind, columns, offers, untouched } = table;
  const { period, baseline } = describeTable(table);
  const hasLeftovers = offers.some(({ differences }) =>
    differences.some(({ outcome, leftover }) => leftover > 0 && columns.includes(outcome)),
  );
  const forecastCaption = `${capitalize(period)}${hasLeftovers ? ', including work already under way' : ''}`;

  function formatCell(outcome: Outcome, trial: Trial): string {
    if (kind === 'hindsight') return formatOutcome(outcome, readFigure(outcome, { from: opening, to: trial.to }));
    const amount = readAmount(outcome, trial);
    if (outcome.limit !== undefined) return formatOutcome(outcome, amount);
    return `${amount < 0 ? '−' : '+'}${formatOutcome(outcome, Math.abs(amount))}`;
  }

  // The name has a row of its own, because the panel is too narrow for one more column.
  const renderTrial = (name: string, trial: Trial, differences: readonly Difference[] = []) => (
    <tbody key={name}>
      <tr>
        <th scope="rowgroup" colSpan={columns.length}>
          {name}
        </th>
      </tr>
      <tr>
        {columns.map((column) => (
          <td
            key={column.label}
            data-gain={Math.sign(differences.find(({ outcome }) => outcome === column)?.gain ?? 0)}
          >
            {formatCell(column, trial)}
          </td>
        ))}
      </tr>
    </tbody>
  );
  return (
    <table className={styles.table}>
      <caption>{kind === 'hindsight' ? 'What the meters would show now' : forecastCaption}</caption>
      <thead>
        <tr>
          {columns.map(({ label }) => (
            <th key={label} scope="col">
              {label}
            </th>
          ))}
        </tr>
      </thead>
      {offers.map((offer) => renderTrial(applyTerms(world, describeMoves(offer.moves)), offer, offer.differences))}
      {renderTrial(baseline, untouched)}
    </table>
  );
}
