import { useContext } from 'react';
import { formatCounted } from '#common/format/format.ts';
import { capitalize, joinLabel } from '#common/utils/text.ts';
import type { InvariantStatus } from '#runs/playback/types.ts';
import { Button, formatDuration, formatTime, Panel, StatusIndicator } from '../../../ui/index.ts';
import { queryWeakSpots } from '../../session/analysis/runAnalysisQueries.ts';
import { CanRevealAnswersContext } from '../../session/answerReveal.ts';
import { askWhy } from '../../session/askWhy.ts';
import shared from '../../session/parts/shared.module.css';
import { usePauseAndSeek } from '../../session/parts/usePauseAndSeek.ts';
import { useFrame, useSession, useSessionStore } from '../../session/useSession.ts';
import styles from './Invariants.module.css';

/**
 * The "Guarantees" panel: the status of each invariant. Those violated in this run come first, with a button that seeks
 * to the violation. Secondary ones that hold are folded.
 */
export function Invariants() {
  const { invariants } = useFrame();
  const frontier = useSession((state) => state.frontier.invariants);
  const session = useSessionStore();
  // A run with a learner's rule replays recorded decisions, and a variant of it would need new ones.
  const isRecorded = useSession(({ scenario }) => scenario.rule !== undefined);
  const canRevealAnswers = useContext(CanRevealAnswersContext);
  const all = invariants.map((now, k) => ({ now, finalVerdict: frontier[k]!.verdict }));
  const broken = all.filter(({ finalVerdict }) => finalVerdict.kind === 'broken');
  const others = all.filter(({ finalVerdict }) => finalVerdict.kind !== 'broken');
  const folded = others.filter(({ now }) => now.isSecondary);
  return (
    <Panel question="Which guarantees hold?">
      <p className={shared.soft}>Press a guarantee to see what it means.</p>
      <InvariantList rows={[...broken, ...others.filter(({ now }) => !now.isSecondary)]} />
      {folded.length > 0 && (
        <details className={shared.section}>
          <summary className={shared.head}>{formatCounted(folded.length, 'more guarantee')}</summary>
          <InvariantList rows={folded} />
        </details>
      )}
      {broken.length === 0 && canRevealAnswers() && (
        <div className={styles.questions}>
          <Button size="small" onClick={() => askWhy(session, { kind: 'run' })}>
            Why?
          </Button>
          {!isRecorded && (
            <Button size="small" onClick={() => queryWeakSpots(session, 'crash')}>
              Fault sweep
            </Button>
          )}
        </div>
      )}
    </Panel>
  );
}

type InvariantRow = { readonly now: InvariantStatus; readonly finalVerdict: InvariantStatus['verdict'] };

function InvariantList({ rows }: { readonly rows: readonly InvariantRow[] }) {
  return (
    <ul className={styles.list}>
      {rows.map(({ now, finalVerdict }) => (
        <li key={now.id}>
          <InvariantItem {...now} finalVerdict={finalVerdict} />
        </li>
      ))}
    </ul>
  );
}

type InvariantItemProps = InvariantStatus & { readonly finalVerdict: InvariantStatus['verdict'] };

function InvariantItem({ id, title, sentence, verdict, finalVerdict }: InvariantItemProps) {
  const jump = usePauseAndSeek();
  const session = useSessionStore();
  if (verdict.kind !== 'kept')
    return (
      <>
        <StatusIndicator state={verdict.kind} label={title} detail={describeVerdict(verdict)} />
        {verdict.kind === 'broken' && (
          <div className={styles.questions}>
            <Button
              size="small"
              aria-label={`Why is it violated? ${title}`}
              onClick={() => askWhy(session, { kind: 'promise', id })}
            >
              Why?
            </Button>
          </div>
        )}
      </>
    );
  return (
    <>
      <details>
        <summary>
          <StatusIndicator state="kept" label={title} />
        </summary>
        <p className={shared.soft}>{sentence}</p>
      </details>
      {finalVerdict.kind === 'broken' && (
        <Button
          size="small"
          aria-label={`See how it is violated: ${title}`}
          onClick={() => jump(finalVerdict.atMicros)}
        >
          {`Violated at ${formatTime(finalVerdict.atMicros)}: see how`}
        </Button>
      )}
    </>
  );
}

/** A violation is described as it happened, so its time comes first: it may no longer be true. */
function describeVerdict(verdict: Exclude<InvariantStatus['verdict'], { kind: 'kept' }>): string {
  const sentence = toSentence(verdict.because);
  return verdict.kind === 'broken' ? joinLabel(`At ${formatDuration(verdict.atMicros)}`, sentence) : sentence;
}

function toSentence(text: string): string {
  const capitalised = capitalize(text);
  return capitalised.endsWith('.') ? capitalised : `${capitalised}.`;
}
