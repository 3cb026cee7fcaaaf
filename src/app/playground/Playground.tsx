import {
  type ComponentType,
  type ReactNode,
  type RefObject,
  useEffectEvent,
  useLayoutEffect,
  useMemo,
  useReducer,
  useRef,
  useState,
} from 'react';
import { SessionContext } from '../../features/panels/useSession.ts';
import { createSession, type Session, whenThere } from '../../playback/session.ts';
import { msToMicros } from '../../simulation/kernel/time.ts';
import type { Micros } from '../../simulation/kernel/types.ts';
import type { OpenedLink } from '../../simulation/scenarios/linkFormat.ts';
import { isSameScenario } from '../../simulation/scenarios/scenario.ts';
import type { StageView } from '../../simulation/scenarios/stageView.ts';
import type { Checked } from '../../simulation/scenarios/types.ts';
import { accept } from '../../simulation/scenarios/validation.ts';
import { inLesson } from '../../state/address.ts';
import { isUnanswered } from '../../state/bets.ts';
import { presetHere, worldOf } from '../../state/catalogues.ts';
import { entryHere, savedMomentMs } from '../../state/entries.ts';
import type { Surroundings } from '../../state/keeping.ts';
import { lessonOf, lessonProblemOf, type OpenLesson } from '../../state/lessonOf.ts';
import { useFollowing, useLiveSession } from '../../state/liveSession.ts';
import { longRuns } from '../../state/longRuns.ts';
import { notOnStage } from '../../state/notOnStage.ts';
import { openLink } from '../../state/opening.ts';
import { linkTextOf } from '../../state/queryLink.ts';
import { starting } from '../../state/starting.ts';
import { keptSteps } from '../../state/steps.ts';
import { getViewKeys } from '../../state/viewLink.ts';
import { Boundary, Lazy, lazyComponent } from '../../ui/index.ts';
import { openings } from '../../worlds/openings.prepared.ts';
import { CantStart } from './CantStart.tsx';
import { PlaygroundLayout, type PlaygroundLayoutProps } from './PlaygroundLayout.tsx';

// It imports every world, to suggest a scenario.
const BadLink = lazyComponent('what is wrong with this link', () => import('../../features/share/BadLink.tsx'));

export type PlaygroundProps = {
  readonly query: URLSearchParams;
  /** The way to the rest of the site. */
  readonly siteMenu?: ReactNode;
  /** What stands around the run, where it is not the room. */
  readonly Inside?: ComponentType<PlaygroundLayoutProps>;
};

/** The room where a scenario runs, with the lesson beside it where the address names one. */
export default function Playground(props: PlaygroundProps) {
  const session = useRef<Session>(undefined);
  return (
    <Boundary
      fallback={(error, again) => (
        <CantStart error={error} query={props.query} had={session.current?.getState().scenario} onLeft={again} />
      )}
    >
      <Visited {...props} session={session} />
    </Boundary>
  );
}

