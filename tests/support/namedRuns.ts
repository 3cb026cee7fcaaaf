import { collectCandidates } from '#engine/narration/collectCandidates.ts';
import { formatDiagnosis, formatFix } from '#engine/narration/fix.ts';
import type { Answer, WhySubject } from '#engine/narration/why.ts';
import { getWorldNouns } from '#engine/simulation/scenarios/nouns.ts';
import type { Name, Scenario } from '#engine/simulation/scenarios/types.ts';
import { withTerms } from '#engine/simulation/scenarios/worldTerms.ts';
import { explain } from '#runs/analysis/explain.ts';
import { recordRun } from '#runs/analysis/record.ts';
import { startRun } from '#runs/analysis/run.ts';
import type { StoryRequest } from '#runs/stories/storyRequest.ts';
import { getExplanations } from '#worlds/registry/explanations.ts';
import { getWorld } from '#worlds/registry/worlds.ts';
import { findCutOffText, findLayoutProblems } from '../engine/scene/layoutProblems.ts';
import { getTexts, runTo, SCREENS } from '../engine/scene/support.ts';
import { PlaygroundDriver } from './playground/driver.ts';
import { listTexts, startWithReports } from './processReports.ts';
import { draftWithTable } from './storyTable.ts';

export const withEveryName = (scenario: Scenario, getName: (index: number) => Name): Scenario => ({
  ...scenario,
  names: Object.fromEntries(
    getWorldNouns(getWorld(scenario.world)!, scenario.parameters).map(({ id }, index) => [id, getName(index)]),
  ),
});

export const getNamedWorld = (scenario: Scenario) => withTerms(getWorld(scenario.world)!, scenario);

const listMoments = (endMicros: number) => [0.2, 0.4, 0.6, 0.8, 1].map((share) => Math.round(share * endMicros));

/** The pictures of a run at several moments, on a laptop and on a phone. */
export function drawScenes(scenario: Scenario, endMicros: number) {
  const { run, draw } = runTo(scenario, 0);
  const { terms } = getNamedWorld(scenario);
  return listMoments(endMicros).flatMap((atMicros) => {
    run.runUntil(atMicros);
    return [SCREENS.laptop.single, SCREENS.phone.single].map((viewport) => {
      const { scene, layout } = draw(viewport, false, { terms, isPlayground: true });
      const problems = [
        ...findLayoutProblems(scene, layout, run.view, { ...viewport, leastPx: 0, discPx: 0 }),
        ...findCutOffText(scene, layout),
      ];
      return { scene, problems };
    });
  });
}

function listAnswerTexts({ question, steps = [], failures = [] }: Partial<Answer> = {}) {
  return [
    question,
    ...steps.flatMap(({ text, background = [] }) => [text, ...background]),
    ...failures.flatMap((diagnosis) => [formatDiagnosis(diagnosis), ...diagnosis.fixes.map((fix) => formatFix(fix))]),
  ];
}

/** Whatever the picture, the captions, the events, the cards and *Why?* say about a run. */
export async function listRunTexts(whole: Scenario, endMicros: number) {
  const scenario = { ...whole, untilMs: Math.ceil(endMicros / 1_000) };
  const world = getNamedWorld(scenario);
  const recorded = recordRun(scenario, world);
  const { entries, end, broken } = recorded;
  const addresses = end.addresses();
  const subjects: WhySubject[] = [
    { kind: 'run' },
    ...broken.map(({ id }) => ({ kind: 'promise', id }) as const),
    ...addresses.map((id) => ({ kind: 'address', id }) as const),
  ];
  const ask = (about: WhySubject) => {
    const [answer] = explain(scenario, world, { about, atMicros: endMicros, knownMicros: endMicros });
    return answer;
  };
  const { run, read } = await startWithReports(scenario);
  return {
    picture: drawScenes(scenario, endMicros).flatMap(({ scene }) => [
      ...[...scene.nodes, ...scene.staticObjects].flatMap(({ marks }) => getTexts(marks)),
      ...scene.nodes.flatMap(({ name, state, holds }) => [name, state, holds]),
    ]),
    captions: collectCandidates(recorded, startRun(scenario, world), getExplanations(world.id).captionRules, 1).map(
      ({ text }) => text,
    ),
    events: entries.map((entry) => world.describeEntry(entry, end)?.text),
    why: subjects.flatMap((about) => listAnswerTexts(ask(about))),
    cards: listMoments(endMicros).flatMap((atMicros) => {
      run.runUntil(atMicros);
      return run.view.addresses().flatMap((address) => listTexts(read(address)));
    }),
  };
}

/** The status line, each meter's sentence and *Why?*, and the story. */
export function listPlaygroundTexts(request: StoryRequest) {
  const player = new PlaygroundDriver(request.scenario, request.endMicros);
  const { now, meters, describe } = player.read();
  const {
    headline,
    detail,
    why,
    help,
    failedAttempt,
    chart,
    secondAct,
    system,
    question,
    steps,
    table,
    actions,
    hiddenParts,
  } = draftWithTable(request);
  return {
    meters: [now, ...meters.flatMap(({ outcome }) => (outcome.describe ? describe(outcome) : []))],
    meterAnswers: meters.flatMap(({ outcome }) => listAnswerTexts(player.askWhy(undefined, outcome))),
    story: [headline, detail, why, help, failedAttempt, system, question, ...actions],
    table: [...table.columns.map(({ label }) => label), ...table.offers.map(({ name }) => name)],
    chart: [chart?.title, chart?.description],
    secondAct: secondAct?.steps.map(({ text }) => text) ?? [],
    rows: table.rows.flatMap(({ label, note }) => [label, note]),
    steps: steps.map(({ text }) => text),
    hiddenParts: [String(hiddenParts.length)],
  };
}
