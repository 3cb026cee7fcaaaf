import type { ReactNode } from 'react';
import { getVerdictCode, type RunVerdict, type VerdictFix, type Verdicts } from '#engine/curriculum/verdict.ts';
import { getSettingsTable } from '#engine/curriculum/verdictSettings.ts';
import { DOTNET } from '#engine/recipes/techStack.ts';
import { describeCheckers } from '#engine/simulation/invariants/checker.ts';
import { getSideScenario } from '#engine/simulation/scenarios/compare.ts';
import { isStep } from '#engine/simulation/scenarios/stageActions.ts';
import type { Scenario, World } from '#engine/simulation/scenarios/types.ts';
import { getShownView } from '../../../state/offeredViews.ts';
import { usePositionStore } from '../../../state/positionStore.ts';
import { Label } from '../../../ui/Label.tsx';
import { InlineCode } from '../../lessons/parts/InlineCode.tsx';
import { InlineMarkup, LessonMarkup } from '../../lessons/parts/LessonMarkup.tsx';
import { Fold } from '../../recipes/Fold.tsx';
import { RecipePreview } from '../../recipes/LazyRecipe.tsx';
import { useTechStack } from '../../recipes/techStackStore.ts';
import { useIsProjected } from '../../session/layout/useIsProjected.ts';
import type { VerdictMoment } from '../../session/playToVerdict.ts';
import { useSession, useSessionStore } from '../../session/useSession.ts';
import { BetResult, type BetResultProps } from './BetResult.tsx';
import { KeepPlayingLink } from './KeepPlayingLink.tsx';
import { PanelLink } from './PanelLink.tsx';
import { PanelRecipe } from './PanelRecipe.tsx';
import { RealOutage } from './RealOutage.tsx';
import { RealService } from './RealService.tsx';
import shortStyles from './ShortVerdict.module.css';
import { ShortVerdict } from './ShortVerdict.tsx';
import styles from './text.module.css';
import { useIsVerdictShort } from './useIsVerdictShort.ts';
import { VerdictTime } from './VerdictTime.tsx';
import { Badge, VerdictTitle, WhyLink } from './verdictParts.tsx';

type WrittenVerdictProps = {
  readonly verdict: RunVerdict;
  readonly verdicts: Verdicts;
  readonly scenario: Scenario;
  /** Undefined in a game, whose numbers are those of its last frame. */
  readonly moment: VerdictMoment | undefined;
  /** Beside the title. */
  readonly badge?: ReactNode;
  /** Set if the run was a bet. */
  readonly bet?: BetResultProps | undefined;
  /** On a projector: how the room has bet or voted. */
  readonly roomResult?: ReactNode;
  /** A lesson's text, which replaces the verdict's. */
  readonly after?: ReactNode;
  /** A link below the text. In a short verdict, it takes the place of the line about a real system. */
  readonly closerLook?: ReactNode;
  /** What the fix costs, if the run is a choice's right option. */
  readonly price?: ReactNode;
  /** Below the text, in the full verdict. */
  readonly children?: ReactNode;
  readonly links: ReactNode;
  /** The learner chooses the fix in the next step. */
  readonly hidesFix?: boolean | undefined;
  /** A lesson's primary button is *Try the fix*. */
  readonly isFixNext?: boolean | undefined;
  /** Set if the primary button leads somewhere else. */
  readonly onTryFix?: (() => void) | undefined;
};

/** What a library run means: the result, the concept's name, the real settings, and the fix with its price. */
export function WrittenVerdict(props: WrittenVerdictProps) {
  const isShort = useIsVerdictShort();
  const full = <FullVerdict {...props} />;
  if (!isShort) return full;
  return (
    <ShortVerdict full={full}>
      <Essentials {...props} />
    </ShortVerdict>
  );
}

/** The concept, the answer, the explanation, and then either the fix or one line about a real system. */
function Essentials(props: WrittenVerdictProps) {
  const { verdict, scenario, badge, bet, isFixNext, closerLook } = props;
  const values = usePlaceholderValues(props);
  // The projector has no bet of its own.
  const ownBet = useIsProjected() ? undefined : bet?.bet;
  const answer = bet?.scenario.answers?.find(({ right }) => right);
  const betBadge = ownBet && (
    <Badge tone={ownBet.right ? 'good' : 'bad'} isViolation>
      {ownBet.right ? 'Right' : 'Wrong'}
    </Badge>
  );
  return (
    <>
      <VerdictTitle badge={badge ?? betBadge}>{verdict.concept}</VerdictTitle>
      {answer && !ownBet?.right && (
        <div className={styles.prose}>
          <p>
            <Label className={shortStyles.answer}>The answer</Label> {answer.text}
          </p>
        </div>
      )}
      {props.roomResult}
      <Explanation {...props} />
      {isFixNext && verdict.fix ? (
        <FixLine fix={verdict.fix} values={values} />
      ) : (
        !closerLook && <RealSystemLine verdict={verdict} scenario={scenario} values={values} />
      )}
    </>
  );
}

