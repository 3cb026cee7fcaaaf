import { useStore } from 'zustand';
import { keepUnitsAttached } from '#common/format/units.ts';
import { listEarlierLevels } from '#worlds/common/programs/program.ts';
import { CheckIcon, CrossIcon, VisuallyHidden } from '../../ui/index.ts';
import styles from './CodePanel.module.css';
import { type ProgramStore, showsExample } from './programStore.ts';
import { usePlayhead } from './usePlayhead.ts';
import { getCheckStatus, getVerdict } from './verdict.ts';

const MARKS = { passed: <CheckIcon size={14} />, failed: <CrossIcon size={14} />, open: <i /> };
const SPOKEN_STATUSES = {
  passed: 'This check passed.',
  failed: 'This check failed.',
  open: 'This check has no result yet.',
};

type Props = {
  readonly store: ProgramStore;
  /** Shows only the check that fails, or else the newest. */
  readonly isCompact?: boolean;
};

/** The level's checks, each with its status at the playhead. */
export function Checks({ store, isCompact }: Props) {
  const state = useStore(store);
  const { level, run } = state;
  const verdict = getVerdict(store.program, state);
  const harmTimes = run?.harms.map((harm) => harm?.atMicros ?? 0) ?? [];
  const reachedMicros = usePlayhead(({ viewMicros }) => Math.max(0, ...harmTimes.filter((at) => at <= viewMicros)));
  const earlierChecks = listEarlierLevels(store.program, level).flatMap(({ checks }) => checks);
  const rows = level.checks.map((check, index) => ({
    title: check.title,
    status: showsExample(state) ? 'open' : getCheckStatus(verdict, run?.harms[index], reachedMicros ?? 0),
    isNew: !earlierChecks.includes(check),
  }));
  const mainRow = rows.find(({ status }) => status === 'failed') ?? rows.findLast(({ isNew }) => isNew) ?? rows.at(-1)!;
  return (
    <ul className={styles.checks} aria-label="Checks">
      {(isCompact ? [mainRow] : rows).map(({ title, status }) => (
        <li key={title} data-status={status}>
          {MARKS[status]}
          {keepUnitsAttached(title)}
          <VisuallyHidden>. {SPOKEN_STATUSES[status]}</VisuallyHidden>
        </li>
      ))}
    </ul>
  );
}

/** More checks would push the level's verdict behind a phone's buttons. */
export const MAX_CHECKS_AT_PICTURE = 3;

/** The checks right below a phone's picture. A longer list stays with the task, and only its main check is here. */
export function ChecksAtPicture({ store }: Pick<Props, 'store'>) {
  const isLong = useStore(store, ({ level }) => level.checks.length > MAX_CHECKS_AT_PICTURE);
  return (
    <div className={styles.checksAtPicture} aria-hidden={isLong}>
      <Checks store={store} isCompact={isLong} />
    </div>
  );
}
