import { useRef, useState } from 'react';
import { uncapitalize } from '#common/utils/text.ts';
import { applyTerms, MAX_NAME_LENGTHS } from '#engine/simulation/scenarios/terms.ts';
import type { World } from '#engine/simulation/scenarios/types.ts';
import { getChangeSubject } from '#runs/forks/counterfactual/changeSubject.ts';
import { isFelt } from '#runs/playback/scoreboard.ts';
import { formatOutcome } from '#worlds/common/picture/outcome.ts';
import { useWhyQuery } from '../../../state/sidePanel/sidePanel.ts';
import { cx, useIsPhone } from '../../../ui/index.ts';
import type { Line, Meter } from '../../session/score/scoreReading.ts';
import { useSession, useSessionStore } from '../../session/useSession.ts';
import { askAboutScore } from './askAboutScore.ts';
import styles from './Scoreboard.module.css';
import { RateKey, Sparkline } from './Sparkline.tsx';
import { chooseThirdMeter, type ThirdMeter } from './thirdMeter.ts';
import { useFirstFit } from './useFirstFit.ts';
import type { Score } from './useScore.ts';

/** How many meters to show, if they fit. Three are enough for the win, its cost and the harm, and two are for enlarged text. */
const COUNTS = { laptop: [6, 5, 4, 3], phone: [3, 2] };

const getId = ({ outcome }: Meter): string => outcome.id;
const getFigure = (line: Line): number => line.at(-1)![1];

/** What a meter shows of its run, or of the counterfactual. */
const formatFigure = (meter: Meter, run: 'line' | 'counterfactualLine'): string =>
  meter.gauge
    ? `${Math.round(100 * getFigure(meter.gauge[run]))}%`
    : formatOutcome(meter.outcome, getFigure(meter[run]));

/** A playground's meters. Each is a button that asks *Why?* about its outcome. */
export function Meters({ score }: { readonly score: Score }) {
  const isPhone = useIsPhone();
  const row = useRef<HTMLDivElement>(null);
  const world = useSession((state) => state.world);
  const { fullLabel, shortLabel } = getCounterfactualLabels(score, world);
  const ranked = score.meters.toSorted((a, b) => getPriority(b, score) - getPriority(a, score));
  const content = ranked.map((meter) => describeMeter(meter, world, fullLabel)).join();
  const counts = COUNTS[isPhone ? 'phone' : 'laptop'];
  const variants = [{ count: counts[0]!, label: fullLabel }, ...counts.map((count) => ({ count, label: shortLabel }))];
  const { count, label } = useFirstFit(row, variants, content);
  const onPhone = withGain(usePhoneMeters(score, ranked).slice(0, count), score);
  const onLaptop = score.meters.filter((meter) => ranked.indexOf(meter) < count);
  return (
    <div ref={row} className={styles.meters}>
      {(isPhone ? onPhone : onLaptop).map((meter) => (
        <MeterButton
          key={meter.outcome.label}
          meter={meter}
          label={applyTerms(world, meter.outcome.label, MAX_NAME_LENGTHS.value)}
          description={describeMeter(meter, world, fullLabel)}
          counterfactualLabel={label}
          hasCounterfactual={meter.gain < 0 || meter.outcome === score.win?.gain?.outcome}
          hasLine={!isPhone}
        />
      ))}
    </div>
  );
}

/** What follows the other run's figure: “without load shedding”, or “without the fix” if that doesn't fit. */
function getCounterfactualLabels({ counterfactual }: Score, world: World) {
  const change = counterfactual?.change;
  // After a fix went off, the other run is the one that has it.
  const isRollback = change?.gestures.some(({ option }) => option && !option.improves);
  if (change === undefined || isRollback) return { fullLabel: 'otherwise', shortLabel: 'otherwise' };
  const isRepair = change.gestures.every(({ kind }) => kind === 'repair');
  return {
    fullLabel: `without ${applyTerms(world, uncapitalize(getChangeSubject(change, world).text))}`,
    shortLabel: isRepair ? 'without repair' : 'without the fix',
  };
}