function FullVerdict(props: WrittenVerdictProps) {
  const { verdict, verdicts, scenario, badge, bet, after, children, links, hidesFix, onTryFix } = props;
  const { world, opened } = useSessionStore().getState();
  const { tone, result, concept, settings, code, fix, evidence } = verdict;
  const fixCode = getVerdictCode(verdict);
  // In a lesson, the code comes with the fix's own verdict, so that it gives no answer away.
  const isInLesson = usePositionStore(({ shown }) => Boolean(shown?.lesson));
  const showsRecipe = !hidesFix && !(isInLesson && fix);
  // The evidence has a sentence of its own.
  const showsEvidence = useSession((state) => getShownView(state) === 'result') && evidence !== undefined;
  const values = usePlaceholderValues(props);
  const isFix = Object.values(verdicts).some((other) => other.fix?.preset === scenario.preset);
  // A fault that the user caused does some harm, even if the system recovers.
  const faults = scenario.script.filter((entry) => !isStep(world, entry.do));
  const isHarmless = tone === 'good' && faults.length <= opened.script.length;
  const violated = isFix ? getExpectedViolations(world, scenario) : [];
  // In a lesson, the list would contradict a fix that has just been called right.
  const showsViolations = violated.length > 0 && !isInLesson;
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
      {bet && <BetResult {...bet} />}
      {props.roomResult}
      <Explanation {...props} />
      {/* A lesson's verdict fills the panel, so code at its end would be out of view. */}
      {fixCode && showsRecipe && isInLesson && <RecipePreview source={fixCode} />}
      {children}
      {(settings || code) && (
        <div className={styles.real}>
          {settings && <Settings settings={settings} scenario={scenario} />}
          {code && <VendorFact code={code} values={values} />}
        </div>
      )}
      {showsViolations && <p className={styles.violated}>{`Violated: ${formatTitles(violated)}`}</p>}
      <RealOutage preset={scenario.preset} />
      <div className={styles.links}>
        <WhyLink isHarmless={isHarmless} tone={tone} subject={verdict.subject} />
        <KeepPlayingLink />
        {links}
      </div>
      <RealService scenario={scenario} hasSource />
      {fix && !after && !hidesFix && <FixLine fix={fix} values={values} onTry={onTryFix} />}
      {fixCode && showsRecipe && !isInLesson && <PanelRecipe source={fixCode} />}
    </>
  );
}

function usePlaceholderValues({ scenario, moment }: WrittenVerdictProps) {
  const { frame } = useSessionStore().getState();
  return { run: scenario, metrics: moment?.metrics ?? frame.metrics, secondMetrics: moment?.secondMetrics };
}

type WithValues<Props> = Readonly<Props & { values: ReturnType<typeof usePlaceholderValues> }>;

function Explanation(props: WrittenVerdictProps) {
  const { verdict, moment, after, price, closerLook } = props;
  const values = usePlaceholderValues(props);
  return (
    <>
      {moment && <VerdictTime verdict={verdict} moment={moment} />}
      <div className={styles.prose}>{after ?? <LessonMarkup {...values}>{verdict.say}</LessonMarkup>}</div>
      {price && (
        <p className={styles.price}>
          <Label>The cost</Label> {price}
        </p>
      )}
      {closerLook}
    </>
  );
}

function FixLine({ fix, values, onTry }: WithValues<{ fix: VerdictFix; onTry?: (() => void) | undefined }>) {
  return (
    <p className={styles.fix}>
      <strong>
        <Label>The fix</Label> <InlineMarkup {...values}>{fix.say}</InlineMarkup>
      </strong>{' '}
      <span className={styles.muted}>
        <Label>The&nbsp;cost</Label> <InlineMarkup {...values}>{fix.price}</InlineMarkup>
      </span>{' '}
      {onTry && <PanelLink onPress={onTry}>Try the fix</PanelLink>}
    </p>
  );
}

/** A fact about C# stays folded unless the user has chosen a .NET stack. */
function useIsFactFolded(code: RunVerdict['code']): boolean {
  const chosen = useTechStack();
  return code?.vendor === 'C#' && !DOTNET.some((stack) => stack === chosen);
}

function VendorFact({ code, values }: WithValues<{ code: NonNullable<RunVerdict['code']> }>) {
  const label = `In ${code.vendor}`;
  const fact = <InlineMarkup {...values}>{code.say}</InlineMarkup>;
  if (useIsFactFolded(code)) return <Fold summary={label}>{fact}</Fold>;
  return (
    <p>
      <span className={styles.vendor}>{label}</span> {fact}
    </p>
  );
}

/** The verdict's first setting with its default, or else its fact about a real system. */
function RealSystemLine({ verdict, scenario, values }: WithValues<{ verdict: RunVerdict; scenario: Scenario }>) {
  const { settings, code } = verdict;
  const isFolded = useIsFactFolded(code);
  const table = settings && getSettingsTable(settings, getSides(scenario));
  const row = table?.rows[0];
  if (table && row?.key)
    return (
      <div className={styles.real}>
        <p>
          <span className={styles.vendor}>{`In ${table.vendor}`}</span> <InlineCode>{row.key}</InlineCode>
          {` (default: ${row.default})`}
        </p>
      </div>
    );
  if (code === undefined || isFolded) return <RealService scenario={scenario} />;
  return (
    <div className={styles.real}>
      <VendorFact code={code} values={values} />
    </div>
  );
}

const getSides = (scenario: Scenario): readonly Scenario[] =>
  scenario.compare ? [getSideScenario(scenario, 'first'), getSideScenario(scenario, 'second')] : [scenario];

const MAX_TITLES = 2;

/** *Guarantees* has the whole list. */
function formatTitles(titles: readonly string[]): string {
  const rest = titles.length - MAX_TITLES;
  return [...titles.slice(0, MAX_TITLES), ...(rest > 0 ? [`and ${rest} more`] : [])].join('; ');
}

/** The titles of the invariants that a preset violates by its end. The library's tests check `expects` against the run. */
function getExpectedViolations(world: World, { expects = [], parameters, compare }: Scenario): readonly string[] {
  // A comparison shows the problem on its first side.
  const ids = expects.flatMap((expectation) =>
    'promise' in expectation && expectation.is === 'broken' && (compare === undefined || expectation.side === 'second')
      ? expectation.promise
      : [],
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
  const { vendor, rows } = getSettingsTable(settings, getSides(scenario));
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
