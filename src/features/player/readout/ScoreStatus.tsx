import { Fragment, useRef, useState } from 'react';
import { CheckIcon, InfoIcon, VisuallyHidden, WarningIcon } from '../../../ui/index.ts';
import { useSessionStore } from '../../panels/useSession.ts';
import { useWhyQuery } from '../../panels/whyStore.ts';
import { askAboutScore } from './askAboutScore.ts';
import { EffectSentence } from './EffectSentence.tsx';
import styles from './Scoreboard.module.css';
import { describeWin, listWordings, type Sentence } from './scoreWordings.ts';
import { HarmAnnouncement, WhyButton } from './statusParts.tsx';
import { useFirstFit } from './useFirstFit.ts';
import type { Score } from './useScore.ts';

/** A playground's status: as much about its harms and the latest fix as two lines hold. */
export function ScoreStatus({ score }: { readonly score: Score }) {
  const { facts, tone, win, asked, condition, isStateFirst, troubles } = score;
  const session = useSessionStore();
  const isAnswerOpen = useWhyQuery() !== undefined;
  const hasHarm = asked !== undefined || condition !== undefined;
  const paragraph = useRef<HTMLParagraphElement>(null);
  const wordings = listWordings(score);
  const [[lead, ...first], second] = useFirstFit(paragraph, wordings, JSON.stringify([wordings[0], tone, hasHarm]));
  const winAnnouncement = useWinAnnouncement(score);

  const isWarning = tone === 'alarm' && !win?.isFirst;
  const QuietIcon = tone === 'calm' ? CheckIcon : InfoIcon;
  const harm = isStateFirst ? condition?.alarm : asked;
  const render = ({ text, isAboutChange }: Sentence) =>
    win && isAboutChange ? (
      <span data-twin>
        <EffectSentence text={text} effect={win.text} />
      </span>
    ) : (
      text
    );
  const renderFurther = (sentence: Sentence) => <Fragment key={sentence.text}> {render(sentence)}</Fragment>;
  return (
    <div className={styles.status} data-tone={isWarning ? 'failed' : tone}>
      {isWarning ? <WarningIcon /> : <QuietIcon />}
      <p ref={paragraph}>
        <b data-status={tone}>{render(lead!)}</b>
        {first.map(renderFurther)}
        <span className={styles.second}>{second.map(renderFurther)}</span>
      </p>
      <WhyButton hasHarm={hasHarm} isPrimary={isWarning && !isAnswerOpen} onAsk={() => askAboutScore(session)} />
      <VisuallyHidden>
        <HarmAnnouncement
          harm={tone === 'alarm' ? harm : undefined}
          hasRecovered={troubles.length === 0 && condition === undefined}
          sentence={facts[0]!}
        />
        <span aria-live="polite">{winAnnouncement}</span>
      </VisuallyHidden>
    </div>
  );
}

/** The sentence with which a change first helped. It stays the same until another change helps. */
function useWinAnnouncement({ win, twin }: Score): string {
  const [announced, setAnnounced] = useState({ key: '', text: '' });
  const key = `${twin?.change.atMicros} ${win?.name}`;
  if (win?.gain && key !== announced.key) setAnnounced({ key, text: [describeWin(win), ...win.details].join(' ') });
  if (win === undefined && announced.text !== '') setAnnounced({ ...announced, text: '' });
  return announced.text;
}
