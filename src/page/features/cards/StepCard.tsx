import { useLayoutEffect, useMemo } from 'react';
import { capitalize, withOrdinalSuffix } from '#common/utils/text.ts';
import { formatFact } from '#engine/narration/formatFact.ts';
import { isKind, type KernelEntry } from '#engine/simulation/kernel/trace.ts';
import { withDisplayNames, withDisplayNamesCapitalised } from '#engine/simulation/scenarios/names.ts';
import { applyTerms } from '#engine/simulation/scenarios/terms.ts';
import { formatMessageKind, type Step } from '#runs/playback/steps.ts';
import { useFollowing } from '../../state/liveSession.ts';
import { Button, Checkbox, cx, formatTime, useIsPhone } from '../../ui/index.ts';
import { openCard } from '../session/cards/openCard.ts';
import { findStepInView, showStep, stepToDeferredMessage } from '../session/steps/stepActions.ts';
import { useStepOnCard, useStepStore } from '../session/steps/stepStore.ts';
import { useFrame, useSession, useSessionStore } from '../session/useSession.ts';
import { CardHead } from './CardHead.tsx';
import shared from './Cards.module.css';
import { MessageFields } from './MessageFields.tsx';
import styles from './StepCard.module.css';
import { useCloseAtVerdict } from './useCloseAtVerdict.ts';
import { usePictureHighlight } from './usePictureHighlight.ts';

/** A batch has a sentence for each of its jobs. */
const MAX_SENTENCES = 3;

/** The event at the playhead: what was decided, what came in, what changed, and what went out. */
export function StepCard() {
  const session = useSessionStore();
  const frame = useFrame();
  const world = useSession((state) => state.world);
  const isPhone = useIsPhone();
  // A phone has its notices right above the picture.
  const remark = useSession((state) => state.stoppedBecause ?? (isPhone ? undefined : state.notice));
  const isSeeking = useSession((state) => state.pendingSeekMicros !== undefined);
  const isAtEnd = useSession((state) => state.viewMicros >= state.untilMicros);
  const includesRoutine = useStepStore((state) => state.includesRoutine ?? false);
  const { isFollowing } = useFollowing();
  // biome-ignore lint/correctness/useExhaustiveDependencies: these two change when the playhead moves.
  const step = useMemo(() => findStepInView(session), [session, frame, isSeeking]);
  const name = step?.address && withDisplayNamesCapitalised(world, step.address);
  usePictureHighlight(name ?? '');
  useLayoutEffect(() => step && showStep(session, step), [session, step]);
  useStepOnCard(step !== undefined);
  useCloseAtVerdict();
  return (
    <>
      <CardHead title={name ?? 'Step'} note={formatTime(frame.atMicros)} />
      {remark && <p>{remark}</p>}
      {step && <StepDetails step={step} />}
      {!step && !remark && (
        <p className={shared.soft}>
          {isAtEnd ? 'The run ends here. Step back to see what led to this.' : 'Press Step to see what happens next.'}
        </p>
      )}
      {!isFollowing && (
        <div className={styles.foot}>
          <Checkbox
            label="Stop at every message and timer"
            checked={includesRoutine}
            onChange={(isOn) => useStepStore.setState({ includesRoutine: isOn })}
          />
        </div>
      )}
    </>
  );
}

function StepDetails({ step }: { readonly step: Step }) {
  const session = useSessionStore();
  const { world } = session.getState();
  const { entries, sentences, facts, deferredMessage } = step;
  const received = entries.find((entry) => isKind(entry, 'messageDelivered'));
  const sent = entries.filter((entry) => isKind(entry, 'messageSent'));
  return (
    <>
      <p className={styles.decision}>{sentences.slice(0, MAX_SENTENCES).join(' ')}</p>
      {sentences.length > MAX_SENTENCES && (
        <details>
          <summary>{`And ${sentences.length - MAX_SENTENCES} more`}</summary>
          {sentences.slice(MAX_SENTENCES).join(' ')}
        </details>
      )}
      {received && (
        <>
          <div className={styles.messages}>
            <b>In</b>
            {`${formatMessageKind(received.data.message.kind)} from ${withDisplayNames(world, received.data.from)}`}
          </div>
          <div className={styles.detail}>
            <MessageFields message={received.data.message} />
          </div>
        </>
      )}
      <dl className={cx(shared.facts, styles.changes)}>
        {facts.map(({ label, before, after }) => (
          <div key={label} className={shared.changed}>
            <dt>{applyTerms(world, label)}</dt>
            <dd>
              {`${formatFact(world, before ?? 'none')} → `}
              <b>{formatFact(world, after ?? 'none')}</b>
            </dd>
          </div>
        ))}
      </dl>
      {[...new Set(sent.map(({ data }) => data.message.kind))].map((kind) => (
        <SentMessages key={kind} kind={kind} sent={sent.filter(({ data }) => data.message.kind === kind)} />
      ))}
      {deferredMessage && (
        <div className={styles.messages}>
          <b>Out</b>
          <Button size="small" onClick={() => stepToDeferredMessage(session, step)}>
            {capitalize(deferredMessage)}
          </Button>
          after a disk write
        </div>
      )}
    </>
  );
}

type SentMessagesProps = { readonly kind: string; readonly sent: readonly KernelEntry<'messageSent'>[] };

/** A button for each message of one kind. Several to the same recipient are numbered. */
function SentMessages({ kind, sent }: SentMessagesProps) {
  const session = useSessionStore();
  const { world } = session.getState();
  return (
    <div className={styles.messages}>
      <b>Out</b>
      {`${formatMessageKind(kind)} to`}
      {sent.map((entry) => {
        const { id, data } = entry;
        const alike = sent.filter((other) => other.data.to === data.to);
        const number = alike.length > 1 ? ` (${withOrdinalSuffix(alike.indexOf(entry) + 1)})` : '';
        const title = `Open ${capitalize(kind)} to ${withDisplayNames(world, data.to)}${number}`;
        return (
          <Button key={id} size="small" title={title} onClick={() => openCard(session, { kind: 'message', id })}>
            {formatFact(world, data.to) + number}
          </Button>
        );
      })}
    </div>
  );
}
