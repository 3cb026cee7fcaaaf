import { applyTerms } from '#engine/simulation/scenarios/terms.ts';
import { openSheet } from '../../../state/sidePanel/sidePanel.ts';
import { CheckIcon, ChevronRightIcon, cx, VisuallyHidden } from '../../../ui/index.ts';
import { useSession } from '../../session/useSession.ts';
import styles from './Dares.module.css';
import { useDares, useNeed } from './useDares.ts';
import { useNextStep } from './useNextStep.ts';
import { type PhoneLinesProps, usePhoneLines } from './usePhoneLines.ts';
import { WhatHappened } from './WhatHappened.tsx';

const openCard = () => openSheet('dares');

/** The strip above a phone's picture: the step to work on, or what follows a solved dare. It opens the dare's card. */
export function DareLine(props: PhoneLinesProps) {
  const { current } = useDares();
  const { name, stages, metCount } = current;
  const { step, hasCard, areDaresDone, isDareWaiting } = usePhoneLines(props);
  const stage = areDaresDone ? undefined : current.stage;
  const nextStep = useNextStep();
  const world = useSession((state) => state.world);
  if (isDareWaiting) return <WhatHappened />;
  const index = step === 'met' ? metCount - 1 : metCount;
  const title = stages.length > 1 ? `${name}, step ${index + 1} of ${stages.length}` : name;
  const isMet = step === 'met' || stage === undefined;
  return (
    <div className={cx(styles.strip, isMet && styles.met)}>
      <button type="button" className={styles.line} data-dare-line="" onClick={openCard}>
        {isMet && <CheckIcon size={14} />}
        <span>
          {areDaresDone ? (
            <b>All dares solved.</b>
          ) : (
            <>
              <b>{stage ? `${title}:` : `${name} solved.`}</b>{' '}
              {stage ? applyTerms(world, stages[index]?.say ?? '') : <u>See why</u>}
            </>
          )}
        </span>
        {stage && <ChevronRightIcon size={14} />}
      </button>
      {!stage && !hasCard && (
        <button type="button" className={cx(styles.line, styles.onward)} onClick={nextStep.open}>
          {nextStep.label}
          <ChevronRightIcon size={14} />
        </button>
      )}
    </div>
  );
}

/** Below the strip, in the caption's place: how to begin, what the step still needs, or that it's done. */
export function DareStatus(props: PhoneLinesProps) {
  const { stage, metCount, notice } = useDares().current;
  const { below } = usePhoneLines(props);
  const need = useNeed();
  const news = below === 'news' && (
    <span>
      <b>Step {metCount} is done.</b> Next: {stage?.say}.
    </span>
  );
  return (
    <>
      <VisuallyHidden>
        <span aria-live="polite">{news}</span>
      </VisuallyHidden>
      {below !== 'caption' && (
        <p className={cx(styles.status, news && styles.met)} data-dare-status={below}>
          {news && <span aria-hidden="true">{news}</span>}
          {below === 'prompt' && 'Use the controls below, or tap the dare for a hint.'}
          {below === 'need' && <span>{need}</span>}
          {below === 'need' && notice && (
            <button type="button" className={styles.seeWhy} onClick={openCard}>
              See why
            </button>
          )}
        </p>
      )}
    </>
  );
}