function Visited({
  query,
  siteMenu,
  Inside = PlaygroundLayout,
  session,
}: PlaygroundProps & {
  /** One lives as long as the page, also where a run could not start. */
  readonly session: RefObject<Session | undefined>;
}) {
  const live = useLiveSession();
  // biome-ignore lint/correctness/useExhaustiveDependencies: a new query signals a navigation, after which `history.state` must be read again.
  const entry = useMemo(entryHere, [query]);
  const lesson = useMemo(() => lessonOf(query), [query]);
  const text = linkTextOf(query, lesson?.startsWith);
  const [visit, setVisit] = useState<Visit>();
  const [, rerender] = useReducer((count: number) => count + 1, 0);
  // At the same entry, only the room itself writes another address.
  const opening = entry === visit?.entry ? undefined : openLink(text);
  if (opening?.ok !== undefined)
    setVisit({ text, entry, lesson, opened: orLongRun(opening), viewMicros: viewMicrosOf(opening) });
  const place = useRef<Surroundings>({ entry, lesson, looks: {} });

  const opened = visit?.opened;
  const viewMicros = visit?.viewMicros;
  const shown = useMemo(() => {
    if (!opened?.ok) return undefined;
    const { scenario } = opened.value;
    const world = worldOf(scenario.world);
    if (world === undefined) return undefined;
    session.current ??= createSession({
      world,
      scenario,
      worldOf,
      presetOf: presetHere,
      viewMicros,
      steps: keptSteps(world, scenario),
      hash: live !== undefined,
    });
    return session.current;
  }, [opened, viewMicros, session, live]);

  const { isFollowing } = useFollowing();
  // On a phone that follows the wall, the link names only the run. The wall sends its view separately.
  const showView = useEffectEvent((target: Session, stageView: StageView | undefined) => {
    if (stageView !== undefined || !isFollowing) target.getState().setStageView(stageView ?? 'picture');
  });

  useLayoutEffect(() => {
    if (!visit?.opened.ok || shown === undefined) return;
    longRuns.arrived();
    const { scenario, view } = visit.opened.value;
    const { viewMicros } = visit;
    const here = shown.getState();
    const steps = shown.steps();
    // A link to the run that stands here may still mean another moment of it.
    if (!isSameScenario(here.scenario, scenario)) {
      try {
        here.open(scenario, { viewMicros, isByAddress: true });
      } catch (error) {
        // The run that stood here is as it was left.
        const { world, scenario: before } = here;
        session.current = createSession({
          world,
          scenario: before,
          worldOf,
          presetOf: presetHere,
          viewMicros: here.viewMicros,
          steps,
          hash: live !== undefined,
        });
        throw error;
      }
    } else if (viewMicros !== undefined && viewMicros !== (here.goingMicros ?? here.viewMicros)) here.seek(viewMicros);
    const { theme, ui } = view;
    place.current = { entry: visit.entry, lesson: visit.lesson, looks: { theme, ui } };
    showView(shown, view.stageView);
    if (starting.take() && !isUnanswered(scenario, live)) shown.getState().play();
    const { selection } = view;
    if (selection === undefined) return;
    // On the way there, some may not have come yet.
    return whenThere(shown, () => {
      const notice = notOnStage(shown.getState(), selection);
      if (notice === undefined) shown.getState().select(selection);
      else shown.setState({ notice });
    });
  }, [visit, shown, session, live]);

  const lessonProblem = lessonProblemOf(query);
  if (lessonProblem)
    return (
      <BadLink
        text={inLesson(text, query.get('lesson') ?? undefined, query.get('stage') ?? undefined)}
        problem={lessonProblem}
        lessonId={lesson?.id ?? openings[0]?.id}
      />
    );
  if (opening !== undefined && opening.ok === undefined)
    return (
      <Lazy key={text} name={opening.missingWorld.name} module={opening.missingWorld}>
        {() => <OnMount run={rerender} />}
      </Lazy>
    );
  if (visit === undefined || opened === undefined) return null;
  if (!opened.ok) {
    const before = session.current?.getState();
    return (
      <BadLink
        text={visit.text}
        problem={opened.problem}
        had={before?.scenario}
        hadView={before && getViewKeys(before)}
      />
    );
  }
  if (shown === undefined) return null;
  return (
    <SessionContext value={shown}>
      <Inside session={shown} link={opened.value} lesson={lesson} siteMenu={siteMenu} place={place} />
    </SessionContext>
  );
}

function OnMount({ run }: { readonly run: () => void }) {
  useLayoutEffect(run, [run]);
  return null;
}

type Visit = {
  readonly text: string;
  /** The entry of the browser's history. */
  readonly entry: string;
  readonly lesson: OpenLesson | undefined;
  readonly opened: Checked<OpenedLink>;
  /** Where to look first; undefined where neither the link nor an earlier visit says so. */
  readonly viewMicros: Micros | undefined;
};

const orLongRun = (opened: Checked<OpenedLink>): Checked<OpenedLink> =>
  opened.ok ? accept({ ...opened.value, scenario: longRuns.onItsWay() ?? opened.value.scenario }) : opened;

/** After a reload or *Back* the moment that one had left; else the link's. */
function viewMicrosOf(opened: Checked<OpenedLink>): Micros | undefined {
  const viewMs = opened.ok ? (savedMomentMs() ?? opened.value.view.viewMs) : undefined;
  return viewMs === undefined ? undefined : msToMicros(viewMs);
}