/** What the latest change has prevented takes the place of the last meter that shows no problem. */
function withGain(shown: readonly Meter[], score: Score): readonly Meter[] {
  const gained = score.meters.find(({ outcome }) => outcome === score.win?.gain?.outcome);
  if (gained === undefined || shown.includes(gained)) return shown;
  const spare = shown.findLastIndex((meter) => !showsProblem(meter, score));
  return spare === -1 ? shown : shown.with(spare, gained);
}

const showsProblem = ({ outcome, isTrouble }: Meter, { asked, win }: Score): boolean =>
  isTrouble || [asked, win?.cost?.outcome].includes(outcome);

/** The setup's first two meters, and a third for its problems. */
function usePhoneMeters(score: Score, ranked: readonly Meter[]): readonly Meter[] {
  const { meters, asked } = score;
  const fixed = meters.filter(({ outcome }) => !outcome.isRare).slice(0, 2);
  const others = ranked.filter((meter) => !fixed.includes(meter));
  const problems = others.filter((meter) => showsProblem(meter, score));
  const opened = useSession((state) => state.opened);
  const [before, setBefore] = useState<{ readonly opened: unknown; readonly third: ThirdMeter }>();
  const kept = before?.opened === opened ? before.third : undefined;
  const third = chooseThirdMeter(kept, { ids: others.map(getId), problems: problems.map(getId), named: asked?.id });
  if (JSON.stringify(third) !== JSON.stringify(kept)) setBefore({ opened, third });
  return [...fixed, ...others.filter((meter) => getId(meter) === third.id)];
}

/** What the status names comes first. A total at zero gives way first, and then an internal figure. */
function getPriority({ outcome, line, gain, isTrouble }: Meter, { win, asked }: Score): number {
  if ([win?.gain?.outcome, win?.cost?.outcome, asked].includes(outcome)) return 6;
  if (isTrouble) return 5;
  if (outcome.kind === 'done') return 4;
  if (gain !== 0) return 3;
  if (outcome.limit === undefined && !outcome.gauge && getFigure(line) === 0) return 0;
  return isFelt(outcome) ? 2 : 1;
}

/** "Lost 8, 17 without load shedding". */
function describeMeter(meter: Meter, world: World, counterfactualLabel: string): string {
  const own = `${applyTerms(world, meter.outcome.label)} ${formatFigure(meter, 'line')}`;
  return meter.gain === 0 ? own : `${own}, ${formatFigure(meter, 'counterfactualLine')} ${counterfactualLabel}`;
}

type MeterButtonProps = {
  readonly meter: Meter;
  readonly label: string;
  /** For screen readers. */
  readonly description: string;
  readonly counterfactualLabel: string;
  /** The counterfactual's figure is written for the win's gain, and for every loss. Other gains show in the line alone. */
  readonly hasCounterfactual: boolean;
  readonly hasLine: boolean;
};

function MeterButton({ meter, label, description, counterfactualLabel, hasCounterfactual, hasLine }: MeterButtonProps) {
  const session = useSessionStore();
  const status = useWhyQuery()?.status;
  const { outcome, line, gauge, gain, isTrouble } = meter;
  const figure = getFigure(gauge?.line ?? line);
  const isQuiet = !isFelt(outcome) || (figure === 0 && gain === 0 && outcome.limit === undefined && !gauge);
  return (
    <button
      type="button"
      className={cx(styles.meter, isQuiet && styles.quiet, isTrouble && styles.trouble)}
      title="Ask why"
      aria-label={`${description}${isTrouble ? ', warning' : ''}`}
      aria-current={status?.kind === 'score' && status.asked === outcome && !status.state}
      data-meter={outcome.id}
      data-gain={Math.sign(gain)}
      // It takes no focus from a click, so that Space still plays.
      onMouseDown={(event) => event.preventDefault()}
      onClick={() => askAboutScore(session, outcome)}
    >
      <span>
        {label}
        {hasLine && outcome.rates && <RateKey rates={outcome.rates} />}
      </span>{' '}
      <b>{formatFigure(meter, 'line')}</b>{' '}
      {hasCounterfactual && (
        <small>
          {formatFigure(meter, 'counterfactualLine')} <span>{counterfactualLabel}</span>
        </small>
      )}
      {hasLine && <Sparkline {...meter} />}
    </button>
  );
}
