import type { ReactNode } from 'react';
import { getVerdictCode, type RunVerdict, type Verdicts } from '../../../curriculum/verdict.ts';
import { getSettingsTable } from '../../../curriculum/verdictSettings.ts';
import { InlineCode } from '../../../features/lessons/parts/InlineCode.tsx';
import { InlineMarkup, LessonMarkup } from '../../../features/lessons/parts/LessonMarkup.tsx';
import type { VerdictMoment } from '../../../features/panels/playToVerdict.ts';
import { useSession, useSessionStore } from '../../../features/panels/useSession.ts';
import { describeCheckers } from '../../../simulation/invariants/checker.ts';
import { getSideScenario } from '../../../simulation/scenarios/compare.ts';
import { isStep } from '../../../simulation/scenarios/stageActions.ts';
import type { Scenario, World } from '../../../simulation/scenarios/types.ts';
import { getShownView } from '../../../state/offeredViews.ts';
import { usePositionStore } from '../../../state/positionStore.ts';
import { KeepPlayingLink } from './KeepPlayingLink.tsx';
import { PanelLink } from './PanelLink.tsx';
import { PanelRecipe } from './PanelRecipe.tsx';
import { RealOutage } from './RealOutage.tsx';
import styles from './text.module.css';
import { VerdictTime } from './VerdictTime.tsx';
import { Badge, QuestionLinks, VerdictTitle } from './verdictParts.tsx';

type WrittenVerdictProps = {
  readonly verdict: RunVerdict;
  readonly verdicts: Verdicts;
  readonly scenario: Scenario;
  /** Undefined in a game, whose numbers are those of its last frame. */
  readonly moment: VerdictMoment | undefined;
  /** Beside the title. */
  readonly badge?: ReactNode;
  /** Between the title and the text. */
  readonly betResult?: ReactNode;
  /** A lesson's text, which replaces the verdict's. */
  readonly after?: ReactNode;
  /** Below the text. */
  readonly children?: ReactNode;
  readonly links: ReactNode;
  /** The learner chooses the fix in the next step. */
  readonly hidesFix?: boolean | undefined;
  /** Set if the primary button leads somewhere else. */
  readonly onTryFix?: (() => void) | undefined;
};

/** What a library run means: the result, the concept's name, the real settings, and the fix with its price. */
export function WrittenVerdict(props: WrittenVerdictProps) {
  const { verdict, verdicts, scenario, moment, badge, betResult, after, children, links, hidesFix, onTryFix } = props;
  const { world, frame, opened } = useSessionStore().getState();
  const { tone, result, concept, say, settings, code, fix, evidence } = verdict;
  const fixCode = getVerdictCode(verdict);
  // In a lesson, the code comes with the fix's own verdict, so that it gives no answer away.
  const isInLesson = usePositionStore(({ shown }) => Boolean(shown?.lesson));
  const showsRecipe = !hidesFix && !(isInLesson && fix);
  // The evidence has a sentence of its own.
  const showsEvidence = useSession((state) => getShownView(state) === 'result') && evidence !== undefined;
  const values = { run: scenario, metrics: moment?.metrics ?? frame.metrics, secondMetrics: moment?.secondMetrics };
  const isFix = Object.values(verdicts).some((other) => other.fix?.preset === scenario.preset);
  // A fault that the user caused does some harm, even if the system recovers.
  const faults = scenario.script.filter((entry) => !isStep(world, entry.do));
  const isHarmless = tone === 'good' && faults.length <= opened.script.length;
  const violated = isFix ? getExpectedViolations(world, scenario) : [];
  return (
    <>
      {!showsEvidence && (
        <p className={styles.outcome}>
          <Badge tone={tone} isViolation={violated.length > 0}>
            <InlineMarkup {...values}>{result}</InlineMarkup>
          </Badge>
        </p>
      )}
      <VerdictTitle badge={badge}>{concept}</VerdictTitle>
      {betResult}
      {moment && <VerdictTime verdict={verdict} moment={moment} />}
      <div className={styles.prose}>{after ?? <LessonMarkup {...values}>{say}</LessonMarkup>}</div>
      {children}
      {(settings || code) && (
        <div className={styles.real}>
          {settings && <Settings settings={settings} scenario={scenario} />}
          {code && (
            <p>
              <span className={styles.vendor}>{`In ${code.vendor}`}</span>{' '}
              <InlineMarkup {...values}>{code.say}</InlineMarkup>
            </p>
          )}
        </div>
      )}
      {violated.length > 0 && <p className={styles.violated}>{`Violated: ${formatTitles(violated)}`}</p>}
      <RealOutage preset={scenario.preset} />
      <div className={styles.links}>
        <QuestionLinks isHarmless={isHarmless} subject={verdict.subject} />
        <KeepPlayingLink />
        {links}
      </div>
      {fix && !after && !hidesFix && (
        <p className={styles.fix}>
          <strong>
            The fix: <InlineMarkup {...values}>{fix.say}</InlineMarkup>
          </strong>{' '}
          <span className={styles.muted}>
            The&nbsp;price: <InlineMarkup {...values}>{fix.price}</InlineMarkup>
          </span>{' '}
          {onTryFix && <PanelLink onPress={onTryFix}>Try the fix</PanelLink>}
        </p>
      )}
      {fixCode && showsRecipe && <PanelRecipe source={fixCode} />}
    </>
  );
}

const MAX_TITLES = 2;

/** *Guarantees* has the whole list. */
function formatTitles(titles: readonly string[]): string {
  const rest = titles.length - MAX_TITLES;
  return [...titles.slice(0, MAX_TITLES), ...(rest > 0 ? [`and ${rest} more`] : [])].join('; ');
}

/** The titles of the invariants that a preset violates by its end. The library's tests check `expects` against the run. */
function getExpectedViolations(world: World, { expects = [], parameters, compare }: Scenario): readonly string[] {
  // A comparison shows the problem on its first side.
  const ids = expects.flatMap((one) =>
    'promise' in one && one.is === 'broken' && (compare === undefined || one.side === 'second') ? one.promise : [],
  );
  return describeCheckers(world, parameters).flatMap(({ id, title }) => (ids.includes(id) ? title : []));
}

/** In characters. Longer rows don't fit a phone, so they become sentences. */
const MAX_TABLE_ROW_LENGTH = 40;

function Settings({
  settings,
  scenario,
}: {
  readonly settings: NonNullable<RunVerdict['settings']>;
  readonly scenario: Scenario;
}) {
  const sides = scenario.compare
    ? [getSideScenario(scenario, 'first'), getSideScenario(scenario, 'second')]
    : [scenario];
  const { vendor, rows } = getSettingsTable(settings, sides);
  const getValues = ({ values }: (typeof rows)[number]) => [...new Set(values)].join(' / ');
  if (rows.some((row) => (row.key + getValues(row) + row.default).length > MAX_TABLE_ROW_LENGTH))
    return rows.map((row) => (
      <p key={row.key}>
        <span className={styles.vendor}>{`In ${vendor}`}</span> <InlineCode>{`${row.key ?? ''}:`}</InlineCode>
        {` ${getValues(row)} in this simulation (default: ${row.default})`}
      </p>
    ));
  return (
    <table>
      <thead>
        <tr>
          <th scope="col">{`In ${vendor}`}</th>
          <th scope="col">In this simulation</th>
          <th scope="col">Default</th>
        </tr>
      </thead>
      <tbody>
        {rows.map((row) => (
          <tr key={row.key}>
            <th scope="row">
              <InlineCode>{row.key}</InlineCode>
            </th>
            <td>{getValues(row)}</td>
            <td>{row.default}</td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}
